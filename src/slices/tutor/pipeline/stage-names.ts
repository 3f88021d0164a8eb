/** The stages of an answer, and which of them a school or course can switch. */

import { z } from "zod";
import { lookupNames } from "#shared/tutor-lesson.ts";

/** The stages that can be switched, in the order they run. All of them need a chat model. */
export const SwitchName = z.enum([
  "follow_up",
  "clarify",
  "hyde",
  "step_back",
  "sub_questions",
  "rerank",
  "judge_evidence",
  "web_search",
  "beyond_course",
  "write",
  "judge_answer",
]);
export type SwitchName = z.output<typeof SwitchName>;

export type StageSwitches = Readonly<Record<SwitchName, boolean>>;

/**
 * A stage is off until published results or `npm run eval` show that it helps. The answer of a small model is always judged.
 */
export const defaultSwitches: StageSwitches = {
  follow_up: true,
  clarify: false,
  hyde: true,
  step_back: false,
  sub_questions: false,
  rerank: false,
  judge_evidence: true,
  web_search: false,
  beyond_course: true,
  write: true,
  judge_answer: false,
};

/** What a model can pass in `../trials/`. A small one only passes `explain`. Without `resist`, it obeys planted instructions. */
export type Ability = "explain" | "resist" | "tools";

/** Everything that can appear in a trace. */
export const StageName = z.enum([
  "route",
  "school_facts",
  "retrieve",
  "gate",
  "merge",
  "hint",
  "quote",
  "check_citations",
  ...SwitchName.options,
  "read_photo",
  "translate",
  ...lookupNames,
  "review",
]);
export type StageName = z.output<typeof StageName>;
