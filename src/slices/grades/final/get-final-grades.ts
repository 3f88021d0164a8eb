import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { CourseGrade } from "#shared/grade-totals/schema.ts";
import { waitingRegradeRequests } from "#slices/activities/api.ts";
import { courseIdField, managesCourse, PersonName, studentIdsOf } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { operation } from "../tables.ts";
import { recordFinalGrades } from "./finalize-grades.ts";
import { gradeIn, overridesOf } from "./overrides.ts";
import { completeRecords, gradesInRecord, recordsOf } from "./records.ts";

const at = z.int().meta({ description: "Milliseconds UTC." });

const FinalGradeRecord = z
  .object({ recordId: z.string(), studentCount: z.int(), madeBy: PersonName, madeAt: at })
  .meta({ id: "FinalGradeRecord" });

const TotalOverride = z
  .object({
    studentId: z.string(),
    ...CourseGrade.shape,
    reason: z.string(),
    changedBy: PersonName,
    changedAt: at,
  })
  .meta({ id: "TotalOverride" });

const FormerStudent = z
  .object({ student: PersonName, finalized: CourseGrade })
  .meta({ id: "FinalGradeOfFormerStudent" });

/** The grades themselves are in `listGradebookRows`, as they are now and as they were finalized. */
export const getFinalGrades = operation({
  name: "grades.getFinalGrades",
  summary: "Returns when a course's grades were finalized, and which of them an instructor has overridden.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    records: z.array(FinalGradeRecord).meta({ description: "Newest first." }),
    overrides: z.array(TotalOverride),
    formerStudents: z
      .array(FormerStudent)
      .meta({ description: "Who is in the latest record, but has left the course since." }),
    regradeRequests: z
      .array(
        z
          .object({ title: z.string(), count: z.int(), path: pathField })
          .meta({ id: "UnansweredRegradeRequests" }),
      )
      .meta({ description: "Those without an answer, by assignment or quiz." }),
    job: jobField,
  }),
  policy: managesCourse,
  async handle({ found, input: { courseId }, db, slices }) {
    const [newest] = await recordsOf(db, courseId).limit(1).execute();
    const records = await completeRecords(db, courseId).execute();
    const studentIds = await studentIdsOf(db, courseId);
    const overrides = [...(await overridesOf(db, courseId, [...studentIds])).values()];
    const recorded = records[0] === undefined ? [] : await gradesInRecord(db, records[0].id).execute();
    const former = recorded.filter((row) => !studentIds.has(row.student_id));
    const nameOf = await namesOf(db, [
      ...records.map((row) => row.made_by),
      ...overrides.map((row) => row.changed_by),
      ...former.map((row) => row.student_id),
    ]);
    const person = (personId: string) => ({ personId, name: nameOf(personId) });
    return {
      records: records.map((row) => ({
        recordId: row.id,
        studentCount: row.student_count ?? 0,
        madeBy: person(row.made_by),
        madeAt: row.made_at,
      })),
      overrides: overrides.map((row) => ({
        studentId: row.student_id,
        ...gradeIn(row),
        reason: row.reason,
        changedBy: person(row.changed_by),
        changedAt: row.changed_at,
      })),
      formerStudents: former.map((row) => ({ student: person(row.student_id), finalized: gradeIn(row) })),
      regradeRequests: (await waitingRegradeRequests({ database: db, slices }, [found], () => true)).map(
        ({ title, count, path }) => ({ title, count, path }),
      ),
      job: newest?.student_count === null ? await jobAbout(db, [recordFinalGrades], newest.id) : null,
    };
  },
});
