import { z } from "zod";
import { openCopy } from "#kernel/access/restored-copy.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { operation } from "./schema.ts";

/** Opens a school that was restored from a backup: everyone can use it, and email is sent. It's safe to repeat. */
export const openSchool = operation({
  name: "system.openSchool",
  summary: "Opens a restored school to everyone and lets it send email again.",
  kind: "command",
  input: z.strictObject({
    sendHeldMail: z.boolean().default(false).meta({
      description:
        "Whether to send the emails that were on hold since the restore. The original school has probably already sent most of them.",
    }),
  }),
  output: z.object({ wasClosed: z.boolean() }),
  policy: hasRole("admin"),
  examples: [
    { summary: "Open the school and delete the emails on hold", input: {} },
    { summary: "Open the school and send the emails on hold", input: { sendHeldMail: true } },
  ],
  prepare: async ({ services: { restoredCopy } }) => ({
    copyId: restoredCopy.copyId,
    wasClosed: restoredCopy.closedSince() !== null,
  }),
  async handle({ input, facts: { copyId, wasClosed }, tx, now }) {
    if (wasClosed) await openCopy(tx, { copyId, now, sendsHeldMail: input.sendHeldMail });
    return { wasClosed };
  },
});
