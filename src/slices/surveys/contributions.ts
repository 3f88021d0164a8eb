/** Surveys as a kind of activity, and their notification. */

import { present } from "#base/assert.ts";
import { notification } from "#contributions/notifications.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { FactSource } from "#slices/activities/api.ts";
import { activityKind, instructorSettings } from "#slices/activities/api.ts";
import { surveyPublished } from "./events.ts";
import { surveyRows } from "./policy.ts";
import { countResponses, resultsState } from "./responses.ts";
import { surveySubject } from "./surveys.ts";
import type { SurveysTables } from "./tables.ts";
import { changeSurvey } from "./update-survey.ts";

/** Who has taken part in a survey. The facts have no timestamp, because that would link a student to an anonymous response. */
export const surveyFacts: FactSource = async (
  database,
  { id, graded, points_max_hundredths },
  studentIds,
) => {
  const rows = await tablesOf<SurveysTables>(database)
    .selectFrom("survey_participants")
    .select("student_id")
    .where("survey_id", "=", id)
    .where("student_id", "in", studentIds)
    .execute();
  const grade = graded ? { hundredths: points_max_hundredths, released_at: 0 } : {};
  return rows.map((row) => [row.student_id, { is_started: true, is_submitted: true, ...grade }]);
};

/** Teaching assistants can't end an anonymous survey with sealed results, because it can't reopen once it shows them. */
const finalEnd = instructorSettings(async ({ database }, _courseId, work) => {
  const ids = work.flatMap(({ id, kind }) => (kind === surveySubject.kind ? id : []));
  return (await surveyRows.byIds(database, ids)).map((row) => ({
    id: row.id,
    title: row.title,
    values: [row.ended_at],
    isStarted: async () => resultsState(row, await countResponses(tablesOf(database), row)) === "sealed",
  }));
});

export const surveysContributions = [
  finalEnd,
  activityKind({
    about: surveySubject,
    dates: ["opensAt", "closesAt"],
    part: "quizzes",
    facts: surveyFacts,
    isParticipation: true,
    isDue: () => true,
    canBeMissing: ({ graded }) => graded,
    async update(command, { id }, changes) {
      const [row] = await surveyRows.byIds(command.tx, [id]);
      return changeSurvey(command, present(row, "the activity is a survey"), changes);
    },
  }),
  notification({
    kind: "survey_published",
    about: surveySubject,
    when: on([surveyPublished], ({ courseId, surveyId: id }) => ({
      courseId,
      id,
      to: { roles: ["student"] },
    })),
    mail: "digest",
    line: (title) => `New survey: ${title}`,
    because: "you're a student in the course",
  }),
];
