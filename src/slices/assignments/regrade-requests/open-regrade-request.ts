import { z } from "zod";
import { present } from "#base/assert.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { loadOverriddenAt } from "#slices/activities/api.ts";
import {
  mayRequestRegrade,
  openRequest,
  openRequestRefusals,
  reasonField,
  regradeRequestRefused,
  requestsAbout,
  shownSince,
} from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { regradeRequestOpened } from "../events.ts";
import { placeOfWork } from "../grading/counted-grades.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import { gradesOf } from "../grading/grade-writer.ts";
import { ownsGrade } from "../grading/grading-policy.ts";
import { RegradeRequest } from "../grading/grading-schema.ts";
import { gradingRow } from "../grading/grading-settings.ts";
import { submissionIdField } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
import { questionedHundredths, regradeRequestsForStudent } from "./regrade-request.ts";

/** Opens a regrade request for your own released grade: once per release, within the allowed days. */
export const openRegradeRequest = operation({
  name: "assignments.openRegradeRequest",
  summary: "Requests a regrade of your submission.",
  kind: "command",
  audience: "staff",
  input: z.strictObject({ submissionId: submissionIdField, reason: reasonField.min(1) }),
  output: RegradeRequest,
  policy: ownsGrade,
  refusals: openRequestRefusals,
  async handle({ input, found: { row: work }, actor, tx, now, newId, emit, slices }) {
    const { submissionId, reason } = input;
    const { personId: studentId } = personOf(actor);
    const looking = { database: tx, slices, now };
    const grade = { ...placeOfWork(work), course_id: work.course_id, student_id: studentId };
    const assignment = await assignmentRow(tx, work.assignment_id);
    const releasedAt = shownSince(
      (await gradesOf(tx, submissionId)).get(studentId)?.released_at ?? null,
      await loadOverriddenAt(looking, assignment, studentId),
    );
    const { regrade_request_days: regradeRequestDays } = await gradingRow(tx, assignment);
    const [earlier = null] = await requestsAbout(tx, { work_id: submissionId, student_id: studentId });
    const decision = mayRequestRegrade({ releasedAt, regradeRequestDays, earlier, now });
    if (!decision.may) throw regradeRequestRefused(decision.why);
    const row = await openRequest(
      { tx, now, newId },
      {
        course_id: grade.course_id,
        activity_id: grade.assignment_id,
        work_id: submissionId,
        part_id: "",
        target_id: submissionId,
        student_id: studentId,
        released_at: releasedAt ?? now,
        points_hundredths: await questionedHundredths(looking, grade),
        reason,
      },
    );
    emit(regradeRequestOpened, { ...(await gradeFacts(tx, grade)), regradeRequestId: row.id });
    return present((await regradeRequestsForStudent(tx, [row]))[0], "one row makes one regrade request");
  },
});
