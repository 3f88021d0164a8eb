import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { denyNotFound, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { personById } from "#slices/identity/api.ts";
import { nameLinks } from "./links.ts";
import { seesLinks } from "./policy.ts";
import { Observers, observersMax, pairingCodesMax, personIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Lists the observers of a student. There are few enough for one answer. */
export const getObservers = operation({
  name: "observers.getObservers",
  summary: "Lists the people who observe you or, for admins, another student, and unused pairing codes.",
  kind: "read",
  input: z.strictObject({
    personId: personIdField
      .optional()
      .meta({ description: "The student. Default: you. Only admins can choose someone else." }),
  }),
  output: Observers,
  policy: seesLinks,
  underView: "closed",
  async handle({ input, actor, db, now }) {
    const personId = input.personId ?? personOf(actor).personId;
    const person = await personById(db, personId);
    if (person === null) throw refusalOfDecision(denyNotFound("person"));
    const rows = await db
      .selectFrom("observer_links")
      .selectAll()
      .where("student_id", "=", personId)
      .orderBy("id", "desc")
      // After a merge of two accounts, there can be more than usually allowed.
      .limit(2 * observersMax)
      .execute();
    const codes = await db
      .selectFrom("pairing_codes")
      .select(["id", "made_at", "expires_at"])
      .where("student_id", "=", personId)
      .where("expires_at", ">", exactTime(now))
      .orderBy("id", "desc")
      .limit(pairingCodesMax)
      .execute();
    return {
      student: { personId, name: person.name },
      observers: await nameLinks(db, rows),
      pairingCodes: codes.map((row) => ({
        pairingCodeId: row.id,
        madeAt: row.made_at,
        expiresAt: row.expires_at,
      })),
    };
  },
});
