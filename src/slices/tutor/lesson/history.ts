/** The earlier turns that a strong model gets. */
import { withoutInjections } from "#engines/language-models/untrusted.ts";
import type { Answering } from "../explanation/answering.ts";
import { asData } from "../explanation/request.ts";
import { questionText } from "../explanation/sources.ts";
import { restrictedWork } from "../hints/tasks.ts";
import { withMarks } from "../pipeline/citations.ts";
import type { Turn } from "../pipeline/tools.ts";
import { type Desk, numberOf } from "./desk.ts";
import { taskLabel } from "./labels.ts";
import { roomFor } from "./prompt.ts";

export const rememberedTurnsMax = 20;
const leftOut = "(This answer is left out. If it used the student's records, my_last_answer has it.)";

export type Exchange = Readonly<Record<"question" | "answer", string>>;

/** As many of the last turns as fit, oldest first. Turns about distress are left out. */
export function rememberedTurns({ model, options, switches }: Answering, desk: Desk): Exchange[] {
  const turns = switches.follow_up ? (options.history ?? []) : [];
  const kept: Exchange[] = [];
  let room = roomFor("history", model);
  for (const turn of turns.filter(({ verdict }) => verdict?.outcome !== "distress").toReversed()) {
    const { outcome, workId } = turn.verdict ?? {};
    const task = restrictedWork(options).findIndex(({ id }) => id === workId && outcome === "hint");
    const question = asData(questionText([turn.selection, turn.question].join("\n\n").trim())) || "…";
    const answer =
      (task < 0 ? "" : `[${taskLabel(task)}] `) + asData(withoutInjections(asWritten(turn, desk)));
    if (kept.length > 0 && question.length + answer.length > room) break;
    // The end of the last answer stays, because "Continue" and a quiz go on from there.
    kept.unshift({ question, answer: answer.slice(-room).toWellFormed().trim() || leftOut });
    room -= question.length + answer.length;
  }
  return kept;
}

/** An answer with labels in place of its citations, so that the model goes on writing those. */
function asWritten({ explanation, answer, citations = [], verdict }: Turn, desk: Desk): string {
  return withMarks(explanation || (verdict?.outcome === "school_facts" ? "" : answer), (number) => {
    const cited = citations.find((each) => each.number === number);
    const material = desk.materialNumber(cited?.sourceId);
    return cited && material > 0 ? ` [M${material}:${numberOf(cited)}]` : "";
  });
}
