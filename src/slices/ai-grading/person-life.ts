/** A student's words can be in reports and in the reasons for other answers, so all of those go with their copy. */
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import type { AiGradingTables } from "./tables.ts";
import { forgetAnswers } from "./task/forget.ts";

const eraseCopy = rowErasureFor<AiGradingTables>()(async (step, [id = ""]) => {
  const copy = await step.tx
    .selectFrom("ai_grading_copies")
    .select("task_id")
    .where("id", "=", id)
    .executeTakeFirst();
  if (copy === undefined) return false;
  if (await forgetAnswers(step, copy.task_id, id)) return true;
  step.count({ rows: 1 });
  return false;
});

export const aiGradingPerson = personLifeFor<AiGradingTables>()({
  erase: { ai_grading_copies: eraseCopy },
});
