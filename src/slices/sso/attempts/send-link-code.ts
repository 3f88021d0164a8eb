import { z } from "zod";
import { translator } from "#engines/translations/translations.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { lanes } from "#kernel/declare/job.ts";
import { anyone } from "#kernel/declare/policy.ts";
import { languageOf, linkCodeMail, schoolSettings, sendToPerson } from "#slices/identity/api.ts";
import { attemptTokenFields } from "../schema.ts";
import { job, operation } from "../tables.ts";
import { attemptIdOf, attemptRefusals } from "./attempts.ts";
import { accountForCode, countCodeUse, linkCode, linkCodeRefusals } from "./link-code.ts";

/** The code is made while it's sent, so neither the job nor its result has it. */
export const mailLinkCode = job({
  name: "sso.mailLinkCode",
  title: "Email a code for single sign-on",
  lane: lanes.mail,
  inputSchema: z.strictObject({ attemptId: z.string(), mailId: z.string() }),
  async run({ input: { attemptId, mailId }, read, services, now }) {
    const reader = await read(async (db) => {
      const account = await accountForCode(db, attemptId, { now, sendsMail: true }).catch(unlessRefused);
      if (account === null) return null;
      const schoolName = (await schoolSettings(db))?.name ?? "";
      return { ...account, schoolName, language: await languageOf(db, account.person.id) };
    });
    if (reader === null) return { sent: false };
    const { person, providerName, schoolName, language } = reader;
    const code = linkCode(services.tokens, attemptId, person);
    const { subject, text } = linkCodeMail({ name: person.name, schoolName }, providerName, code);
    const translate = translator(language);
    await sendToPerson(services, person, { key: mailId, subject: translate(subject), text: translate(text) });
    return { sent: true };
  },
});

/** An attempt that has ended needs no code. */
function unlessRefused(error: unknown): null {
  if (error instanceof Refusal) return null;
  throw error;
}

/** For an attempt whose `proof` is `email_code`. Asking again sends the same code. */
export const sendLinkCode = operation({
  name: "sso.sendLinkCode",
  summary: "Emails a code to an account without a password, for its first single sign-on.",
  kind: "command",
  input: z.strictObject(attemptTokenFields),
  output: z.object({}),
  policy: anyone,
  refusals: { ...attemptRefusals, ...linkCodeRefusals },
  async prepare({ input, read, services, now }) {
    const attemptId = await attemptIdOf(services.tokens, input, now);
    const sendsMail = services.mailer.kind === "smtp";
    const { person } = await read((db) => accountForCode(db, attemptId, { now, sendsMail }));
    countCodeUse(services, "send", person.id, now);
    return attemptId;
  },
  async handle({ facts: attemptId, newId, enqueue }) {
    await enqueue(mailLinkCode, { attemptId, mailId: newId() });
    return {};
  },
});
