/**
 * The job that merges two accounts, slice by slice, in small steps that are safe to repeat. An interrupted job starts
 * over and finds less to do. What still reaches the old account, such as an event on its way, is moved in the second
 * round or an hour later.
 */

import type { Kysely } from "kysely";
import { z } from "zod";
import { hourMs } from "#base/time-units.ts";
import { lanes } from "#kernel/declare/job.ts";
import { type MergeDependencies, type MergedShare, mergePerson } from "#kernel/person/person-merge.ts";
import { personMerged } from "../events.ts";
import { type IdentityTables, job } from "../tables.ts";
import { mergePeopleType, type Share } from "./merges.ts";

const sweepAfterMs = hourMs;
/** The most rounds in one run. The follow-up run an hour later moves whatever is left. */
const roundsMax = 4;

export const mergePeopleJob = job({
  name: mergePeopleType.name,
  title: "Merge two accounts",
  lane: lanes.bulk,
  inputSchema: z.strictObject({ mergeId: z.string(), sweep: z.boolean() }),
  attemptsMax: 20,
  async run({ input: { mergeId, sweep }, read, write, services, signal, progress }) {
    const row = await read((db) => findMerge(db, mergeId));
    if (row === undefined || (row.state === "done") !== sweep) return {};
    const { from_id: from, into_id: into, asked_by: by, chosen } = row;
    const dependencies: MergeDependencies = {
      slices: services.slices,
      steps: { read, write } as unknown as MergeDependencies["steps"],
      merge: { from, into, by, chosen },
      signal,
    };
    const shares = new Map(row.shares.map((share) => [share.slice, share]));
    const total = dependencies.slices.length;
    let done = 0;
    for (let round = 0, rows = 1; rows > 0 && round < roundsMax; round++) {
      rows = 0;
      await mergePerson(dependencies, async (share) => {
        rows += share.moved + share.ended;
        add(shares, share);
        done = Math.min(done + 1, total);
        progress(done / total, `${done} of ${total} areas`);
        await write(({ tx }) =>
          tx
            .updateTable("person_merges")
            .set({ shares: [...shares.values()], slices_done: done, slices_total: total })
            .where("id", "=", mergeId)
            .execute(),
        );
      });
    }
    if (!sweep)
      await write(async ({ tx, now, emit, enqueue }) => {
        const ended = await tx
          .updateTable("person_merges")
          .set({ state: "done", ended_at: now })
          .where("id", "=", mergeId)
          .where("state", "=", "running")
          .returning("id")
          .execute();
        if (ended.length === 0) return;
        // Roles have been added, so people with the account's page open must look again before they change any.
        await tx
          .updateTable("people")
          .set((each) => ({ version: each("version", "+", 1) }))
          .where("id", "=", into)
          .execute();
        emit(personMerged, { personId: from, intoId: into });
        await enqueue(mergePeopleType, { mergeId, sweep: true }, { notBefore: now + sweepAfterMs });
      });
    return {};
  },
  isAwaited: async (db, { mergeId }) => (await findMerge(db, mergeId))?.state === "running",
});

function findMerge(db: Kysely<IdentityTables>, id: string) {
  return db.selectFrom("person_merges").selectAll().where("id", "=", id).executeTakeFirst();
}

function add(shares: Map<string, Share>, { slice, moved, ended }: MergedShare): void {
  if (moved + ended === 0) return;
  const known = shares.get(slice) ?? { slice, moved: 0, ended: 0 };
  shares.set(slice, { slice, moved: known.moved + moved, ended: known.ended + ended });
}
