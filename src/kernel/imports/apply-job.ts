/**
 * Applies an import in small steps. Each step saves how far it came in the same transaction, so an interrupted job
 * continues where it stopped, on any node.
 */
import { z } from "zod";
import { present } from "#base/assert.ts";
import { jobFor, lanes } from "../declare/job.ts";
import type { Slice } from "../declare/slice.ts";
import type { Step } from "../declare/step.ts";
import { endingOf } from "./ending.ts";
import type { CountColumns, ImporterSpec } from "./spec.ts";
import { type ImportColumns, type ImportLineColumns, importTables } from "./tables.ts";

/** The job that applies an importer's previews. */
export function applyJobOf<Tables, Row extends ImportColumns, Line extends ImportLineColumns>(
  spec: ImporterSpec<Tables, Row, Line, CountColumns<Row, Line>, unknown>,
) {
  const tables = importTables<Tables, Row, Line>(spec);
  const ending = endingOf<Tables, Row, Line>(spec);
  const { applier } = spec;

  /** Applies the next lines. Returns how many are done so far, or null at the end. */
  async function applyNext(
    step: Step<Tables>,
    importId: string,
    slices: readonly Slice[],
  ): Promise<number | null> {
    const { tx, now } = step;
    const row = await tables.find(tx, importId);
    if (row?.state !== "applying") return null;
    const problem = await applier.problem(tx, row, now);
    if (problem !== null) {
      await ending.fail(step, row, problem);
      return null;
    }
    const lines = await ending.pendingLines(tx, row);
    if (lines.length === 0) {
      await tables.update(tx, importId, { state: "done", ended_at: now });
      applier.finish?.(step, row);
      return null;
    }
    const done: Line[] = [];
    for (const changes of await applier.apply(inBatch(step, importId), row, lines, slices)) {
      const line = present(lines[done.length], "each result belongs to a line");
      if (Object.keys(changes).length > 0) await tables.updateLine(tx, line, changes);
      done.push({ ...line, ...changes });
    }
    const { position } = present(done.at(-1), "a step applies at least one line");
    const skipped = row.skipped + done.filter((line) => line.skipped !== null).length;
    const advanced = applier.advance(row, position, done, lines.slice(0, done.length));
    await tables.update(tx, importId, { ...advanced, skipped });
    return position + 1;
  }

  return jobFor<Tables>()({
    name: spec.names.apply,
    title: `Import ${spec.contents}`,
    inputSchema: z.strictObject({ importId: z.string() }),
    lane: lanes.bulk,
    attemptsMax: 20,
    async run({ input: { importId }, read, write, progress, services, signal }) {
      const total = await read((db) => tables.countLines(db, importId));
      for (;;) {
        signal.throwIfAborted();
        const done = await write((step) => applyNext(step, importId, services.slices));
        if (done === null) return {};
        progress(done / total, `${done} of ${total}`);
      }
    },
    fail: (step) => ending.failIfAbandoned(step, step.input.importId),
  });
}

/**
 * Puts the jobs that a step adds into one batch. An import can start thousands, such as invitations, and other emails must not
 * wait behind them.
 */
function inBatch<Tables>(step: Step<Tables>, batchId: string): Step<Tables> {
  return { ...step, enqueue: (type, input, options) => step.enqueue(type, input, { batchId, ...options }) };
}
