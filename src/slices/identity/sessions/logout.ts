import { z } from "zod";
import { evenInView } from "#kernel/access/private-tables.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { sessionRevoked } from "../events.ts";
import { signedInThemselves } from "../policy.ts";
import { operation } from "../tables.ts";

/** Ends the current session immediately, on all nodes. */
export const logout = operation({
  name: "identity.logout",
  summary: "Signs out and ends the session.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({}),
  policy: signedInThemselves,
  whileClosed: "open",
  underView: "open",
  examples: [{ summary: "Sign out", input: {} }],
  async handle({ actor, tx, now, emit }) {
    const { sessionId, view, ...shown } = personOf(actor);
    const personId = view?.viewerId ?? shown.personId;
    await evenInView(tx)
      .updateTable("sessions")
      .set({ revoked_at: now })
      .where("id", "=", sessionId)
      .execute();
    emit(sessionRevoked, { sessionId, personId });
    return {};
  },
});
