/**
 * The player. It runs on the host for packages, gives the package the API that it looks for in the frames above it, and
 * tells the page what the package sets. It has no access to the school.
 */
import type { Launch, PlayerMessage } from "./protocol.ts";

/** What differs between the versions of SCORM. The library scorm-again implements both. */
export interface Runtime {
  readonly api: {
    on(event: string, listener: (name: string, value: unknown) => void): void;
    loadFromFlattenedJSON(values: Record<string, string>, root: string): void;
  };
  /** The name of the function that sets a value. */
  readonly setter: string;
  lastError(): string;
  /** What the learning system knows at the start. */
  given(launch: Launch, entry: "ab-initio" | "resume"): Record<string, string>;
}

/** Answers to single questions aren't kept, and the rest only describes one session. */
const notKept = /^adl\.|^cmi\.(interactions\.|(core\.)?(exit|session_time)$)/;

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

function start({ api, setter, lastError, given }: Runtime, launch: Launch): void {
  const values = new Map(launch.values.map(({ name, value }) => [name, value]));
  const known = { ...Object.fromEntries(values), ...given(launch, values.size > 0 ? "resume" : "ab-initio") };
  api.loadFromFlattenedJSON(known, "");
  const report = () =>
    tell({ kind: "changed", values: [...values].map(([name, value]) => ({ name, value })) });
  api.on(setter, (name, value) => {
    if (lastError() !== "0" || notKept.test(name) || values.get(name) === String(value)) return;
    values.set(name, String(value));
    report();
  });
  // Opening counts, even if the part never sets anything.
  report();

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
