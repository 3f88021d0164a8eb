/** Everything that belongs to the rosters slice. */
import { tablesOf } from "#engines/store/port.ts";
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { accountSource, erasedLineReason, resetObjection } from "#slices/identity/api.ts";
import { rosterImporter } from "./imports/importer.ts";
import { rosterOperations } from "./imports/operations.ts";
import { listExternalIds } from "./list-external-ids.ts";
import { migrations } from "./migrations.ts";
import { setExternalId } from "./set-external-id.ts";
import { type RostersTables, rostersTables } from "./tables.ts";

/** Erases a person from a line of an import. The line stays, so that the report adds up, but it's never applied. */
const eraseLine = rowErasureFor<RostersTables>()(async ({ tx, count }, [importId = "", position = "0"]) => {
  const { numUpdatedRows } = await tx
    .updateTable("roster_sync_lines")
    .set({
      person_id: null,
      external_id: "",
      name: "",
      email: "",
      plan: null,
      reason: erasedLineReason,
      outcome: "invalid",
    })
    .where("import_id", "=", importId)
    .where("position", "=", Number(position))
    .executeTakeFirst();
  count({ rows: Number(numUpdatedRows) });
  return false;
});

/** Once a roster has named someone, the school's information system decides who gets an account. */
const rostersGiveAccounts = accountSource(async (database) => {
  const ids = tablesOf<RostersTables>(database).selectFrom("external_ids").select("id");
  return (await ids.where("person_id", "is not", null).limit(1).executeTakeFirst()) !== undefined;
});

/** A roster can put its people into any course, so no instructor may reset their passwords. */
const isInRoster = resetObjection(async (database, { personId }) => {
  const ids = tablesOf<RostersTables>(database).selectFrom("external_ids").select("id");
  return (await ids.where("person_id", "=", personId).limit(1).executeTakeFirst()) !== undefined;
});

export const rostersSlice = {
  name: "rosters",
  grpcService: "RostersService",
  uses: ["identity", "courses"],
  summary: "Keeps people, terms, courses and enrollments in step with the school's information system.",
  operations: [setExternalId, listExternalIds, ...rosterOperations],
  migrations,
  tables: rostersTables,
  jobs: rosterImporter.jobs,
  schedules: [rosterImporter.forget],
  contributes: [rostersGiveAccounts, isInRoster],
  // A copy of a course gets no external id.
  person: personLifeFor<RostersTables>()({
    erase: { roster_sync_lines: eraseLine },
  }),
} as const satisfies Slice;
