import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { idField, PersonDetails } from "../schema.ts";
import { operation } from "../tables.ts";
import { personDetails } from "./person-details.ts";

export const getPerson = operation({
  name: "identity.getPerson",
  summary: "Returns a person, with the sessions, invitation and emails that an admin needs to help them.",
  kind: "read",
  input: z.strictObject({ personId: idField }),
  output: PersonDetails,
  policy: hasRole("admin"),
  async handle({ input, db, now }) {
    return personDetails(db, input.personId, exactTime(now));
  },
});
