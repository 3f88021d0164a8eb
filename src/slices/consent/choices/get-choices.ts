import { z } from "zod";
import { gather } from "#kernel/contributions/point.ts";
import { PersonName } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { observerIdsOf } from "#slices/observers/api.ts";
import { findMinor, guardianIdsOf } from "../guardians/guardians.ts";
import { actsForPerson } from "../policy.ts";
import { Capacity, ConsentBasis, PurposeName, personOrSelfField } from "../schema.ts";
import { operation } from "../tables.ts";
import { purposesOf } from "./change.ts";
import { consentOf } from "./decide.ts";

const Choice = z
  .object({
    purpose: PurposeName,
    isGiven: z.boolean(),
    basis: ConsentBasis,
    since: z
      .int()
      .nullable()
      .meta({ description: "When it was chosen, in milliseconds UTC, if that's known." }),
  })
  .meta({ id: "ConsentChoice" });

/** The top of the privacy page. */
export const getChoices = operation({
  name: "consent.getChoices",
  summary: "Shows what a person's data may be used for, and who decides that.",
  kind: "read",
  input: z.strictObject({ personId: personOrSelfField }),
  output: z.object({
    person: PersonName,
    capacity: Capacity,
    choices: z.array(Choice),
    adultOn: z
      .string()
      .nullable()
      .meta({ description: "The day on which a minor comes of age. Null for adults." }),
    guardians: z.array(PersonName),
    observers: z.array(PersonName).meta({ description: "Who can see the person's progress now." }),
  }),
  policy: actsForPerson,
  underView: "closed",
  async handle({ db, slices, found: { personId, capacity } }) {
    const guardianIds = await guardianIdsOf(db, personId);
    const observerIds = await observerIdsOf(db, personId);
    const nameOf = await namesOf(db, [personId, ...guardianIds, ...observerIds]);
    const named = (id: string) => ({ personId: id, name: nameOf(id) });
    return {
      person: named(personId),
      capacity,
      choices: await gather(purposesOf(slices), async (purpose) => {
        const { isGiven, basis, since } = await consentOf(db, purpose, personId);
        return [{ purpose: purpose.name, isGiven, basis, since: since === 0 ? null : since }];
      }),
      adultOn: (await findMinor(db, personId))?.adult_on ?? null,
      guardians: guardianIds.map(named),
      observers: observerIds.map(named),
    };
  },
});
