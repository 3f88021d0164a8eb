import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { preferencesOf } from "./preferences.ts";
import { NotificationPreferences } from "./schema.ts";
import { operation } from "./tables.ts";

/** Returns your notification settings, with defaults for what you haven't set. */
export const getNotificationPreferences = operation({
  name: "notifications.getNotificationPreferences",
  summary: "Returns which notifications you get by email, and when.",
  kind: "read",
  input: z.strictObject({}),
  output: NotificationPreferences,
  policy: signedIn,
  underView: "closed",
  handle: ({ actor, db, slices }) => preferencesOf(db, slices, personOf(actor).personId),
});
