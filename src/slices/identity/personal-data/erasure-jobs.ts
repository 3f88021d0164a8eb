/** The jobs of an erasure: counting and erasing. Both go through all slices in small steps and are safe to repeat. */

import { z } from "zod";
import { type JobRun, lanes } from "#kernel/declare/job.ts";
import { countPerson, type ErasedShare, erasePerson } from "#kernel/person/person-erasure.ts";
import type { Read } from "#kernel/person/person-rows.ts";
import { eraseTraces } from "#kernel/person/person-traces.ts";
import { personErased } from "../events.ts";
import type { KnownAs } from "../stored-values.ts";
import { type IdentityTables, job, type PersonErasuresTable } from "../tables.ts";
import { remainsAfter } from "./erasure-remains.ts";
import { countErasureType, erasePersonType, forgetErased } from "./erasures.ts";
import { gatherKnownAs, personWordsOf, wordsWithin } from "./known-as.ts";

/** Others may still write something about the person, so we repeat until nothing is found. */
const roundsMax = 5;

type Run = JobRun<IdentityTables, { readonly erasureId: string }>;
const inputSchema = z.strictObject({ erasureId: z.string() });

export const countErasureJob = job({
  name: countErasureType.name,
  title: "Count a person's data",
  lane: lanes.bulk,
  inputSchema,
  async run(run) {
    const row = await rowOf(run, "counting");
    if (row?.person_id == null) return {};
    const shares = await countPerson(partsOf(run, await gather(run, row)));
    await run.write(({ tx }) =>
      tx
        .updateTable("person_erasures")
        .set({ shares, state: "ready" })
        .where("id", "=", row.id)
        .where("state", "=", "counting")
        .execute(),
    );
    return {};
  },
});

export const eraseEverywhereJob = job({
  name: erasePersonType.name,
  title: "Delete a person's data",
  lane: lanes.bulk,
  inputSchema,
  attemptsMax: 20,
  async run(run) {
    const row = (await rowOf(run, "erasing")) ?? (await rowOf(run, "failed"));
    if (row?.person_id == null) return {};
    await eraseEverywhere(run, row, row.known_as ?? (await gatherForGood(run, row)));
    return {};
  },
  async fail({ tx, input }) {
    const reason =
      "The erasure couldn't be finished. An admin can find the cause in the log and start the job again.";
    await tx
      .updateTable("person_erasures")
      .set({ state: "failed", reason })
      .where("id", "=", input.erasureId)
      .where("state", "=", "erasing")
      .execute();
  },
  async isAwaited(db, { erasureId }) {
    const row = await db
      .selectFrom("person_erasures")
      .select("state")
      .where("id", "=", erasureId)
      .executeTakeFirst();
    return row !== undefined && row.state !== "done";
  },
});

async function eraseEverywhere(run: Run, row: PersonErasuresTable, knownAs: KnownAs): Promise<void> {
  const { personIds } = knownAs;
  const words = wordsWithin(knownAs);
  const parts = partsOf(run, knownAs);
  for (let round = 1; round <= roundsMax; round++) {
    let found = 0;
    await erasePerson(parts, async (share) => {
      found += share.removed + share.kept + share.files;
      await note(run, row.id, share);
      // Slices are erased from the last to the first. Later rounds only check.
      const total = parts.slices.length;
      const done = total - parts.slices.findIndex(({ name }) => name === share.slice);
      if (round === 1) run.progress(done / total, `${done} of ${total} areas`);
    });
    const traces = await eraseTraces({
      personIds,
      words,
      read: run.read as Read,
      write: (work) => run.write(({ tx }) => work(tx)),
    });
    if (traces > 0) await note(run, row.id, { slice: "system", removed: traces, kept: 0, files: 0 });
    if (found === 0) break;
  }
  await run.services.mailer.forget(words);
  const isAlone = (run.services.cluster?.view().nodes.length ?? 1) <= 1;
  await run.write(async ({ tx, now, emit }) => {
    await tx
      .updateTable("person_erasures")
      .set({
        person_id: null,
        state: "done",
        reason: null,
        ended_at: now,
        remains: remainsAfter(now, run.services),
      })
      .where("id", "=", row.id)
      .execute();
    if (isAlone) await forgetErased(tx, [row.id], now);
    emit(personErased, { erasureId: row.id });
  });
}

/** Adds the result of one area to the report. */
async function note({ write }: Run, erasureId: string, share: ErasedShare): Promise<void> {
  await write(async ({ tx }) => {
    const row = await tx
      .selectFrom("person_erasures")
      .select("shares")
      .where("id", "=", erasureId)
      .executeTakeFirst();
    if (row === undefined) return;
    const { shares } = row;
    const before = shares.find(({ slice }) => slice === share.slice);
    const sum = {
      slice: share.slice,
      removed: share.removed + (before?.removed ?? 0),
      kept: share.kept + (before?.kept ?? 0),
      files: share.files + (before?.files ?? 0),
    };
    const others = shares.filter(({ slice }) => slice !== share.slice);
    await tx
      .updateTable("person_erasures")
      .set({ shares: [...others, sum] })
      .where("id", "=", erasureId)
      .execute();
  });
}

function rowOf({ read, input }: Run, state: "counting" | "erasing" | "failed") {
  return read((db) =>
    db
      .selectFrom("person_erasures")
      .selectAll()
      .where("id", "=", input.erasureId)
      .where("state", "=", state)
      .executeTakeFirst(),
  );
}

/** Everything that identifies the person at the moment. */
async function gather(run: Run, row: PersonErasuresTable): Promise<KnownAs> {
  const { services, read, write, signal } = run;
  const accounts = await read((db) =>
    db
      .selectFrom("people")
      .selectAll()
      .where((each) => each("merged_into", "=", row.person_id).or("id", "=", row.person_id))
      .execute(),
  );
  return gatherKnownAs({ slices: services.slices, steps: { read, write } as never, signal }, row, accounts);
}

async function gatherForGood(run: Run, row: PersonErasuresTable): Promise<KnownAs> {
  const knownAs = await gather(run, row);
  await run.write(({ tx }) =>
    tx.updateTable("person_erasures").set({ known_as: knownAs }).where("id", "=", row.id).execute(),
  );
  return knownAs;
}

function partsOf({ services, read, write, signal }: Run, knownAs: KnownAs) {
  return {
    slices: services.slices,
    steps: { read, write } as never,
    personIds: knownAs.personIds,
    words: personWordsOf(knownAs),
    signal,
  };
}
