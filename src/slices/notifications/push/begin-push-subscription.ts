import { z } from "zod";
import { vapidPublicKey } from "#engines/web-push/web-push.ts";
import { operation } from "../tables.ts";
import { signedInFully, vapidSecret } from "./subscriptions.ts";

/** Changes nothing. It's a command because reads can't use the master key. */
export const beginPushSubscription = operation({
  name: "notifications.beginPushSubscription",
  summary: "Returns the school's public key, which a browser needs to subscribe to push notifications.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({ publicKey: z.string().meta({ description: "A P-256 point in base64url (RFC 8292)." }) }),
  policy: signedInFully,
  prepare: async ({ services }) => vapidPublicKey(vapidSecret(services.tokens)),
  async handle({ facts: publicKey, skipAudit }) {
    skipAudit();
    return { publicKey };
  },
});
