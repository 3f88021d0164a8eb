/** Linked accounts belong to the identity slice. Here, people only appear in attempts, for minutes. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { SsoTables } from "./tables.ts";

export const ssoPerson = personLifeFor<SsoTables>()({
  tables: {
    identity_providers: "nobody",
    sign_in_attempts: {
      key: ["id"],
      theirs: ["person_id"],
      named: ["email"],
      shown: { never: "a sign-in that is under way, deleted within an hour" },
      whenMerged: "ended",
    },
  },
});
