import { z } from "zod";
import { jobFor } from "#kernel/declare/job.ts";
import { gradesOfRemoval } from "#slices/activities/api.ts";
import { runsSurvey, surveyRows } from "./policy.ts";
import { dropSomeResponses } from "./responses.ts";
import { surveyIdField } from "./schema.ts";
import { operation, type SurveysTables } from "./tables.ts";

/** A job deletes the responses, because there can be thousands. */
export const deleteSurvey = operation({
  name: "surveys.deleteSurvey",
  summary: "Deletes a survey with its responses and points.",
  kind: "command",
  input: z.strictObject({ surveyId: surveyIdField }),
  output: z.object({}),
  policy: runsSurvey,
  changesGrades: gradesOfRemoval,
  async handle(context) {
    const {
      found: { row },
      enqueue,
    } = context;
    await surveyRows.remove(context, row);
    await enqueue(dropResponsesJob, { surveyId: row.id });
    return {};
  },
});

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
