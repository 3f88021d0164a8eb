import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { addedAccess } from "#slices/identity/api.ts";
import { calendarFeedClosed } from "./events.ts";
import { ownsCalendar } from "./policy.ts";
import { type CalendarTables, operation } from "./tables.ts";

/**
 * Turns off the private address of your calendar. Programs that subscribe to it get nothing anymore. It's safe to
 * repeat.
 */
export const closeFeed = operation({
  name: "calendar.closeFeed",
  summary: "Deletes the private address of your calendar.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({ isOpen: z.boolean() }),
  policy: ownsCalendar,
  async handle(context) {
    await deleteFeed(context, personOf(context.actor).personId);
    return { isOpen: false };
  },
});

/**
 * Turns off the calendar's address when earlier access to an account is ended. Someone who had the account before an instructor's
 * password link may know the address.
 */
export const feedAccess = addedAccess(({ tx, emit }, personId) =>
  deleteFeed({ tx: tablesOf<CalendarTables>(tx), emit }, personId),
);

async function deleteFeed({ tx, emit }: Pick<Step<CalendarTables>, "tx" | "emit">, personId: string) {
  const closed = await tx
    .deleteFrom("calendar_feeds")
    .where("person_id", "=", personId)
    .returning("feed_id")
    .execute();
  if (closed.length > 0) emit(calendarFeedClosed, { personId });
}
