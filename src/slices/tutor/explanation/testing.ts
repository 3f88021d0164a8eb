/** Lets a scripted model server tell the tutor's stages apart. */
import { readdirSync } from "node:fs";
import type { SeenRequest } from "#engines/language-models/testing/model-server.ts";
import { promptNamed } from "./request.ts";

type Request = Pick<SeenRequest, "system" | "text">;

/** The others are only parts of another prompt. */
const names = readdirSync(new URL("../prompts/", import.meta.url))
  .map((file) => file.replace(".md", ""))
  .filter((name) => !/^(?:gaps-|clarify|graded-rules|rules)/.test(name));

/** The name of the prompt that a request was made with. */
export function promptOf({ system, text }: Request): string {
  const instruction = system + text.split("\n\n").at(-1);
  const fixedParts = (name: string) =>
    promptNamed(name).render({ length: "\0", gaps: "\0", clarify: "\0", graded: "\0" }).split("\0");
  return names.find((name) => fixedParts(name).every((part) => instruction.includes(part))) ?? "";
}

/** The reply that lets everything pass, if the request asks for a decision. */
export function agreeableReply(request: Request): string | undefined {
  const decisions: Record<string, string> = {
    rerank: "1",
    review: "PASS",
    distress: "no",
    "judge-evidence": "yes",
    "judge-answer": "no",
  };
  return decisions[promptOf(request)];
}
