import { z } from "zod";
import { anyone } from "#kernel/declare/policy.ts";
import { relyingPartyOf } from "#slices/identity/api.ts";
import { operation } from "../tables.ts";
import { checkEntrance, entranceRefusals, openEntrance } from "./entrance.ts";
import { codeOrLinkField } from "./schema.ts";

/** Reveals only what a poster with the code says too. It's a command, because reads can't count wrong guesses. */
export const openJoinCode = operation({
  name: "courses.openJoinCode",
  summary: "Returns the title of the course that a join code is for, before you ask for an account.",
  kind: "command",
  input: z.strictObject({ joinCode: codeOrLinkField }),
  output: z.object({
    title: z.string(),
    takesEmail: z.boolean().meta({ description: "Whether the school can confirm an email address." }),
    takesPasskey: z.boolean().meta({ description: "Whether passkeys work at the school's address." }),
  }),
  policy: anyone,
  refusals: entranceRefusals,
  async prepare(context) {
    await checkEntrance(context, "open");
    const { mailer, publicUrl } = context.services;
    return { takesEmail: mailer.kind === "smtp", takesPasskey: relyingPartyOf(publicUrl()) !== null };
  },
  async handle({ input: { joinCode }, tx, slices, now, facts, skipAudit }) {
    const { course } = await openEntrance(tx, { joinCode, slices, now });
    skipAudit();
    return { title: course.title, ...facts };
  },
});
