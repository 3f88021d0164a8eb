import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { timeZoneField } from "#kernel/declare/time-zone-field.ts";
import { signedInPerson } from "../policy.ts";
import { operation } from "../tables.ts";

/** Sets the time zone in which you see times and have quiet hours. Null for the school's. */
export const setTimeZone = operation({
  name: "identity.setTimeZone",
  summary: "Sets your time zone.",
  kind: "command",
  input: z.strictObject({
    timeZone: timeZoneField.nullable().meta({
      description: "The name of a time zone, such as Europe/Vienna. Null for the school's.",
    }),
  }),
  output: z.object({ timeZone: z.string().nullable() }),
  policy: signedInPerson,
  async handle({ input, actor, tx }) {
    const { personId } = personOf(actor);
    const { timeZone } = input;
    if (timeZone === null)
      await tx.deleteFrom("person_time_zones").where("person_id", "=", personId).execute();
    else
      await tx
        .insertInto("person_time_zones")
        .values({ person_id: personId, time_zone: timeZone })
        .onConflict((conflict) => conflict.column("person_id").doUpdateSet({ time_zone: timeZone }))
        .execute();
    return { timeZone };
  },
});
