import { tablesOf } from "#engines/store/port.ts";
import type { ActivityCommand, ExtensionRow } from "#slices/activities/api.ts";
import { dropExtension } from "#slices/activities/api.ts";
import { withinAssistantLimits } from "../quiz/assistant-limits.ts";

/** Removes an accommodation, unless that would break the limits for teaching assistants. */
export async function dropAccommodation(
  { tx, now, found }: ActivityCommand,
  row: ExtensionRow,
): Promise<void> {
  await withinAssistantLimits({ tx: tablesOf(tx), now, found }, () => dropExtension(tx, row));
}
