/** Which questions the quizzes keep secret, and which they have revealed. */

import { hasCome, type Time } from "#base/time.ts";
import type { UseState } from "#contributions/grades.ts";
import { tablesOf } from "#engines/store/port.ts";
import { loadAfterClosing } from "#kernel/access/result-hold.ts";
import type { ActivityKind } from "#slices/activities/api.ts";
import { allActivitiesIn, loadVisibility } from "#slices/activities/api.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import { asAssigned, type ClassRules, classRulesOf, loadClassRules } from "../accommodations/rules.ts";
import { suggestsExam } from "../quiz/changes.ts";
import { fixedIdsOf } from "../quiz/parts.ts";
import { settingsOf } from "../quiz/quizzes.ts";
import { partsShownFrom } from "../quiz/review.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";

export const itemsInQuizzes: Required<ActivityKind>["questions"] = async (database, { courseId, now }) => {
  const db = tablesOf<QuizzesTables>(database);
  const rows = await db.selectFrom("quizzes").selectAll().where("course_id", "in", [courseId]).execute();
  if (rows.length === 0) return [];
  const byId = new Map(rows.map((row) => [row.id, row]));
  const quizzes = (await allActivitiesIn(database, [courseId])).flatMap((activity) => {
    const row = byId.get(activity.id);
    return row === undefined ? [] : { ...row, ...activity, deleted_at: null };
  });
  const isVisible = await loadVisibility(database, quizzes);
  // Accommodations only matter here once a quiz is over without them.
  const usual = classRulesOf(await loadAssigned(db, [courseId], []), [], await loadAfterClosing(db));
  const rules = quizzes.some((quiz) => isOver(quiz, usual, now))
    ? await loadClassRules(db, [courseId])
    : usual;
  // Only closed quizzes matter. Asking about the others would repeat everyone's home page whenever a classmate starts one.
  const closedIds = quizzes.filter((quiz) => isOver(quiz, rules, now)).map(({ id }) => id);
  const taken =
    closedIds.length === 0
      ? []
      : await db
          .selectFrom("quizzes")
          .select("id")
          .where("id", "in", closedIds)
          .where(({ exists, selectFrom }) =>
            exists(selectFrom("quiz_attempts").select("quiz_id").whereRef("quiz_id", "=", "quizzes.id")),
          )
          .execute();
  const takenIds = new Set(taken.map(({ id }) => id));
  return quizzes.map((quiz) => {
    const { parts } = quiz;
    return {
      id: quiz.id,
      title: quiz.title,
      pendingSince:
        quiz.graded && !isOver(quiz, rules, now) ? Math.max(quiz.updated_at, rules.reopenedAt(quiz)) : null,
      itemIds: fixedIdsOf(parts),
      pools: parts.flatMap(({ slots }) => slots.flatMap(({ draw }) => draw?.pool ?? [])),
      ...(isVisible(quiz)
        ? stateOf(quiz, rules, { now, wasTaken: takenIds.has(quiz.id) })
        : { state: "reserved" }),
    };
  });
};

/** A release only shows results to students who have taken it, so it ends nothing here. */
const isOver = (quiz: QuizzesTable, rules: ClassRules, now: Time) =>
  hasCome(rules.overAt({ ...quiz, released_at: null }), now);

/**
 * Exams stay secret for good, because instructors use their questions again. A closed quiz that no one took has shown
 * nothing: it was probably published too late, and will get a new date.
 */
function stateOf(
  quiz: QuizzesTable,
  rules: ClassRules,
  { now, wasTaken }: { readonly now: Time; readonly wasTaken: boolean },
): UseState {
  // The questions of a restricted quiz stay secret, even if students keep their tutor.
  if (quiz.is_exam || suggestsExam(settingsOf(quiz))) return { state: "reserved" };
  const { closes_at: closesAt } = asAssigned(quiz, rules.assigned.all(quiz.id));
  if (
    wasTaken &&
    closesAt !== null &&
    isOver(quiz, rules, now) &&
    hasCome(Math.max(...partsShownFrom(quiz, rules)), now)
  )
    return { state: "revealed", askedAt: closesAt };
  return { state: quiz.graded ? "reserved" : "open" };
}
