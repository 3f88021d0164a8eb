/**
 * Runs a command: collects the input, transfers files, calls the operation, prints the result, and saves the session.
 */

import { randomUUID } from "node:crypto";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { cleanFileName } from "#engines/blobs/file-name.ts";
import { failureTable } from "#kernel/declare/errors.ts";
import type { Archive } from "#kernel/files/archive.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { TextFile } from "#kernel/files/text-file.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import { uploadMissing } from "#shared/final-refusal.ts";
import { type CallResult, callOperation, requestOperation } from "./client.ts";
import { CommandKeys, type Request } from "./command-keys.ts";
import { downloadArchive, downloadFile } from "./downloads.ts";
import { CliFailure, usage } from "./failure.ts";
import type { Flag } from "./flags.ts";
import { checkInput, gatherInput } from "./input.ts";
import { showStream, viewFor } from "./live-view.ts";
import { oneField } from "./one-field.ts";
import { moreHint, nextCursorOf, withAllPages } from "./pages.ts";
import { render } from "./render.ts";
import { type CommonOptions, openRun, type Run, type RunDependencies } from "./run.ts";
import { saveAll } from "./save-files.ts";
import { keepSession, recallDevice, withSecondStep } from "./sessions.ts";
import { spool } from "./standard-input.ts";
import { columnsOf } from "./terminal.ts";
import { forgetUpload, uploadFile } from "./uploads.ts";
import { hasFailed, waitFor, watchOf } from "./waiting.ts";

/** Runs a command. Returns the exit status. */
export async function runOperation(
  dependencies: RunDependencies,
  operation: RegisteredOperation,
  flags: readonly Flag[],
  options: Record<string, unknown> & CommonOptions,
): Promise<number> {
  const { terminal } = dependencies;
  const run = await openRun(dependencies, options, operation.name);
  const input = await gatherInput(dependencies, operation, flags, options);
  recallDevice(dependencies, run, operation, input);
  await checkInput(operation, input, options);
  if (operation.kind === "stream") {
    const idempotencyKey = options.idempotencyKey ?? randomUUID();
    const response = await requestOperation(run.client, run.session, operation, { input, idempotencyKey });
    const position = await showStream(terminal, response, viewFor(terminal, options));
    await keepSession(dependencies, run, operation, { output: null, position, nodes: null });
    return 0;
  }
  if (options.uploadId !== undefined) input.uploadId = options.uploadId;
  const keys = new CommandKeys(run, options.idempotencyKey);
  try {
    return await keys.during(() => callAndShow(dependencies, run, operation, { input, keys, options }));
  } catch (error) {
    if (
      !(error instanceof CliFailure) ||
      error.exitStatus !== failureTable.unavailable.exit ||
      keys.latest === null
    )
      throw error;
    const safety = `Repeating the command here won't do it twice. Elsewhere, add: --idempotency-key ${keys.latest}`;
    throw new CliFailure(error.message, { ...error, remedy: `${error.remedy}\n${safety}` });
  }
}

interface Asked {
  readonly input: JsonObject;
  readonly keys: CommandKeys;
  readonly options: CommonOptions;
}

async function callAndShow(
  dependencies: RunDependencies,
  run: Run,
  operation: RegisteredOperation,
  asked: Asked,
): Promise<number> {
  const { terminal } = dependencies;
  const { input, options } = asked;
  const result = await callWithStandardInput(dependencies, run, operation, asked);
  const answer = await keepSession(
    dependencies,
    run,
    operation,
    await withSecondStep(dependencies, run, operation, result),
  );
  const output = await withWhatFollows(dependencies, run, operation, { input, answer, options });
  // Errors after an upload are about the file.
  const kind = operation.accepts === "blob" ? "invalid_input" : "failed_precondition";
  const status = options.wait === true && hasFailed(output) ? failureTable[kind].exit : 0;
  const show = (value: JsonValue, text: string) => {
    if (options.field !== undefined) terminal.stdout.write(oneField(value, options.field));
    else terminal.stdout.write(options.json === true ? `${JSON.stringify(value, null, 2)}\n` : text);
  };
  if (operation.returns === "blob") {
    const file = output as FileReference & { readonly url: string };
    const at = await downloadFile(run.transfer, {
      file,
      output: options.output ?? cleanFileName(file.fileName),
      force: options.force === true,
    });
    if (at !== "-")
      show(
        { path: at, bytes: file.bytes, sha256: file.sha256, mediaType: file.mediaType },
        `Saved as ${at}\n`,
      );
    return status;
  }
  if (operation.returns === "archive") {
    const { url, fileName, entries } = output as unknown as Archive & { readonly url: string };
    const at = await downloadArchive(run.transfer, {
      file: { url, fileName },
      output: options.output ?? cleanFileName(fileName),
      force: options.force === true,
    });
    if (at !== "-") show({ path: at, entries: entries.length }, `Saved as ${at}\n`);
    return status;
  }
  const cursor = options.json === true || options.field !== undefined ? null : nextCursorOf(output);
  if (operation.returns === "text") {
    show(output, (output as unknown as TextFile).text);
    // On standard error, so that it isn't in the output file.
    if (cursor !== null) terminal.stderr.write(moreHint(cursor));
    return status;
  }
  const paths =
    operation.returns === "blobs" && options.output !== undefined
      ? await saveAll(run.transfer, output, options.output, options.force === true)
      : [];
  show(output, output === null || isEmpty(output) ? "Done.\n" : render(output, columnsOf(terminal)));
  if (cursor !== null) terminal.stdout.write(`\n${moreHint(cursor)}`);
  if (options.json !== true) for (const path of paths) terminal.stdout.write(`Saved as ${path}\n`);
  return status;
}

/** Calls an operation, with its file if it has one, under the key that makes it safe to repeat. */
export function callOnce(run: Run, keys: CommandKeys, request: Request): Promise<CallResult> {
  const { operation, input, file } = request;
  return keys.use(request, (idempotencyKey) =>
    file === undefined
      ? callOperation(run.client, run.session, operation, { input, idempotencyKey })
      : callWithFile(run, operation, file, { input, idempotencyKey }),
  );
}

/** Like `callOnce`, but also accepts `-` as the file, which means standard input. */
async function callWithStandardInput(
  { terminal }: RunDependencies,
  run: Run,
  operation: RegisteredOperation,
  { input, keys, options }: Asked,
): Promise<CallResult> {
  const { file, fileName } = options;
  if (file !== "-") return callOnce(run, keys, { operation, input, file });
  if (options.input === "-")
    throw usage("Standard input can be either the file or the --input document, not both.");
  const spooled = await spool(terminal.stdin, fileName);
  try {
    return await callOnce(run, keys, { operation, input, file: spooled.path });
  } finally {
    await spooled.remove();
  }
}

/** Gets the other pages, or waits for the work to finish, if asked to. */
async function withWhatFollows(
  dependencies: RunDependencies,
  { client, session }: Run,
  operation: RegisteredOperation,
  given: { readonly input: JsonObject; readonly answer: JsonValue; readonly options: CommonOptions },
): Promise<JsonValue> {
  const { input, answer, options } = given;
  const ask = async (read: RegisteredOperation, asked: JsonObject) =>
    (await callOperation(client, session, read, { input: asked, idempotencyKey: "" })).output;
  if (options.all === true) return withAllPages(answer, (cursor) => ask(operation, { ...input, cursor }));
  const watch = options.wait === true ? watchOf(dependencies.registry, operation) : null;
  if (watch === null) return answer;
  return waitFor(answer, (output) => ask(watch.read, watch.inputOf(output)), dependencies.terminal.wait);
}

/**
 * Sends the file, then the command. An upload is on one node. If that node goes down before the command is done, both
 * are sent to another one. The key stays the same, so the command is still only done once.
 */
async function callWithFile(
  { client, session, transfer }: Run,
  operation: RegisteredOperation,
  file: string,
  call: { readonly input: JsonObject; readonly idempotencyKey: string },
): Promise<CallResult> {
  const { servers } = session;
  for (let left = servers.all.length; ; left--) {
    const uploadId = await uploadFile(transfer, file);
    try {
      const result = await callOperation(client, session, operation, {
        ...call,
        input: { ...call.input, uploadId },
      });
      await forgetUpload(transfer, uploadId);
      return result;
    } catch (error) {
      if (!(error instanceof CliFailure) || error.code !== uploadMissing || left <= 1) throw error;
    }
  }
}

function isEmpty(output: JsonValue): boolean {
  return typeof output === "object" && output !== null && Object.keys(output).length === 0;
}
