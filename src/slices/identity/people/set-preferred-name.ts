import type { Kysely } from "kysely";
import { z } from "zod";
import { foldText } from "#base/folding.ts";
import { isRude } from "#engines/classifier/rude-words.ts";
import { muting } from "#kernel/access/posting.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { personUpdated } from "../events.ts";
import { signedInPerson } from "../policy.ts";
import { preferredNameField } from "../schema.ts";
import { type IdentityTables, operation } from "../tables.ts";
import { preferredNameOf } from "./names.ts";
import { findPerson, updatePersonRow } from "./people.ts";

/**
 * Sets the name that everyone sees. Staff still see the name in the school's records, which exports keep. Classmates
 * read a name, so a student who is muted in any course can't choose a new one.
 */
export const setPreferredName = operation({
  name: "identity.setPreferredName",
  summary: "Sets the name that you go by.",
  kind: "command",
  input: z.strictObject({ preferredName: preferredNameField }),
  output: z.object({}),
  policy: signedInPerson,
  refusals: { muted: "forbidden" },
  async handle({ input: { preferredName }, actor, tx, slices, emit }) {
    const { personId } = personOf(actor);
    if (preferredName !== null) {
      for (const isMuted of muting.of(slices))
        if (await isMuted(tx, null, personId))
          throw new Refusal("muted", "You're muted in a course. To change your name, ask an admin.", {
            kind: "forbidden",
          });
      if (!(await isAllowed(tx, personId, preferredName)))
        throw invalidField(
          "preferredName",
          "You can't choose this name yourself. If it's yours, ask an admin to set it.",
        );
    }
    await updatePersonRow(tx, personId, { preferredName });
    emit(personUpdated, { personId });
    return {};
  },
});

const wordsOf = (name: string): string[] => foldText(name).match(/[\p{L}\p{N}]+/gu) ?? [];

/** These alphabets have letters that look the same. */
const mixesAlphabets = (word: string) =>
  /\p{sc=Latin}/u.test(word) && /[\p{sc=Cyrillic}\p{sc=Greek}]/u.test(word);

/** Whether someone is shown with these words as their official name. Many people can choose the same nickname. */
async function isTaken(db: Kysely<IdentityTables>, words: readonly string[]): Promise<boolean> {
  const similar = await db
    .selectFrom("people")
    .selectAll()
    .where("search_key", "like", `${words.join("%")}%`)
    .execute();
  return similar.some((row) => wordsOf(row.name).join() === words.join() && preferredNameOf(row) === null);
}

/** A name must not be rude, or pass for another person's. Filters mistake real names, so those are exempt. */
async function isAllowed(db: Kysely<IdentityTables>, personId: string, name: string): Promise<boolean> {
  const own = wordsOf((await findPerson(db, personId))?.sortName ?? "");
  const words = wordsOf(name);
  if (words.length === 0) return false;
  const added = name.split(" ").filter((part) => !wordsOf(part).every((word) => own.includes(word)));
  if (added.length === 0) return true;
  if (added.some(mixesAlphabets) || (await isTaken(db, words))) return false;
  const staff = await db
    .selectFrom("person_roles")
    .innerJoin("people", "people.id", "person_roles.person_id")
    .select("people.name")
    .where("role", "in", ["admin", "instructor"])
    .where("people.id", "!=", personId)
    .execute();
  return (
    !isRude(added.join(" ")) &&
    !staff.some((other) => wordsOf(other.name).every((word) => words.includes(word)))
  );
}
