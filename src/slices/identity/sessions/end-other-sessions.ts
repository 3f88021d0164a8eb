import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { signedInThemselves } from "../policy.ts";
import { operation } from "../tables.ts";
import { revokeSessionsOf } from "./sessions.ts";

/** Ends all of your other sessions. Access tokens keep working until you revoke them. */
export const endOtherSessions = operation({
  name: "identity.endOtherSessions",
  summary: "Ends all your other sessions.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({ sessionsEnded: z.int() }).meta({ id: "EndedOtherSessions" }),
  policy: signedInThemselves,
  examples: [{ summary: "Stay signed in only here", input: {} }],
  async handle(context) {
    const { personId, sessionId } = personOf(context.actor);
    return { sessionsEnded: await revokeSessionsOf(context, personId, sessionId) };
  },
});
