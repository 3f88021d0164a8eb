/** Each criterion of a rubric counts toward a skill, once its grade is released. */

import { type CourseEvidence, learningEvidence } from "#contributions/evidence.ts";
import { gradeKey } from "#contributions/grades.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { activitiesIn, withActivities } from "#slices/activities/api.ts";
import { selectRubrics, selectScores } from "#slices/grading/api.ts";
import {
  assignmentDeleted,
  assignmentPublished,
  assignmentRestored,
  gradeChanged,
  gradeHidden,
  gradeReleased,
  namesShown,
  rubricChanged,
} from "../events.ts";
import { hidesNames } from "../grading/grading-settings.ts";
import { assignmentSubject } from "../subjects.ts";
import type { AssignmentsTables } from "../tables.ts";
import { levelReader } from "./rubrics.ts";

/** Includes the assignment's id, because the criteria of a copied rubric can have the same ids as those of its original. */
const taskIdOf = (assignmentId: string, criterionId: string) => `${assignmentId}/${criterionId}`;

export const rubricEvidence = learningEvidence({
  kind: "assignment",
  about: assignmentSubject,
  changes: [
    on([gradeReleased, gradeChanged, gradeHidden], ({ courseId, studentId }) => ({
      courseId,
      studentIds: [studentId],
    })),
    on([namesShown, rubricChanged, assignmentDeleted, assignmentRestored], ({ courseId }) => ({ courseId })),
  ],
  async ofStudents(database, { courseIds, studentIds }) {
    const db = tablesOf<AssignmentsTables>(database);
    // Doesn't filter by course, because SQLite would then read the scores of the whole classes.
    const leveled = await selectScores(db)
      .where("student_id", "in", studentIds)
      .where("levels", "is not", null)
      .execute();
    if (leveled.length === 0) return [];
    // Scores are in the order of attempts, so the latest stays.
    const latest = new Map(leveled.map((score) => [gradeKey(score.work_id, score.student_id), score]));
    const rows = await db
      .selectFrom("grades")
      .innerJoin("submission_attempts as attempt", (join) =>
        join
          .onRef("attempt.submission_id", "=", "grades.submission_id")
          .onRef("attempt.attempt", "=", "grades.attempt"),
      )
      .select(["student_id", "assignment_id", "grades.submission_id", "released_at", "received_at"])
      .select("grades.course_id")
      .where("grades.course_id", "in", courseIds)
      .where("student_id", "in", studentIds)
      .execute();
    const grades = rows.flatMap((row) => {
      const score = latest.get(gradeKey(row.submission_id, row.student_id));
      return score === undefined ? [] : { ...score, ...row };
    });
    const levelsOf = await levelReader(db, grades);
    const settings = await db
      .selectFrom("assignment_grading")
      .select(["assignment_id", "pseudonym_key", "names_shown_at"])
      .where("course_id", "in", courseIds)
      .execute();
    // Graders see mastery by name, which would tell them whose anonymous work this is.
    const anonymous = new Set(settings.filter(hidesNames).map((row) => row.assignment_id));
    const current = new Set((await activitiesIn(db, courseIds)).map(({ id }) => id));
    return grades
      .filter((grade) => current.has(grade.assignment_id))
      .flatMap((grade) =>
        levelsOf(grade)
          .filter(({ pointsMax }) => pointsMax > 0)
          .map(({ criterionId, points, pointsMax }): CourseEvidence => {
            const taskId = taskIdOf(grade.assignment_id, criterionId);
            return {
              courseId: grade.course_id,
              studentId: grade.student_id,
              id: taskId,
              taskId,
              at: grade.received_at,
              credit: Math.max(0, points / pointsMax),
              shownFrom: anonymous.has(grade.assignment_id) ? Infinity : (grade.released_at ?? Infinity),
              subjectId: grade.assignment_id,
            };
          }),
      );
  },
  criteria: {
    changedBy: [assignmentPublished, rubricChanged, gradeReleased],
    async inCourse(database, courseId) {
      const rubrics = await selectRubrics(database)
        .select("activity_id as id")
        .where("course_id", "=", courseId)
        .where("state", "=", "current")
        .orderBy("activity_id")
        .execute();
      const rows = await withActivities(database, rubrics);
      return rows.flatMap((row) =>
        row.criteria.map(({ criterionId, title, description, levels }) => ({
          id: taskIdOf(row.id, criterionId),
          activityId: row.id,
          title: `${row.title}: ${title}`,
          description: [description, ...levels.map((level) => level.description)].join(" "),
        })),
      );
    },
  },
});
