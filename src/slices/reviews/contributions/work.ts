/** Reviews on the home page, on the calendar and in the gradebook. */

import { calendarDates } from "#contributions/calendar.ts";
import { gradedWork, gradeKey, type StudentGrade, ungraded } from "#contributions/grades.ts";
import { courseParts } from "#contributions/parts.ts";
import { dueWork, type PersonQuestion } from "#contributions/work.ts";
import type { Database } from "#engines/store/port.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import { loadSubmitters } from "#slices/assignments/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { hasStartedReviews, loadProgress } from "../review/reviews.ts";
import { dueAfter, isRunning, type LoadedRound, roundSubject, roundsWith } from "../rounds/rounds.ts";

/** The rounds in which the student has reviews to write, with their progress. */
async function ownRounds(database: Database, { personId, courseIds, now }: PersonQuestion) {
  const rounds = (await roundsWith(database, "course_id", courseIds)).filter(isRunning);
  const progressIn = await loadProgress(database, rounds, [personId], now);
  return rounds.flatMap((round) => {
    const progress = progressIn(round, personId);
    return progress === null ? [] : [{ round, ...progress }];
  });
}

const usualDueAt = (round: LoadedRound, deadline = round.assignment.deadline) =>
  deadline === null ? null : dueAfter(round, deadline);

const enabledIn = async (database: Database, courseId: string) =>
  (await roundsWith(database, "course_id", [courseId])).filter(({ enabled }) => enabled);

export const reviewParts = courseParts(async (database, courseId) => ({
  reviews: (await enabledIn(database, courseId)).some(isRunning),
}));

export const dueReviews = dueWork({
  about: roundSubject,
  ofPerson: async (database, question) =>
    (await ownRounds(database, question)).map(({ round, dueAt, finishedAt, isOverdue, isLate }) => {
      const [open, done] = [isOverdue ? "missing" : "to_do", isLate ? "late" : "submitted"] as const;
      return {
        id: round.id,
        courseId: round.course_id,
        title: round.title,
        state: finishedAt === null ? open : done,
        dueAt,
        untilAt: null,
        isOwnDate: false,
        receivedAt: finishedAt,
        hidesNames: round.assignment.hidesNames,
      };
    }),
});

/** Students see their own date once they have reviews. People who teach see the usual one. */
export const reviewDates = calendarDates({
  about: roundSubject,
  async between({ database, actor, courses, from, to, limit, now }) {
    const idsWhere = (role: "studies" | "teaches") =>
      courses.filter((course) => course[role]).map(({ courseId }) => courseId);
    const own = await ownRounds(database, {
      personId: changedBy(actor),
      courseIds: idsWhere("studies"),
      now,
    });
    const taught = (await roundsWith(database, "course_id", idsWhere("teaches"))).filter(isRunning);
    return [
      ...own.filter(({ round }) => !(round.assignment.hidesNames && isLookedAs(actor))),
      ...taught.map((round) => ({ round, dueAt: usualDueAt(round) })),
    ]
      .filter(({ dueAt }) => dueAt !== null && from <= dueAt && dueAt < to)
      .slice(0, limit)
      .map(({ round, dueAt }) => ({
        id: round.id,
        courseId: round.course_id,
        title: round.title,
        isDraft: false,
        version: round.version,
        updatedAt: round.updated_at,
        dates: { due: dueAt },
      }));
  },
});

/** Points for writing reviews. What the reviews say never counts. */
export const reviewColumns = gradedWork({
  about: roundSubject,
  gradingPath: roundSubject.path,
  inCourse: async (database, courseId) =>
    (await enabledIn(database, courseId)).map((round) => ({
      id: round.id,
      activityId: round.assignment_id,
      title: round.title,
      hundredthsMax: round.points_hundredths,
      isDraft: !round.assignment.row.published,
      hidesNames: round.assignment.hidesNames,
      dueAt: usualDueAt(round),
      isStarted: () => hasStartedReviews(database, round.id),
    })),
  openTo: async ({ database, actor, now }, courseId) =>
    (await ownRounds(database, { personId: changedBy(actor), courseIds: [courseId], now }))
      .filter(({ finishedAt, isOverdue }) => finishedAt === null && !isOverdue)
      .map(({ round, dueAt }) => ({ id: round.id, endsAt: dueAt })),
  async grades(database, { courseId, studentIds, now }) {
    const rounds = (await enabledIn(database, courseId)).filter((round) => round.points_hundredths > 0);
    const progressIn = await loadProgress(database, rounds, studentIds, now);
    const grades = new Map<string, StudentGrade>();
    for (const round of rounds)
      for (const { studentId, deadline, submissionId, isExpected } of await loadSubmitters(
        database,
        round.assignment,
        studentIds,
      )) {
        const progress = progressIn(round, studentId);
        const dueAt = progress?.dueAt ?? usualDueAt(round, deadline);
        // A part only counts after the due date, so that the first review doesn't lower a student's total.
        const countsSince =
          progress?.finishedAt ?? (progress?.isOverdue && progress.submitted > 0 ? dueAt : null);
        grades.set(gradeKey(round.id, studentId), {
          ...ungraded,
          // A student with no one to review misses nothing.
          isExpected: progress !== null || (isExpected && submissionId === null),
          ownDueAt: dueAt === usualDueAt(round) ? null : dueAt,
          ownMissingAfter: dueAt,
          ...(progress !== null &&
            countsSince !== null && {
              hundredths: progress.hundredths,
              gradedAt: countsSince,
              submittedAt: countsSince,
              isSubmitted: true,
              isReleased: true,
            }),
        });
      }
    return grades;
  },
});
