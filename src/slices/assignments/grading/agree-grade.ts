import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, manages } from "#slices/courses/api.ts";
import { gradesSubmission } from "../policy.ts";
import { SubmittedWork } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
import { givenMark } from "./grade-writer.ts";
import { gradeWork, MarkInput, markedWork, markRefusals, marksGiven, workToMark } from "./mark-work.ts";
import { requireBothMarks } from "./marking.ts";

/** Turns two different grades into one, or changes the final grade. Either grader or an instructor can do it. */
export const agreeGrade = operation({
  name: "assignments.agreeGrade",
  summary: "Sets the grade that two graders agreed on.",
  kind: "command",
  input: MarkInput,
  output: SubmittedWork,
  policy: gradesSubmission,
  refusals: { ...markRefusals, marks_missing: "failed_precondition", single_marking: "failed_precondition" },
  async handle({ input, found: { row, access }, actor, tx, now, newId, emit }) {
    const toMark = await workToMark(tx, row, input);
    const { work, assignment } = toMark;
    if (toMark.marking === "single")
      throw new Refusal(
        "single_marking",
        "This assignment needs only one grader. Grade the submission directly.",
      );
    const given = await marksGiven(tx, work.id);
    const by = changedBy(actor);
    const isMarker = given.some(({ markerId }) => markerId === by);
    if (!isMarker && !manages(access))
      throw new Refusal("not_marker", "Only the two graders or an instructor can set the agreed grade.", {
        kind: "forbidden",
      });
    requireBothMarks(given, work.attempt);
    const mark = await givenMark(tx, assignment, input);
    await gradeWork({ tx, now, by, newId, emit }, toMark, { ...input, mark, kind: "agreed" });
    return markedWork({ tx, now, by }, toMark);
  },
});
