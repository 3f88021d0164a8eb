import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { ItemType, listedItems } from "#slices/question-bank/api.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { quizIdField, warningsField } from "../schema.ts";
import { operation } from "../tables.ts";
import { QuizPart, QuizSlot } from "./part-schema.ts";
import { fixedIdsOf, readinessOf } from "./parts.ts";
import { quizWarnings } from "./warnings.ts";

const ShownSlot = QuizSlot.extend({
  item: z.object({ title: z.string(), type: ItemType }).nullable(),
  poolSize: z.int().nullable().meta({ description: "How many questions a draw can choose from." }),
}).meta({ id: "QuizSlot" });

/** What the builder shows. Only for people who teach. */
export const getQuizParts = operation({
  name: "quizzes.getQuizParts",
  summary: "Returns the parts of a quiz, and what keeps students from taking it.",
  kind: "read",
  input: z.strictObject({ quizId: quizIdField }),
  output: z.object({
    parts: z.array(QuizPart.extend({ slots: z.array(ShownSlot) }).meta({ id: "QuizPart" })),
    problems: z.array(serverText).meta({ description: "Empty if the quiz can be published." }),
    version: z.int(),
    warnings: warningsField,
  }),
  policy: isStaffOfQuiz,
  async handle({ db, now, slices, found: { row, courseId } }) {
    const { parts } = row;
    const items = await listedItems(db, courseId, fixedIdsOf(parts));
    const readiness = await readinessOf(db, row);
    const shown = (slot: QuizSlot) => {
      const item = lookUp(items, slot.itemId);
      return {
        ...slot,
        item: item === undefined ? null : { title: item.title, type: item.type },
        poolSize: readiness.pools.get(slot.slotId)?.length ?? null,
      };
    };
    return {
      parts: parts.map((part) => ({ ...part, slots: part.slots.map(shown) })),
      problems: readiness.problems,
      version: row.version,
      warnings: await quizWarnings({ database: db, slices, now }, row, readiness),
    };
  },
});
