import { z } from "zod";
import { Rubric } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { operation } from "../tables.ts";
import { proposalFields, requireProposal, retire } from "./rubric-change.ts";
import { rubricOf } from "./rubrics.ts";

/** Discards a proposed rubric. The current one stays. */
export const discardRubric = operation({
  name: "assignments.discardRubric",
  summary: "Discards a proposed change to a rubric.",
  kind: "command",
  input: z.strictObject(proposalFields),
  output: Rubric,
  policy: isStaffOfAssignment,
  refusals: { stale_version: "conflict", rubric_changing: "conflict", no_proposal: "failed_precondition" },
  async handle({ input, tx }) {
    const proposal = await requireProposal(tx, input);
    await retire(tx, input.assignmentId, ["proposed"]);
    return rubricOf(tx, { ...proposal, row: { ...proposal.row, state: "past" } });
  },
});
