/**
 * Every node makes its model files, and those of the tutoring server, match the table. So a node that joins later, was
 * down, or was restored from a backup gets them in the same way as the first.
 */

import { type FileState, ModelFileError, type ModelFiles } from "#engines/model-files/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { NodeSchedule, NodeScheduleRun } from "#kernel/declare/node-schedule.ts";
import { restUntilChange } from "#kernel/declare/slice-schedule.ts";
import type { LanguageModelsTables, ModelFilesTable } from "../tables.ts";
import { allFiles, placeFor } from "./files.ts";
import { problemLengthMax, reportDownload } from "./report-download.ts";

export const syncFiles: NodeSchedule = {
  name: "language-models.syncFiles",
  everyMs: 1_000,
  async run(run) {
    const { restoredCopy, languageModels } = run.services;
    // A copy of the school must not change the files on the real school's tutoring server.
    if (restoredCopy.closedSince() !== null) return false;
    const rows = await run.read((database) => allFiles(tablesOf<LanguageModelsTables>(database)));
    const places = { node: languageModels.nodeFiles, chat: languageModels.host.files };
    let isAllDone = true;
    for (const files of new Set<ModelFiles>([places.node, places.chat])) {
      const wanted = rows.filter(({ kind }) => placeFor<ModelFiles>(kind, places) === files);
      const isDone = await syncMachine(run, files, wanted).catch((error: unknown) => {
        // The tutoring server is down. `language-models.listModels` tells admins.
        if (!(error instanceof ModelFileError)) throw error;
        return false;
      });
      isAllDone &&= isDone;
    }
    return isAllDone && restUntilChange;
  },
};

/** Returns whether the machine has all its files, and no download is left to report. */
async function syncMachine(
  run: NodeScheduleRun,
  files: ModelFiles,
  rows: ModelFilesTable[],
): Promise<boolean> {
  const states = await files.sync(
    rows.map(({ repository, path, revision, sha256, bytes, requested_at }) => ({
      repository,
      fileName: path,
      revision,
      sha256,
      bytes,
      requestedAt: requested_at,
    })),
  );
  if (rows.length === 0) return true;
  const reported = await run.read((database) =>
    tablesOf<LanguageModelsTables>(database).selectFrom("language_model_downloads").selectAll().execute(),
  );
  const isAllDone = reported.length === 0 && rows.every((row, at) => row.is_ready && states[at]?.isReady);
  if (isAllDone) return true;
  const machine = await files.machine();
  for (const [at, row] of rows.entries()) {
    const found = states[at];
    if (found === undefined) continue;
    const state = row.kind === "adapter" && !found.isReady ? await sendAdapter(run, files, row) : found;
    const problem = state.problem?.slice(0, problemLengthMax) ?? null;
    const last = reported.find((each) => each.file_id === row.id && each.machine_id === machine.id);
    const isKnown = state.isReady
      ? row.is_ready && last === undefined
      : last?.bytes_done === state.bytesDone && last.problem === problem;
    if (isKnown) continue;
    await run.services.command(reportDownload, {
      name: row.id,
      sha256: row.sha256,
      machineId: machine.id,
      machine: machine.name,
      isReady: state.isReady,
      bytesDone: state.bytesDone,
      ...(problem !== null && { problem }),
    });
  }
  return false;
}

async function sendAdapter(
  { services }: NodeScheduleRun,
  files: ModelFiles,
  { sha256, bytes }: ModelFilesTable,
): Promise<FileState> {
  async function* chunks() {
    yield* await services.blobs.open(sha256);
  }
  try {
    await files.put({ sha256, bytes }, chunks());
    return { sha256, isReady: true, bytesDone: bytes, problem: null };
  } catch (error) {
    if (!(error instanceof ModelFileError)) throw error;
    return { sha256, isReady: false, bytesDone: 0, problem: error.message };
  }
}
