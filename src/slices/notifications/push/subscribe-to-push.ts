import { z } from "zod";
import { OutboundFailure } from "#engines/outbound/port.ts";
import { areKeysValid } from "#engines/web-push/web-push.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { devicesMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { signedInFully } from "./subscriptions.ts";

const keyField = (description: string) =>
  z
    .string()
    .max(100)
    .regex(/^[\w-]+$/, "Use base64url, without padding.")
    .meta({ description });

/** The subscription ends with the session, so a computer that someone has signed out of shows nothing of theirs. */
export const subscribeToPush = operation({
  name: "notifications.subscribeToPush",
  summary: "Sends your notifications to this browser, as long as you're signed in to it.",
  kind: "command",
  input: z.strictObject({
    endpoint: z.string().max(2_000).meta({ description: "The address at the browser's push service." }),
    p256dh: keyField("The browser's public key."),
    auth: keyField("The browser's authentication secret."),
  }),
  output: z.object({}),
  policy: signedInFully,
  async prepare({ input, services }) {
    if (!areKeysValid(input)) throw invalidField("p256dh", "These aren't the keys of a push subscription.");
    await services.outbound.check(input.endpoint).catch((error: unknown) => {
      if (!(error instanceof OutboundFailure)) throw error;
      // One answer for all reasons, so that students can't find out which names exist in the school's network.
      throw invalidField("endpoint", "The school can't reach this browser's push service.");
    });
  },
  async handle({ input, actor, tx, now, newId }) {
    const { personId, sessionId } = personOf(actor);
    const known = await tx
      .selectFrom("push_subscriptions")
      .selectAll()
      .where("person_id", "=", personId)
      .orderBy("id", "desc")
      .execute();
    const others = known.filter((each) => each.session_id !== sessionId && each.endpoint !== input.endpoint);
    const kept = new Set(others.slice(0, devicesMax - 1));
    for (const { id } of known.filter((each) => !kept.has(each)))
      await tx.deleteFrom("push_subscriptions").where("id", "=", id).execute();
    await tx
      .insertInto("push_subscriptions")
      .values({ ...input, id: newId(), person_id: personId, session_id: sessionId, created_at: now })
      .execute();
    return {};
  },
});
