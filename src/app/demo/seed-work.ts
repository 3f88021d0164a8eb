/** Creates the demo school's assignments, submissions and grades. One student requests a regrade. */
import { randomUUID } from "node:crypto";
import { dayMs, hourMs } from "#base/time-units.ts";
import { backdateSubmission } from "./backdate.ts";
import type { DemoAssignment, DemoCourse } from "./school.ts";
import type { DemoCalls } from "./seed-talk.ts";

interface Criterion {
  readonly criterionId: string;
  readonly levels: readonly { readonly levelId: string; readonly title: string }[];
}

/** Returns the id of the assignment. */
export async function seedAssignment(
  calls: DemoCalls,
  { instructor }: Pick<DemoCourse, "instructor">,
  courseId: string,
  assignment: DemoAssignment,
): Promise<string> {
  const { call, upload, now } = calls;
  const { title, instructions, pointsMax, published, dueInDays, rubric = [] } = assignment;
  const dueAt = now + dueInDays * dayMs;
  const { assignmentId } = await call<{ assignmentId: string }>(instructor, "assignments.createAssignment", {
    courseId,
    title,
    instructions,
    pointsMax,
    dueAt,
    published,
  });
  let criteria: readonly Criterion[] = [];
  if (rubric.length > 0) {
    const request = rubric.map(({ levels, ...criterion }) => ({
      ...criterion,
      levels: levels.map((level) => ({ ...level })),
    }));
    const input = { assignmentId, version: 0, criteria: request };
    criteria = (await call<{ criteria: Criterion[] }>(instructor, "assignments.setRubric", input)).criteria;
  }
  const released: string[] = [];
  const regradeRequests: (() => Promise<unknown>)[] = [];
  for (const { by, file, fileName, hoursEarly, grade } of assignment.submissions) {
    const uploadId = await upload(by, file, fileName);
    const { submissionId } = await call<{ submissionId: string }>(by, "assignments.submitAssignment", {
      assignmentId,
      uploadId,
    });
    if (hoursEarly !== undefined)
      await backdateSubmission(calls.kernel, submissionId, { at: dueAt - hoursEarly * hourMs, dueAt });
    if (grade === null) continue;
    const { levels, feedback, regradeRequest, annotations = [] } = grade;
    const { sha256 } = await call<{ sha256: string }>(by, "assignments.downloadSubmission", { submissionId });
    for (const { kind, coordinates, quote, comment } of annotations) {
      const shape = { kind, page: 1, coordinates: [...coordinates], offset: null, quote };
      const annotationId = randomUUID();
      await call(instructor, "assignments.saveAnnotation", {
        submissionId,
        annotationId,
        sha256,
        shape,
        comment,
      });
    }
    await call(instructor, "assignments.gradeSubmission", {
      submissionId,
      feedback,
      version: 1,
      levels: criteria.map((criterion, at) => chosenLevel(criterion, levels[at])),
    });
    if (grade.released) released.push(submissionId);
    if (regradeRequest !== undefined)
      regradeRequests.push(() =>
        call(by, "assignments.openRegradeRequest", { submissionId, reason: regradeRequest }),
      );
  }
  if (released.length > 0)
    await call(instructor, "assignments.releaseGrades", { assignmentId, submissionIds: released });
  for (const open of regradeRequests) await open();
  return assignmentId;
}

/** The level with this title. */
function chosenLevel(
  { criterionId, levels }: Criterion,
  chosen: { readonly level: string; readonly note?: string } | undefined,
) {
  const { levelId } = levels.find(({ title }) => title === chosen?.level) ?? {};
  if (levelId === undefined) throw new Error(`the rubric of the demo has no level ${chosen?.level}`);
  return { criterionId, levelId, note: chosen?.note ?? "" };
}
