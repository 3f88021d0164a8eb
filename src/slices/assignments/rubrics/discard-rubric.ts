import { z } from "zod";
import { requireProposal, updateRubric } from "#slices/grading/api.ts";
import { Rubric } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { operation } from "../tables.ts";
import { proposalFields } from "./rubric-change.ts";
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
    const proposal = await requireProposal(tx, input.assignmentId, input.version);
    return rubricOf(tx, await updateRubric(tx, proposal, { state: "past" }));
  },
});
