/** One run, from the stored files to its results. */

import { hash } from "node:crypto";
import { present } from "#base/assert.ts";
import { packFiles, UnusableFiles } from "#engines/sandbox/pack-files.ts";
import type { Runner } from "#engines/sandbox/port.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import type { Services } from "#kernel/declare/services.ts";
import { loadAttempt, reviewedAssignments } from "#slices/assignments/api.ts";
import { autograderOf, dataFilesOf, fileNamed, isTrial, runOf, trialOf } from "../rows.ts";
import { noResults, type Results, shortened } from "../stored-values.ts";
import type { Db, RunRow } from "../tables.ts";
import { metadataOf } from "./gradescope-metadata.ts";
import { readOutcome } from "./gradescope-results.ts";
import { testProgram } from "./program-results.ts";
import { packAutograder, readFiles, shownLeftOut } from "./submitted-files.ts";
import { unlessTampered } from "./tampering.ts";

/** Everything that a run needs from the store. Null if its attempt or its tests no longer exist. */
export async function loadOrder(db: Db, run: RunRow, now: number) {
  const autograder = await autograderOf(db, run.assignment_id);
  const solution = await fileNamed(db, run.assignment_id, "solution");
  const attempt = isTrial(run)
    ? { files: solution ? [fileOf(solution)] : [], authorIds: [] }
    : await loadAttempt(db, run.submission_id, run.attempt);
  if (
    autograder === undefined ||
    attempt === null ||
    (await reviewedAssignments(db, [run.assignment_id])).size === 0
  )
    return null;
  const trial = await runOf(db, trialOf(run.assignment_id));
  return {
    autograder,
    files: attempt.files,
    chosen: run.main_file,
    dataFiles: (await dataFilesOf(db, run.assignment_id)).map(fileOf),
    archive: await fileNamed(db, run.assignment_id, "autograder"),
    metadata: autograder.program === null ? await metadataOf(db, run, attempt.authorIds, now) : "",
    // A run waits until the trial has built the autograder. Otherwise it would take a place from other assignments for as long as
    // the build takes.
    waitsForBuild:
      autograder.program === null && !isTrial(run) && trial !== undefined && trial.state !== "done",
    isSolution: isTrial(run),
    expected: trial?.state === "done" ? trial.results : null,
    onlyBuilds: isTrial(run) && solution === undefined,
    // A build can take half an hour to fail. It's tried again after a change or a rerun.
    failedBuild: trial?.state === "done" && trial.failure === "build" ? trial.results : null,
  };
}

/** Throws `Unavailable` if the runner fails. */
export async function runTests(
  {
    services,
    runner,
    signal,
  }: { readonly services: Services; readonly runner: Runner; readonly signal: AbortSignal },
  {
    autograder: row,
    archive,
    files: stored,
    chosen,
    dataFiles,
    metadata,
    isSolution,
    expected,
    onlyBuilds,
    failedBuild,
  }: NonNullable<Awaited<ReturnType<typeof loadOrder>>>,
): Promise<Results> {
  const { program, seconds, mebibytes } = row;
  const leftOut = new Set<string>();
  const withLeftOut = (results: Results) => ({ ...results, leftOut: shownLeftOut(leftOut) });
  try {
    const files = await readFiles(services, stored, leftOut);
    if (program !== null) {
      if (onlyBuilds) return noResults;
      const submitted = { files, chosen, dataFiles: await readFiles(services, dataFiles) };
      return withLeftOut(await testProgram({ runner, signal }, { ...row, program }, submitted));
    }
    if (failedBuild !== null) return failedBuild;
    const source = await packAutograder(
      services,
      fileOf(present(archive, "tests are from the form or uploaded")),
    );
    const autograder = { source, digest: hash("sha256", source) };
    if (onlyBuilds)
      return await readOutcome({
        build: await runner.build(autograder, signal),
        execution: null,
        results: null,
      });
    const order = {
      autograder,
      metadata,
      seconds,
      mebibytes,
      files: await packFiles(files),
    };
    const results = await readOutcome(await runner.runAutograder(order, signal));
    return withLeftOut(isSolution ? results : unlessTampered(results, { files, source, expected }));
  } catch (error) {
    if (!(error instanceof UnusableFiles)) throw error;
    return withLeftOut({
      ...noResults,
      failure: "files",
      output: { text: shortened(error.message, 500), isMarkdown: false },
    });
  }
}
