import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { RubricCriterion } from "#slices/grading/api.ts";
import { isStaffOfTask } from "../policy.ts";
import {
  AnswerLine,
  answerIdField,
  CriterionReason,
  DecidedGrade,
  modelField,
  ProposedGrade,
  taskIdField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { type Entry, groupOf, lineOf, loadEntries, requireEntry, textsOf } from "./entries.ts";
import { loadTask } from "./task.ts";

/** The most answers of a group that are shown. More appear once these are graded. */
const groupShownMax = 50;

const OtherAnswer = z.object({ answer: AnswerLine, text: z.string() }).meta({ id: "OtherAnswer" });

/** One answer with everything that a person needs to decide. */
export const getAnswer = operation({
  name: "ai-grading.getAnswer",
  summary: "Shows an answer with its proposed grade, the evidence, and the answers that say the same.",
  kind: "read",
  input: z.strictObject({ taskId: taskIdField, answerId: answerIdField }),
  output: z.object({
    answer: AnswerLine,
    path: pathField,
    question: z.string(),
    criteria: z.array(RubricCriterion),
    pointsMax: z.number(),
    text: z
      .string()
      .nullable()
      .meta({ description: "As models get it, without names. Null until it's read." }),
    suspected: z
      .array(z.string())
      .meta({ description: "Unreadable pages, hidden text and suspected instructions." }),
    grade: DecidedGrade.nullable(),
    proposed: ProposedGrade.nullable(),
    model: modelField,
    reasons: z.array(CriterionReason),
    runs: z.array(z.number()).meta({ description: "The points of each run of the chat model." }),
    neighbors: z.array(OtherAnswer).meta({ description: "The graded answers that the proposal follows." }),
    group: z
      .array(OtherAnswer)
      .meta({ description: `Up to ${groupShownMax} ungraded answers that say the same.` }),
  }),
  policy: isStaffOfTask,
  async handle({ input, found: { row }, db, slices }) {
    const task = await loadTask(db, slices, row);
    const entries = await loadEntries(db, task);
    const entry = requireEntry(entries, input.answerId);
    const { proposal, copyId } = entry;
    const copy =
      copyId === null
        ? undefined
        : await db.selectFrom("ai_grading_copies").selectAll().where("id", "=", copyId).executeTakeFirst();
    const withTexts = async (others: readonly Entry[]) => {
      const texts = await textsOf(db, others);
      return others.map((other) => ({ answer: lineOf(other), text: texts.get(other.id) ?? "" }));
    };
    return {
      answer: lineOf(entry),
      path: entry.path,
      question: task.owner.question,
      criteria: task.owner.criteria,
      pointsMax: task.owner.pointsMax,
      text: copy?.text ?? null,
      suspected: copy?.suspected ?? [],
      grade: entry.grade,
      proposed: proposal?.grade ?? null,
      model: proposal?.model ?? null,
      reasons: (proposal && copy?.reasons) ?? [],
      runs: [...(proposal?.runs ?? [])],
      neighbors: await withTexts(
        (proposal?.neighbors ?? []).map(({ answerId }) => requireEntry(entries, answerId)),
      ),
      group: await withTexts(groupOf(task, entry, entries).slice(0, groupShownMax)),
    };
  },
});
