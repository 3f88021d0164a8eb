/** When a student comes of age, their guardians' rights pass to them (34 CFR 99.5). The guardians' choices stay. */
import { hourMs } from "#base/time-units.ts";
import { schoolDay } from "#slices/identity/api.ts";
import { type ConsentStep, withEffects } from "../choices/change.ts";
import { adultMail, mailPeople } from "../mails.ts";
import { schedule } from "../tables.ts";
import { forgetMinor, isMinor } from "./guardians.ts";

/** Does nothing for an adult. */
export async function endMinority(step: ConsentStep, personId: string): Promise<void> {
  if (!(await isMinor(step.tx, personId))) return;
  await withEffects(step, personId, () => forgetMinor(step.tx, personId));
  await mailPeople(step, [personId], adultMail);
}

export const comeOfAge = schedule({
  name: "consent.comeOfAge",
  everyMs: hourMs,
  async run({ read, write, now, services: { slices } }) {
    const due = await read(async (db) =>
      db
        .selectFrom("minors")
        .select("person_id")
        .where("adult_on", "<=", await schoolDay(db, now))
        .limit(1)
        .executeTakeFirst(),
    );
    if (due !== undefined) await write((step) => endMinority({ ...step, slices }, due.person_id));
    return due !== undefined;
  },
});
