/** Someone's work in the export of their data: all attempts with their files, and released grades. */

import type { Kysely } from "kysely";
import type { Serializable } from "#base/json.ts";
import { personSectionFor } from "#kernel/declare/person-life.ts";
import { safeName, uniqueNames } from "#kernel/files/archive-names.ts";
import { anyActivitiesById, visibleToStudents } from "#slices/activities/api.ts";
import { annotationsForStudent } from "../annotations/annotations.ts";
import { loadFeedbackFiles } from "../grading/feedback-files.ts";
import { loadShownGrades } from "../grading/shown-grades.ts";
import { attemptKey, filesOfAttempts } from "../submissions/attempts.ts";
import { ownAttempts } from "../submissions/own-attempts.ts";
import type { AssignmentsTables, SubmissionsTable } from "../tables.ts";

const section = personSectionFor<AssignmentsTables>();

/** Includes what their group submitted while they were in it, without naming the other members. */
export const submissionsSection = section({
  name: "submissions",
  title: "Submissions",
  async page({ db, personId }, { limit, offset }) {
    const works = await db
      .selectFrom("submissions")
      .selectAll()
      .where((each) =>
        each.or([
          each("student_id", "=", personId),
          each(
            "id",
            "in",
            each.selectFrom("submission_members").select("submission_id").where("student_id", "=", personId),
          ),
        ]),
      )
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    const titles = await titlesOf(db, works);
    const attempts = await ownAttempts(
      db,
      personId,
      works.map(({ id }) => id),
    );
    const files = await filesOfAttempts(db, attempts);
    const byWork = Map.groupBy(attempts, ({ submission_id }) => submission_id);
    return {
      rows: works.map((work) => ({
        submission_id: work.id,
        course_id: work.course_id,
        assignment: titles.get(work.assignment_id) ?? "",
        by_a_group: work.group_id !== null,
        attempts: (byWork.get(work.id) ?? []).map((attempt) => ({
          attempt: attempt.attempt,
          received_at: attempt.received_at,
          queued_at: attempt.queued_at,
          late: attempt.late,
          withdrawn_at: attempt.withdrawn_at,
          submitted_by_staff_because: attempt.staff_reason,
          text: attempt.text_answer,
          // If another member submitted it, the receipt has that person's name.
          receipt: attempt.submitted_by === personId ? attempt.receipt_text : null,
          files: (files.get(attemptKey(attempt)) ?? []).map((file) => ({ ...file })),
        })),
      })),
      files: works.flatMap((work) =>
        (byWork.get(work.id) ?? []).flatMap((attempt) => {
          const nameOf = uniqueNames();
          const folder = `files/${safeName(titles.get(work.assignment_id) ?? "")} ${work.id.slice(-6)}/attempt ${attempt.attempt}`;
          return (files.get(attemptKey(attempt)) ?? []).map(({ fileName, bytes, sha256 }) => ({
            path: `${folder}/${nameOf(fileName)}`,
            bytes,
            sha256,
            modifiedAt: attempt.received_at,
          }));
        }),
      ),
    };
  },
});

/** Grades are private until they are released, even for the student they're about. */
export const gradesSection = section({
  name: "grades",
  title: "Released grades and feedback",
  async page({ db, personId, slices, now }, { limit, offset }) {
    const grades = await db
      .selectFrom("grades")
      .selectAll()
      .where("student_id", "=", personId)
      .where("released_at", "is not", null)
      .orderBy("submission_id")
      .limit(limit)
      .offset(offset)
      .execute();
    const assignments = await anyActivitiesById(
      db,
      grades.map((row) => row.assignment_id),
    );
    const gradeOf = await loadShownGrades({ database: db, slices, now }, grades, "own");
    // Feedback can give away the solution to work that was hidden again.
    const visible = new Set((await visibleToStudents(db, [...assignments.values()])).map(({ id }) => id));
    const rows = grades.flatMap((row) => {
      const grade = gradeOf(row);
      if (grade === null || !visible.has(row.assignment_id)) return [];
      const { course_id, submission_id, graded_at, released_at } = row;
      return {
        ...{ course_id, submission_id, graded_at, released_at },
        assignment: assignments.get(row.assignment_id)?.title ?? "",
        attempt: grade.attempt,
        points: grade.points,
        points_max: grade.pointsMax,
        late_percent: grade.latePercent,
        feedback: grade.feedback,
        rubric_levels: grade.levels,
        test_points_by_hand: grade.testsByHand?.points ?? null,
        deductions: grade.deductions,
        attempts: grade.attempts,
      };
    });
    const filesOf = await loadFeedbackFiles(db, rows);
    const files = rows.flatMap(({ submission_id }) => filesOf({ submission_id, student_id: personId }));
    const annotations = new Map<string, Serializable[]>();
    for (const { submission_id } of rows) {
      const seen = await annotationsForStudent(db, submission_id, personId);
      annotations.set(
        submission_id,
        seen.map(({ sha256, shape, comment }) => ({ sha256, shape, comment })),
      );
    }
    return {
      rows: rows.map((row) => ({ ...row, annotations: annotations.get(row.submission_id) ?? [] })),
      files: files.map((file) => ({
        path: `feedback/${file.submission_id.slice(-6)} ${file.file_name}`,
        bytes: file.bytes,
        sha256: file.sha256,
        modifiedAt: file.added_at,
      })),
    };
  },
});

export const draftFilesSection = section({
  name: "draft-files",
  title: "Files in drafts",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("submission_draft_files")
      .selectAll()
      .where("owner_key", "=", personId)
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return {
      rows: rows.map(({ assignment_id, file_name, media_type, bytes, sha256, added_at }) => ({
        assignment_id,
        file_name,
        media_type,
        bytes,
        sha256,
        added_at,
      })),
      files: rows.map(({ file_name, bytes, sha256, added_at }) => ({
        path: `drafts/${file_name}`,
        bytes,
        sha256,
        modifiedAt: added_at,
      })),
    };
  },
});

async function titlesOf(
  db: Kysely<AssignmentsTables>,
  works: readonly SubmissionsTable[],
): Promise<ReadonlyMap<string, string>> {
  const rows = await anyActivitiesById(
    db,
    works.map(({ assignment_id }) => assignment_id),
  );
  return new Map([...rows].map(([id, { title }]) => [id, title]));
}
