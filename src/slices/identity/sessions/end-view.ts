import { z } from "zod";
import { evenInView } from "#kernel/access/private-tables.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { signedInThemselves } from "../policy.ts";
import { operation } from "../tables.ts";

/** Stops viewing as someone else. It's safe to repeat. */
export const endView = operation({
  name: "identity.endView",
  summary: "Stops viewing the school as someone else.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({}),
  policy: signedInThemselves,
  whileClosed: "open",
  underView: "open",
  examples: [{ summary: "Stop viewing as someone else", input: {} }],
  async handle({ actor, tx }) {
    await evenInView(tx)
      .updateTable("sessions")
      .set({ view_person_id: null, view_course_id: null, view_until: null })
      .where("id", "=", personOf(actor).sessionId)
      .execute();
    return {};
  },
});
