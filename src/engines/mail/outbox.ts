/**
 * Without an SMTP server, mails are saved in a folder, one `.eml` file each, which any mail program can open. They may
 * contain links that let people sign in, so only the server's own user can read them.
 */
import { randomUUID } from "node:crypto";
import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { wholeWord } from "#base/whole-words.ts";
import { composed, domainOf } from "./compose.ts";
import type { Mailer } from "./port.ts";
import { readableMail } from "./readable-mail.ts";

export interface OutboxOptions {
  readonly folder: string;
  readonly from: string;
  /** If there are more, the oldest are deleted. */
  readonly filesMax?: number;
}

const filesMaxDefault = 2_000;
/** Listing the folder is slow, so we only do it now and then. */
const tidyEvery = 100;

export function createOutboxMailer({ folder, from, filesMax = filesMaxDefault }: OutboxOptions): Mailer {
  let written = 0;
  return {
    kind: "outbox",
    domain: domainOf(from),
    async send(mail) {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      const { createTransport } = await import("nodemailer");
      const transport = createTransport({ streamTransport: true, buffer: true, newline: "windows" });
      const { message } = await transport.sendMail(await composed(mail, from));
      // Named by the message's id, so a mail that is sent again replaces itself.
      const name = `${mail.messageId.replaceAll(/[^A-Za-z0-9._-]/g, "-")}.eml`;
      const draft = join(folder, `.${randomUUID()}`);
      await writeFile(draft, message as Buffer, { mode: 0o600 });
      await rename(draft, join(folder, name));
      if (written++ % tidyEvery === 0) await dropOldest(folder, filesMax);
    },
    forget: (words) => forgetMails(folder, words),
    async close() {},
  };
}

async function dropOldest(folder: string, filesMax: number): Promise<void> {
  const names = (await readdir(folder)).filter((name) => name.endsWith(".eml"));
  if (names.length <= filesMax) return;
  const dated = await Promise.all(
    names.map(async (name) => ({ name, at: (await stat(join(folder, name))).mtimeMs })),
  );
  dated.sort((a, b) => a.at - b.at);
  for (const { name } of dated.slice(0, names.length - filesMax)) await rm(join(folder, name));
}

/**
 * Mails that are being written have no `.eml` extension yet. They are skipped: no new mail is sent to an erased person.
 */
async function forgetMails(folder: string, words: readonly string[]): Promise<number> {
  const wanted = words.map(wholeWord);
  let forgotten = 0;
  for (const name of await readdir(folder).catch(() => [])) {
    if (!name.endsWith(".eml")) continue;
    const text = readableMail(await readFile(join(folder, name)));
    if (!wanted.some((standsIn) => standsIn(text))) continue;
    await rm(join(folder, name), { force: true });
    forgotten++;
  }
  return forgotten;
}
