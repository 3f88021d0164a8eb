import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import type { ActivityCommand, ExtensionRow } from "#slices/activities/api.ts";
import { dropExtension, extensionRowsFor, gradesOfFoundExtension } from "#slices/activities/api.ts";
import { idField } from "#slices/courses/api.ts";
import { withinAssistantLimits } from "../quiz/assistant-limits.ts";
import { quizSubject } from "../subjects.ts";
import { operation } from "../tables.ts";

/** An open attempt loses its extra time too. */
export const removeAccommodation = operation({
  name: "quizzes.removeAccommodation",
  summary: "Removes a student's accommodation.",
  replacedBy: "activities.removeExtension",
  kind: "command",
  assistantsMay: "give extensions",
  input: z.strictObject({ accommodationId: idField("the accommodation") }),
  output: z.object({}),
  policy: extensionRowsFor("accommodation", "accommodationId").teaches(
    (activity) => activity === undefined || activity.kind === quizSubject.kind,
  ),
  changesGrades: gradesOfFoundExtension,
  async handle(context) {
    await dropAccommodation(context, context.found.row);
    return {};
  },
});

/** Removes an accommodation, unless that would break the limits for teaching assistants. */
export async function dropAccommodation(
  { tx, now, found }: ActivityCommand,
  row: ExtensionRow,
): Promise<void> {
  await withinAssistantLimits({ tx: tablesOf(tx), now, found }, () => dropExtension(tx, row, now));
}
