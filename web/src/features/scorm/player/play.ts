/**
 * The player. It runs on the host for packages, gives the package the API that it looks for in the frames above it, and
 * tells the page what the package sets. It has no access to the school.
 */
import type { Launch, PlayerMessage } from "./protocol.ts";
import { type Runtime, startSession } from "./session.ts";

const tell = (message: PlayerMessage) => parent.postMessage(message, "*");

export function play(runtime: Runtime): void {
  function onLaunch({ source, data }: MessageEvent<Launch>): void {
    if (source !== parent || !data.path.startsWith("/packages/")) return;
    removeEventListener("message", onLaunch);
    start(runtime, data);
  }
  addEventListener("message", onLaunch);
  tell({ kind: "ready" });
}

function start(runtime: Runtime, launch: Launch): void {
  startSession(runtime, launch, (values) => tell({ kind: "changed", values }));

  const frame = Object.assign(document.createElement("iframe"), {
    src: launch.path,
    title: launch.title,
    allow: "fullscreen; autoplay",
  });
  frame.style.cssText = "position: fixed; inset: 0; width: 100%; height: 100%; border: 0; background: white";
  document.body.append(frame);

  // Many packages only set their status when their page is left.
  addEventListener("message", ({ source, data }) => {
    if (source !== parent || data !== "leave") return;
    frame.addEventListener("load", () => tell({ kind: "left" }));
    frame.src = "about:blank";
  });
}
