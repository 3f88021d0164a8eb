import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { signedInFully } from "./subscriptions.ts";

/** Other devices keep getting them. */
export const unsubscribeFromPush = operation({
  name: "notifications.unsubscribeFromPush",
  summary: "Stops push notifications in this browser.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({}),
  policy: signedInFully,
  async handle({ actor, tx }) {
    const { personId, sessionId } = personOf(actor);
    await tx
      .deleteFrom("push_subscriptions")
      .where("person_id", "=", personId)
      .where("session_id", "=", sessionId)
      .execute();
    return {};
  },
});
