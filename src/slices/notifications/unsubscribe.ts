import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { anyone } from "#kernel/declare/policy.ts";
import { kindNames } from "./kinds.ts";
import { NotificationKind } from "./schema.ts";
import { operation } from "./tables.ts";
import { openUnsubscribe } from "./unsubscribe-token.ts";

/** Stops emails of the kinds in that email, or all of them, without signing in. It's safe to repeat. */
export const unsubscribe = operation({
  name: "notifications.unsubscribe",
  summary: "Unsubscribes from notification emails, with the link at the end of an email.",
  kind: "command",
  input: z.strictObject({
    token: z
      .string()
      .min(1)
      .max(4_000)
      .meta({ description: "The token in the link at the end of an email." }),
    everything: z
      .boolean()
      .default(false)
      .meta({ description: "Whether to unsubscribe from all notification emails." }),
  }),
  output: z.object({
    kinds: z
      .array(NotificationKind)
      .meta({ description: "The kinds of notifications that are no longer emailed." }),
  }),
  policy: anyone,
  refusals: { link_invalid: "invalid_input" },
  async prepare({ input, services, now }) {
    return { claims: await openUnsubscribe(services.tokens, input.token, now) };
  },
  async handle({ input, facts, tx, slices }) {
    if (facts.claims === null)
      throw new Refusal(
        "link_invalid",
        "This link is incomplete or has expired. Use the link in a newer email, or sign in to change your notification settings.",
        { kind: "invalid_input" },
      );
    const { personId } = facts.claims;
    const known = kindNames(slices);
    const kinds = input.everything ? known : facts.claims.kinds;
    for (const kind of kinds)
      await tx
        .insertInto("notification_preferences")
        .values({ person_id: personId, kind, mail: "off" })
        .onConflict((conflict) => conflict.columns(["person_id", "kind"]).doUpdateSet({ mail: "off" }))
        .execute();
    // The notifications can still be read in the app.
    await tx
      .updateTable("notifications")
      .set({ mail_at: null })
      .where("person_id", "=", personId)
      .where("kind", "in", kinds)
      .where("mail_at", "is not", null)
      .execute();
    // During an upgrade, the link can be from a node that knows more kinds.
    return { kinds: kinds.filter((kind) => known.includes(kind)) };
  },
});
