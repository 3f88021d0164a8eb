/** Deletes someone's visits with their account. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { ProgressTables } from "./tables.ts";

export const progressPerson = personLifeFor<ProgressTables>()({
  tables: {
    today_visits: { key: ["person_id"], theirs: ["person_id"], shown: "Visits to the home page" },
  },
});
