/**
 * People are found by keys stored with their names and email addresses. When the rules for these keys improve, this
 * updates older rows, a few at a time.
 */
import { dayMs } from "#base/time-units.ts";
import type { SliceSchedule } from "#kernel/declare/slice-schedule.ts";
import { type PeopleTable, schedule } from "../tables.ts";
import { foldEmail, nameColumns } from "./names.ts";

const peopleAtOnce = 200;

type Keyed = Pick<PeopleTable, "id" | "name" | "sort_name" | "email" | "name_key" | "search_key">;

/** Goes through everyone, then waits for a day. */
export function refoldPeople(): SliceSchedule {
  let after = "";
  return schedule({
    name: "identity.refoldPeople",
    everyMs: dayMs,
    async run({ read, write }) {
      const people = await read((db) =>
        db
          .selectFrom("people")
          .selectAll()
          .where("id", ">", after)
          .orderBy("id")
          .limit(peopleAtOnce)
          .execute(),
      );
      const stale = people.filter((person) => isStale(person, keysOf(person, foldEmail(person.email))));
      if (stale.length > 0)
        await write(async ({ tx }) => {
          for (const person of stale) {
            const wanted = foldEmail(person.email);
            const taken = await tx.selectFrom("people").select("id").where("email", "=", wanted).execute();
            // An admin has to merge two accounts with the same mailbox. Until then, each keeps its address.
            const email = taken.every(({ id }) => id === person.id) ? wanted : person.email;
            await tx
              .updateTable("people")
              .set(keysOf(person, email))
              .where("id", "=", person.id)
              .where("version", "=", person.version)
              .execute();
          }
        });
      after = people.length < peopleAtOnce ? "" : (people.at(-1)?.id ?? "");
      return after !== "";
    },
  });
}

function keysOf(person: Keyed, email: string): Omit<Keyed, "id"> {
  return { ...nameColumns({ ...person, email }), email };
}

function isStale(person: Keyed, keys: Omit<Keyed, "id">): boolean {
  return (
    person.name !== keys.name ||
    person.email !== keys.email ||
    person.name_key !== keys.name_key ||
    person.search_key !== keys.search_key
  );
}
