/** The thread of `code-similarity.ts`. */
import { reportProgress, serveThread } from "#base/workers/thread.ts";
import { comparePrograms } from "./compare.ts";
import { sourcesIn, type UploadedFile } from "./sources.ts";
import { type Program, programOf } from "./tokens.ts";

const functions = {
  start(): void {},
  sourcesIn,
  async readProgram(uploads: readonly UploadedFile[], starterTexts: readonly string[], tokensMax: number) {
    const { sources, isPartial } = await sourcesIn(uploads);
    const { program, isCut } = programOf(sources, new Set(starterTexts), tokensMax);
    return { program, hasCode: sources.length > 0, isPartial: isPartial || isCut };
  },
  compare: (programs: readonly Program[], starter: Program) =>
    comparePrograms(programs, starter, reportProgress),
};
export type SimilarityFunctions = typeof functions;

serveThread(functions);
