/** Lets a scripted model server tell the tutor's stages apart. */
import { readdirSync } from "node:fs";
import type { SeenRequest } from "#engines/language-models/testing/model-server.ts";
import { promptNamed } from "./request.ts";

const names = readdirSync(new URL("../prompts/", import.meta.url)).map((file) => file.replace(".md", ""));

/** The name of the prompt that a request was made with. */
export function promptOf({ text }: Pick<SeenRequest, "text">): string {
  const instruction = text.split("\n\n").at(-1) ?? "";
  const fixedParts = (name: string) =>
    promptNamed(name).render({ length: "\0", language: "\0", gaps: "\0", clarify: "\0" }).split("\0");
  // The files `gaps-*` and `clarify` are skipped, because they're only parts of another prompt.
  return (
    names.find(
      (name) =>
        !/^(?:gaps-|clarify)/.test(name) && fixedParts(name).every((part) => instruction.includes(part)),
    ) ?? ""
  );
}

/** The reply that lets everything pass, if the request asks for a decision. */
export function agreeableReply(request: Pick<SeenRequest, "text">): string | undefined {
  const claims = request.text.split("\nClaims:\n")[1]?.match(/^\d+\. /gm) ?? [];
  const decisions: Record<string, string> = {
    rerank: "1",
    "graded-work": "0",
    "hint-review": "no",
    distress: "no",
    "judge-evidence": "yes",
    "judge-answer": claims.map(() => "yes").join("\n"),
  };
  return decisions[promptOf(request)];
}
