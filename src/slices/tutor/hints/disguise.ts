/** Runs the check for graded work in disguise alongside the explanation, so that the student waits for one call. */
import type { Answering } from "../explanation/answering.ts";
import type { Clearance } from "../explanation/explain.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import { together } from "../pipeline/trace.ts";
import { disguisedWork, type Recognized, type Searched } from "./recognize.ts";

/** Ends the explanation, which has shown nothing yet. */
class Disguised extends Error {
  readonly found: Recognized;

  constructor(found: Recognized) {
    super("graded work in disguise");
    this.found = found;
  }
}

/** The result of `explain`, or the graded work that the question turns out to be about. */
export async function* unlessDisguised<Result>(
  answering: Answering,
  asked: Searched,
  explain: (clearance: Clearance) => Chunks<Result>,
): Chunks<Result | Recognized> {
  const { promise: passed, resolve } = Promise.withResolvers<void>();
  let hasPassed = false;
  async function* check(): Chunks {
    const found = yield* disguisedWork(answering, asked);
    if (found !== null) throw new Disguised(found);
    hasPassed = true;
    resolve();
  }
  try {
    const [, result] = yield* together(check(), explain({ passed, hasPassed: () => hasPassed }));
    return result;
  } catch (error) {
    if (error instanceof Disguised) return error.found;
    throw error;
  }
}
