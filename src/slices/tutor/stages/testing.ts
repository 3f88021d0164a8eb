/** Lets a scripted model server tell the tutor's stages apart. */
import { readdirSync } from "node:fs";
import type { JsonObject } from "#base/json.ts";
import { loadPrompt } from "#engines/chat/prompts.ts";
import type { Reply, SeenRequest } from "#engines/chat/testing/model-server.ts";

const folder = new URL("../prompts/", import.meta.url);

/** The text of each prompt, by name. */
const prompts = new Map(
  readdirSync(folder).map((file) => [file.replace(".md", ""), loadPrompt(new URL(file, folder)).render()]),
);

/** The name of the prompt that a request was made with. */
export function promptOf({ system }: SeenRequest): string {
  return [...prompts].find(([name, text]) => name !== "rules" && system.includes(text))?.[0] ?? "";
}

/** The reply that lets everything pass, if the request asks for a decision. */
export function agreeableReply(request: SeenRequest): Reply | undefined {
  const decisions: Record<string, JsonObject> = {
    clarify: { isAmbiguous: false, sources: [] },
    rerank: { order: [] },
    "graded-work": { task: 0 },
    "hint-review": { givesAway: false },
    "judge-evidence": { enough: "yes" },
    "judge-answer": { supported: (request.text.match(/<claim>/g) ?? []).map(() => true) },
  };
  const json = decisions[promptOf(request)];
  return json && { json };
}
