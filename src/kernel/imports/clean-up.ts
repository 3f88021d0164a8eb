/** Cleans up after an importer, in small steps. */
import type { Kysely } from "kysely";
import { scheduleFor } from "../declare/slice-schedule.ts";
import type { Step } from "../declare/step.ts";
import { endingOf } from "./ending.ts";
import type { CountColumns, ImporterSpec } from "./spec.ts";
import { type ImportColumns, type ImportLineColumns, importTables } from "./tables.ts";

/** The schedule that ends imports without a job, and deletes old imports and the lines of discarded previews. */
export function cleanUpOf<Tables, Row extends ImportColumns, Line extends ImportLineColumns>(
  spec: ImporterSpec<Tables, Row, Line, CountColumns<Row, Line>, unknown>,
) {
  type Db = Kysely<Tables>;
  const tables = importTables<Tables, Row, Line>(spec);
  const ending = endingOf<Tables, Row, Line>(spec);

  /** Finds the next thing to do, and returns the step that does it. */
  async function nextChore(db: Db, now: number): Promise<((step: Step<Tables>) => Promise<unknown>) | null> {
    const discarded = await tables.findDiscarded(db);
    if (discarded !== undefined) return ({ tx }) => tables.dropLines(tx, discarded.id);
    const [old] = await tables
      .select(db, null)
      .where("made_at", "<", now - spec.retentionMs)
      .where("state", "!=", "applying")
      .orderBy("made_at")
      .limit(1)
      .execute();
    return old === undefined ? null : (step) => dropOld(step, old.id);
  }

  async function dropOld(step: Step<Tables>, importId: string): Promise<void> {
    const row = await tables.find(step.tx, importId);
    if (row === undefined || row.state === "applying") return;
    // No one may apply a preview that has lost some of its lines.
    if (row.state === "ready") await ending.cancel(step, row);
    await tables.dropNext(step, row);
  }

  return scheduleFor<Tables>()({
    name: spec.names.forget,
    everyMs: 60_000,
    async run({ now, read, write }) {
      const chore = await read((db) => nextChore(db, now));
      if (chore !== null) await write(chore);
      return chore !== null;
    },
  });
}
