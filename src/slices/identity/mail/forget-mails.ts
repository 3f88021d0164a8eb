/** Forgets old emails. */

import { hourMs } from "#base/time-units.ts";
import { schedule } from "../tables.ts";
import { mailsTrimmedMax, trimMails } from "./mails.ts";

export const forgetMails = schedule({
  name: "identity.forgetMails",
  everyMs: hourMs,
  async run({ write }) {
    const trimmed = await write(({ tx, now }) => trimMails(tx, now));
    return trimmed === mailsTrimmedMax;
  },
});
