import { z } from "zod";
import { jobFor } from "#kernel/declare/job.ts";
import { gradesOfRemoval, trashActivity } from "#slices/activities/api.ts";
import { runsSurvey } from "./policy.ts";
import { dropSomeResponses } from "./responses.ts";
import { surveyIdField } from "./schema.ts";
import { operation, type SurveysTables } from "./tables.ts";

export const deleteSurvey = operation({
  name: "surveys.deleteSurvey",
  summary: "Moves a survey to the trash, with its responses and points.",
  replacedBy: "activities.deleteActivity",
  kind: "command",
  input: z.strictObject({ surveyId: surveyIdField }),
  output: z.object({}),
  policy: runsSurvey,
  changesGrades: gradesOfRemoval,
  async handle(context) {
    await trashActivity(context, context.found.row);
    return {};
  },
});

/** Only 0.4 started this job. It stays until the release after 0.5, because an updated school can still have one waiting. */
export const dropResponsesJob = jobFor<SurveysTables>()({
  name: "surveys.dropResponses",
  title: "Delete the responses to a survey",
  inputSchema: z.object({ surveyId: z.string() }),
  async run({ input, write }) {
    let hasMore = true;
    while (hasMore) hasMore = await write(({ tx }) => dropSomeResponses(tx, input.surveyId));
    return {};
  },
});
