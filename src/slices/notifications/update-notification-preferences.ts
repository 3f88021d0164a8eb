import { z } from "zod";
import { kindsMax } from "#kernel/contributions/declared-kinds.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { versionField } from "#slices/courses/api.ts";
import { kindNamed } from "./kinds.ts";
import { preferencesOf, settingsOf } from "./preferences.ts";
import { minuteOfDayField, NotificationPreference, NotificationPreferences } from "./schema.ts";
import { operation } from "./tables.ts";

/** Changes the given notification settings, for everything that happens from now on. */
export const updateNotificationPreferences = operation({
  name: "notifications.updateNotificationPreferences",
  summary: "Changes which notifications you get by email, and when.",
  kind: "command",
  input: z.strictObject({
    version: versionField("your settings"),
    kinds: z.array(NotificationPreference).max(kindsMax).default([]),
    digestMinute: minuteOfDayField.optional(),
    quietFrom: minuteOfDayField.nullable().optional(),
    quietTo: minuteOfDayField.nullable().optional(),
  }),
  output: NotificationPreferences,
  policy: signedIn,
  refusals: { stale_version: "conflict" },
  async handle({ input, actor, tx, slices }) {
    const { personId } = personOf(actor);
    const [before, row] = [await preferencesOf(tx, slices, personId), await settingsOf(tx, personId)];
    if (input.version !== before.version)
      throw new Refusal(
        "stale_version",
        `You changed these settings somewhere else in the meantime. Check the latest version (${before.version}), then try again.`,
        { kind: "conflict" },
      );
    const { quietFrom = before.quietFrom, quietTo = before.quietTo } = input;
    if ((quietFrom === null) !== (quietTo === null))
      throw invalidField("quietTo", "Set both a start and an end for quiet hours, or neither.");
    const kinds = input.kinds.map(({ kind }) => kind);
    if (new Set(kinds).size < kinds.length) throw invalidField("kinds", "The same kind is listed twice.");
    const settings = {
      digest_minute: input.digestMinute ?? before.digestMinute,
      quiet_from: quietFrom,
      quiet_to: quietTo,
      version: before.version + 1,
    };
    await (row === undefined
      ? tx
          .insertInto("notification_settings")
          .values({ person_id: personId, ...settings })
          .execute()
      : tx.updateTable("notification_settings").set(settings).where("person_id", "=", personId).execute());
    for (const { kind, mail } of input.kinds) {
      if (mail === kindNamed(slices, kind).mail)
        await tx
          .deleteFrom("notification_preferences")
          .where("person_id", "=", personId)
          .where("kind", "=", kind)
          .execute();
      else
        await tx
          .insertInto("notification_preferences")
          .values({ person_id: personId, kind, mail })
          .onConflict((conflict) => conflict.columns(["person_id", "kind"]).doUpdateSet({ mail }))
          .execute();
    }
    return preferencesOf(tx, slices, personId);
  },
});
