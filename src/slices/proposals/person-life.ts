/** A student's words can be in reports and in the reasons for other answers, so all of those go with their copy. */
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import type { ProposalsTables } from "./tables.ts";
import { forgetAnswers } from "./task/forget.ts";

const eraseCopy = rowErasureFor<ProposalsTables>()(async (step, [id = ""]) => {
  const copy = await step.tx
    .selectFrom("proposal_copies")
    .select("task_id")
    .where("id", "=", id)
    .executeTakeFirst();
  if (copy === undefined) return false;
  if (await forgetAnswers(step, copy.task_id, id)) return true;
  step.count({ rows: 1 });
  return false;
});

export const proposalsPerson = personLifeFor<ProposalsTables>()({
  tables: {
    proposal_tasks: { key: ["id"], authored: ["updated_by"] },
    proposal_copies: {
      key: ["id"],
      theirs: ["student_id"],
      shown: { never: "Copies of work that is exported itself, with proposals that aren't grades." },
      erase: eraseCopy,
    },
    proposal_reports: "nobody",
    proposal_decisions: {
      key: ["id"],
      theirs: ["student_id"],
      shown: "Work that was graded with AI",
      // The grade may not be released.
      leaveOut: ["proposed", "edition"],
    },
  },
});
