import { z } from "zod";
import { startOfToday } from "#base/time.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { anyone, personOf } from "#kernel/declare/policy.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import { languageOf, personById } from "#slices/identity/api.ts";
import { hashOfToken } from "./feed-secret.ts";
import { iCalendarOf } from "./icalendar.ts";
import { gatherItems } from "./items.ts";
import { feedMsAfter, feedMsBefore, itemsMax } from "./schema.ts";
import { operation } from "./tables.ts";

/**
 * Returns what the person may see right now as iCalendar (RFC 5545), for programs that subscribe. The token in the
 * address is the key.
 */
export const readFeed = operation({
  name: "calendar.readFeed",
  summary: "Returns a calendar in iCalendar format, for its private address.",
  kind: "read",
  returns: "text",
  input: z.strictObject({
    token: z.string().min(1).max(200).meta({ description: "The secret part of the address." }),
  }),
  output: TextFile,
  policy: anyone,
  refusals: { unknown_feed: "not_found" },
  async handle({ input, db, now, slices }) {
    const feed = await db
      .selectFrom("calendar_feeds")
      .select("person_id")
      .where("secret_hash", "=", hashOfToken(input.token))
      .executeTakeFirst();
    const person = feed === undefined ? null : await personById(db, feed.person_id);
    if (person === null || !person.active)
      throw new Refusal(
        "unknown_feed",
        "This calendar address no longer works. Get the current one from your calendar page.",
        {
          kind: "not_found",
        },
      );
    const { id: personId, roles } = person;
    const actor = { kind: "person", personId, sessionId: "", roles, scope: "full" } as const;
    // Rounded to whole days, so that an unchanged calendar keeps its text and ETag for a day.
    const today = startOfToday(now);
    const { items, courses } = await gatherItems(
      { db, actor, slices },
      {
        from: today - feedMsBefore,
        to: today + feedMsAfter,
        limit: itemsMax,
        now,
      },
    );
    return {
      fileName: "lyceum.ics",
      mediaType: "text/calendar",
      text: iCalendarOf(items, courses, await languageOf(db, personOf(actor).personId)),
    };
  },
});
