import { z } from "zod";
import { evenInView } from "#kernel/access/private-tables.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import { signedInThemselves } from "../policy.ts";
import { Session } from "../schema.ts";
import { operation } from "../tables.ts";
import { secondStepDue, secondStepDueRefusal } from "../two-step/second-step-due.ts";
import { sealSession, sessionOfRow, sessionTokenMs } from "./sessions.ts";

/**
 * Returns a new token for the current session. Earlier tokens stay valid until they expire. If the school now requires
 * a second step and the session was opened without one, it can't be renewed.
 */
export function renewSessionWith(coursesTaughtBy: CoursesTaughtBy) {
  return operation({
    name: "identity.renewSession",
    summary: "Returns a new token for the session. A session can be renewed for 30 days.",
    kind: "command",
    input: z.strictObject({}),
    output: z.object({ session: Session, token: z.string() }).meta({ id: "RenewedSession" }),
    policy: signedInThemselves,
    whileClosed: "open",
    underView: "open",
    refusals: { second_step_due: "failed_precondition" },
    examples: [{ summary: "Stay signed in", input: {} }],
    async handle(context) {
      const { actor, now } = context;
      // Works while viewing as someone else too, because the session belongs to the viewer.
      const tx = evenInView(context.tx);
      const row = await tx
        .selectFrom("sessions")
        .selectAll()
        .where("id", "=", personOf(actor).sessionId)
        .executeTakeFirstOrThrow();
      const due = await secondStepDue(tx, row, coursesTaughtBy);
      if (due !== null) throw secondStepDueRefusal(due);
      const renewed = { renewed_at: now, expires_at: Math.min(now + sessionTokenMs, row.ends_at) };
      await tx.updateTable("sessions").set(renewed).where("id", "=", row.id).execute();
      return { session: sessionOfRow({ ...row, ...renewed }) };
    },
    secrets: { token: ({ output, services }) => sealSession(services.tokens, output.session) },
  });
}
