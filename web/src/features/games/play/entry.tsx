/** The pages under `/play`. They don't load the app, so nothing here may import its router, hooks or components. */
import "../../../ui/tokens.css";
import "../../../ui/base.css";
import "./stage.css";
import "./answers.css";
import "./standings.css";
import "./messages.ts";
import type { ReactNode } from "react";
import { createRoot } from "react-dom/client";
import { leaveKeysToInputMethod } from "../../../ui/composition.ts";
import { markPage, translationsLoaded } from "../../../ui/text.ts";
import { digitsIn } from "../paths.ts";
import { EnterCode } from "./enter-code.tsx";
import { LivePlayer } from "./live-player.tsx";

async function pageAt(path: string): Promise<ReactNode> {
  const [, , first = "", gameId = ""] = path.split("/");
  if (first === "host") {
    const { Host } = await import("../host/host.tsx");
    return <Host gameId={gameId} />;
  }
  if (first === "homework") {
    const { Homework } = await import("./homework.tsx");
    return <Homework gameId={gameId} />;
  }
  return first === "" ? <EnterCode /> : <LivePlayer code={digitsIn(first.replaceAll("%20", ""))} />;
}

markPage();
leaveKeysToInputMethod();
// In a live class, links must neither open in the frame nor end the class.
if (window !== parent)
  document.head.append(Object.assign(document.createElement("base"), { target: "_blank" }));
const root = document.getElementById("root");
if (root === null) throw new Error("play.html has no element with the id root");
void Promise.all([pageAt(location.pathname), translationsLoaded]).then(([page]) =>
  createRoot(root).render(page),
);
