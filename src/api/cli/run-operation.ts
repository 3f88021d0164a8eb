/**
 * Runs a command: collects the input, transfers files, calls the operation, prints the result, and saves the session.
 */

import { randomUUID } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import { join, parse, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { cleanFileName } from "#engines/blobs/file-name.ts";
import { failureTable, Refusal } from "#kernel/declare/errors.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import type { Archive } from "#kernel/files/archive.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import type { TextFile } from "#kernel/files/text-file.ts";
import { latestPosition } from "#kernel/run/position.ts";
import type { RegisteredOperation, Registry } from "#kernel/run/registry.ts";
import { readInstants } from "#kernel/run/typed-instants.ts";
import { trustAuthority } from "./certificates.ts";
import {
  type CallResult,
  type ClientParts,
  callOperation,
  requestOperation,
  type Session,
} from "./client.ts";
import { CliFailure, failureOf, fileExit, usage } from "./failure.ts";
import { type Flag, readJson, readValue } from "./flags.ts";
import { showStream, viewFor } from "./live-view.ts";
import { oneField } from "./one-field.ts";
import { moreHint, nextCursorOf, withAllPages } from "./pages.ts";
import { configFolder, defaultServer, openProfiles, type Profile, type Profiles } from "./profiles.ts";
import { render } from "./render.ts";
import { createServers, sisters } from "./servers.ts";
import { spool } from "./standard-input.ts";
import { askSecrets, columnsOf, readAll, type Terminal } from "./terminal.ts";
import { downloadArchive, downloadFile, forgetUpload, type TransferParts, uploadFile } from "./transfers.ts";
import { hasFailed, waitFor, watchOf } from "./waiting.ts";

export interface RunParts {
  readonly registry: Registry;
  readonly terminal: Terminal;
  readonly fetch: typeof fetch;
  /** The name of the command line in requests. */
  readonly agent: string;
  readonly sessions: {
    /** Operations that return the session's `token`. */
    readonly opens: readonly string[];
    /** Operations for people without a session. An old session, which may have ended, isn't sent with them. */
    readonly anonymous: readonly string[];
    /** Operations that end the session. */
    readonly ends: readonly string[];
    /** The operation that completes sign-in after a challenge. */
    readonly completes?: { readonly operation: string; readonly challenge: string; readonly code: string };
  };
  /** The read that returns the addresses of the school's nodes, or null, and how to use its result. */
  readonly nodes: {
    readonly operation: RegisteredOperation | null;
    readonly addressesIn: (output: JsonValue) => readonly string[];
  };
}

export interface CommonOptions {
  readonly input?: string;
  readonly json?: true;
  readonly quiet?: true;
  readonly profile?: string;
  readonly server?: string;
  readonly idempotencyKey?: string;
  readonly file?: string;
  readonly fileName?: string;
  readonly ca?: string;
  readonly uploadId?: string;
  readonly output?: string;
  readonly force?: true;
  readonly field?: string;
  readonly all?: true;
  readonly wait?: true;
}

export interface Run {
  readonly profiles: Profiles;
  readonly profileName: string;
  /** The address that the user entered, which identifies the profile. */
  readonly server: string;
  /** The path of the certificate authority for this server, or null. */
  readonly ca: string | null;
  readonly session: Session;
  readonly client: ClientParts;
  readonly transfer: TransferParts;
}

/** Runs a command. Returns the exit status. */
export async function runOperation(
  parts: RunParts,
  operation: RegisteredOperation,
  flags: readonly Flag[],
  options: Record<string, unknown> & CommonOptions,
): Promise<number> {
  const { terminal } = parts;
  const run = await openRun(parts, options, operation.name);
  const input = await gatherInput(parts, operation, flags, options);
  recallDevice(parts, run, operation, input);
  const idempotencyKey = options.idempotencyKey ?? randomUUID();
  await checkInput(operation, input, options);
  if (operation.kind === "stream") {
    const response = await requestOperation(run.client, run.session, operation, { input, idempotencyKey });
    const position = await showStream(terminal, response, viewFor(terminal, options));
    await keepSession(parts, run, operation, { output: null, position, nodes: null });
    return 0;
  }
  if (options.uploadId !== undefined) input.uploadId = options.uploadId;
  const result = await callOnce(parts, run, operation, { input, idempotencyKey, options });
  const answer = await keepSession(
    parts,
    run,
    operation,
    await withSecondStep(parts, run, operation, result),
  );
  const output = await withWhatFollows(parts, run, operation, { input, answer, options });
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

/** The call, with its file. */
async function callOnce(
  { terminal }: RunParts,
  run: Run,
  operation: RegisteredOperation,
  asked: { readonly input: JsonObject; readonly idempotencyKey: string; readonly options: CommonOptions },
): Promise<CallResult> {
  const { options, ...call } = asked;
  const { file, fileName, input } = options;
  if (file === undefined) return callOperation(run.client, run.session, operation, call);
  if (file !== "-") return callWithFile(run, operation, file, call);
  if (input === "-") throw usage("Standard input can be either the file or the --input document, not both.");
  const spooled = await spool(terminal.stdin, fileName);
  try {
    return await callWithFile(run, operation, spooled.path, call);
  } finally {
    await spooled.remove();
  }
}

/** Gets the other pages, or waits for the work to finish, if asked to. */
async function withWhatFollows(
  parts: RunParts,
  { client, session }: Run,
  operation: RegisteredOperation,
  given: { readonly input: JsonObject; readonly answer: JsonValue; readonly options: CommonOptions },
): Promise<JsonValue> {
  const { input, answer, options } = given;
  const ask = async (read: RegisteredOperation, asked: JsonObject) =>
    (await callOperation(client, session, read, { input: asked, idempotencyKey: "" })).output;
  if (options.all === true) return withAllPages(answer, (cursor) => ask(operation, { ...input, cursor }));
  const watch = options.wait === true ? watchOf(parts.registry, operation) : null;
  if (watch === null) return answer;
  return waitFor(answer, (output) => ask(watch.read, watch.inputOf(output)), parts.terminal.wait);
}

/** Tells the server that this device has signed in before. */
function recallDevice(
  { sessions }: RunParts,
  { profiles, profileName, server }: Run,
  operation: RegisteredOperation,
  input: JsonObject,
): void {
  const kept = profiles.get(profileName);
  if (kept?.deviceToken === undefined || kept.server !== server) return;
  const takes = sessions.opens.includes(operation.name) && "deviceToken" in operation.input.shape;
  if (takes && input.deviceToken === undefined) input.deviceToken = kept.deviceToken;
}

/**
 * Sends the file, then the command. An upload is on one node. If that node goes down before the command is done, both
 * are sent to another one. The key stays the same, so the command is still only done once.
 */
export async function callWithFile(
  { client, session, transfer }: Run,
  operation: RegisteredOperation,
  file: string,
  call: { readonly input: JsonObject; readonly idempotencyKey: string },
): Promise<CallResult> {
  const { servers } = session;
  for (let left = servers.all.length; ; left--) {
    const uploadId = await uploadFile(transfer, file);
    const takenBy = servers.current;
    try {
      const result = await callOperation(client, session, operation, {
        ...call,
        input: { ...call.input, uploadId },
      });
      await forgetUpload(transfer, uploadId);
      return result;
    } catch (error) {
      const isElsewhere =
        error instanceof CliFailure &&
        servers.current !== takenBy &&
        error.problems.some(({ field }) => field === "uploadId");
      if (!isElsewhere || left <= 1) throw error;
    }
  }
}

/** Lists the profiles, or chooses one. */
export async function useProfile(
  parts: RunParts,
  name: string | undefined,
  server: string | undefined,
): Promise<void> {
  const { terminal } = parts;
  const profiles = await openProfiles(configFolder(terminal.environment));
  const { LYCEUM_PROFILE: inShell } = terminal.environment;
  if (name === undefined) {
    const names = profiles.names();
    const lines = names.map(
      (each) =>
        `${each === (inShell ?? profiles.current) ? "*" : " "} ${each}  ${profiles.get(each)?.server}\n`,
    );
    terminal.stdout.write(
      names.length === 0
        ? "No profiles yet. Create one with: lyceum sign-in --server <address>\n"
        : lines.join(""),
    );
    return;
  }
  const known = profiles.get(name);
  if (known === null && server === undefined)
    throw usage(
      `There is no profile named "${name}".`,
      `Create it with: lyceum use ${name} --server <address>`,
    );
  const moved = server === undefined || known?.server === address(server) ? known : null;
  await profiles.keep(
    name,
    moved ?? { server: address(server ?? defaultServer), token: null, position: null },
    true,
  );
  terminal.stdout.write(
    inShell === undefined || inShell === name
      ? `Now using ${profiles.get(name)?.server}.\n`
      : `Saved, but LYCEUM_PROFILE=${inShell} takes priority in this shell. Unset it to use ${name}.\n`,
  );
}

/**
 * The profile and server from `options`, ready to use. New profiles are only created by signing in or with a server.
 * Otherwise, an unknown name is a mistake. Operations for people without a session don't send an old one.
 */
export async function openRun(parts: RunParts, options: CommonOptions, operation = ""): Promise<Run> {
  const makesProfile = parts.sessions.opens.includes(operation);
  const isAnonymous = parts.sessions.anonymous.includes(operation);
  const { environment, wait, timeLimit, now } = parts.terminal;
  const folder = configFolder(environment);
  const profiles = await openProfiles(folder);
  const profileName = options.profile ?? environment.LYCEUM_PROFILE ?? profiles.current;
  const kept = profiles.get(profileName);
  const named = options.server ?? environment.LYCEUM_URL;
  if (kept === null && named === undefined && profileName !== profiles.current && !makesProfile)
    throw usage(
      `There is no profile named "${profileName}".`,
      `Create it with: lyceum sign-in --profile ${profileName} --server <address>. List your profiles with: lyceum use`,
    );
  const server = address(named ?? kept?.server ?? defaultServer);
  // A token is only sent to the server that it's from.
  const own: Profile | null = kept !== null && kept.server === server ? kept : null;
  const ca = options.ca ?? environment.LYCEUM_CA ?? own?.ca ?? null;
  if (ca !== null) await trustAuthority(ca);
  const session: Session = {
    servers: createServers(server, own?.others ?? []),
    token: isAnonymous ? null : (environment.LYCEUM_TOKEN ?? own?.token ?? null),
    position: isAnonymous ? null : (own?.position ?? null),
  };
  const client: ClientParts = { fetch: parts.fetch, wait, timeLimit, now, agent: parts.agent };
  const transfer = {
    ...client,
    terminal: parts.terminal,
    session,
    folder,
    quiet: options.quiet === true || options.json === true,
  };
  return { profiles, profileName, server, ca: ca === null ? null : resolve(ca), session, client, transfer };
}

function address(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !/^https?:$/.test(url.protocol))
    throw usage(
      `"${text}" is not the address of a server.`,
      "Use an address such as https://school.example or http://127.0.0.1:8080.",
    );
  return url.origin;
}

/** The input: first the JSON document, then the options, then the passwords. */
async function gatherInput(
  parts: RunParts,
  operation: RegisteredOperation,
  flags: readonly Flag[],
  options: Record<string, unknown> & CommonOptions,
): Promise<JsonObject> {
  const { terminal } = parts;
  const input = options.input === undefined ? {} : await readInput(terminal, options.input);
  for (const flag of flags) {
    const given = options[optionName(flag.name)];
    if (options[optionName(`clear-${flag.name}`)] === true) {
      if (given !== undefined) throw usage(`Use either --${flag.name} or --clear-${flag.name}, not both.`);
      input[flag.field] = flag.list ? [] : null;
    }
    if (given === undefined || flag.kind === "secret") continue;
    if (typeof given === "boolean") input[flag.field] = given;
    else if (Array.isArray(given)) input[flag.field] = given.map((each) => readValue(flag, String(each)));
    else input[flag.field] = readValue(flag, String(given));
  }
  const secrets = flags.filter(
    ({ kind, field, required }) => kind === "secret" && required && input[field] === undefined,
  );
  if (secrets.length > 0 && options.input === "-")
    throw usage("Standard input is the --input document, so add the passwords to it.");
  const answers = await askSecrets(
    terminal,
    secrets.map(({ name }) => `${name.charAt(0).toUpperCase()}${name.slice(1).replaceAll("-", " ")}`),
  );
  for (const [index, { field }] of secrets.entries()) input[field] = answers[index] ?? "";
  if (operation.accepts === "blob" && (options.file === undefined) === (options.uploadId === undefined))
    throw usage("Choose the file to send with --file <path>, or a finished upload with --upload-id <id>.");
  return input;
}

/** The name that commander uses for `--course-id`. */
function optionName(flagName: string): string {
  return flagName.replaceAll(/-([a-z0-9])/g, (_match, letter: string) => letter.toUpperCase());
}

async function readInput(terminal: Terminal, path: string): Promise<JsonObject> {
  const text =
    path === "-"
      ? await readAll(terminal.stdin)
      : await readFile(path, "utf8").catch((error: Error) => {
          throw new CliFailure(`Can't read ${path}: ${error.message}.`, {
            exitStatus: fileExit,
            code: "file_unreadable",
          });
        });
  const value = readJson(text);
  if (value === undefined || value === null || typeof value !== "object" || Array.isArray(value))
    throw usage(`${path === "-" ? "Standard input" : path} doesn't contain a JSON object.`);
  return value;
}

/** Checks the input before any file is sent. */
async function checkInput(
  operation: RegisteredOperation,
  given: JsonObject,
  options: CommonOptions,
): Promise<void> {
  try {
    // Any time zone is fine here. The server converts the times again, with the course's.
    const input = (await readInstants(operation.input, given, async () => "UTC")) as JsonObject;
    parseInput(
      operation.input,
      operation.accepts === "blob" ? { ...input, uploadId: options.uploadId ?? "pending" } : input,
    );
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const { kind, code, message, problems } = error;
    throw failureOf(kind, { code, message, problems });
  }
}

/** Asks for the code if sign-in has a second step. */
async function withSecondStep(
  parts: RunParts,
  { client, session }: Run,
  operation: RegisteredOperation,
  result: CallResult,
): Promise<CallResult> {
  const { completes, opens } = parts.sessions;
  const { output } = result;
  const completing = completes === undefined ? undefined : parts.registry.byName(completes.operation);
  if (completes === undefined || completing === undefined || !opens.includes(operation.name)) return result;
  if (output === null || typeof output !== "object" || Array.isArray(output)) return result;
  const challenge = output[completes.challenge];
  if (typeof challenge !== "string") return result;
  const [code = ""] = await askSecrets(parts.terminal, [
    "Code from your authenticator app, or a recovery code",
  ]);
  return callOperation(client, session, completing, {
    input: { [completes.challenge]: challenge, [completes.code]: code },
    idempotencyKey: randomUUID(),
  });
}

/** Saves the new token and position. Returns the output without the token. */
export async function keepSession(
  parts: RunParts,
  run: Run,
  operation: RegisteredOperation,
  result: CallResult,
): Promise<JsonValue> {
  const { profiles, profileName, server, ca } = run;
  const kept = profiles.get(profileName);
  const ours = kept !== null && kept.server === server ? kept : null;
  const position = latestPosition(result.position, ours?.position ?? null);
  const opens = parts.sessions.opens.includes(operation.name);
  const ends = parts.sessions.ends.includes(operation.name);
  const { output } = result;
  if (
    opens &&
    typeof output === "object" &&
    output !== null &&
    !Array.isArray(output) &&
    typeof output.token === "string" &&
    output.token !== ""
  ) {
    const { token, deviceToken: given, ...rest } = output;
    const deviceToken = typeof given === "string" && given !== "" ? given : ours?.deviceToken;
    const others = await otherNodes(parts, run);
    await profiles.keep(
      profileName,
      {
        ...{ server, others, token: String(token), position: result.position },
        ...(deviceToken === undefined ? {} : { deviceToken }),
        ...(ca === null ? {} : { ca }),
      },
      true,
    );
    return rest;
  }
  if (ours === null) return output;
  // Nodes can change, so each response updates the list for the next command.
  const others = result.nodes === null ? ours.others : sisters(server, result.nodes);
  if (ends || position !== ours.position || !isDeepStrictEqual(others, ours.others))
    await profiles.keep(
      profileName,
      { ...ours, ...(others === undefined ? {} : { others }), token: ends ? null : ours.token, position },
      false,
    );
  return output;
}

/** The addresses of the school's other nodes, for when this one is down. */
async function otherNodes(parts: RunParts, { client, server, session }: Run): Promise<readonly string[]> {
  const { operation, addressesIn } = parts.nodes;
  const known = session.servers.all.filter((each) => each !== server);
  if (operation === null) return known;
  try {
    const { output } = await callOperation(client, session, operation, { input: {}, idempotencyKey: "" });
    return sisters(server, addressesIn(output));
  } catch (error) {
    // The command was successful, so this can wait.
    if (error instanceof CliFailure) return known;
    throw error;
  }
}

/** Saves all files of a result in `folder`, with a folder for each key of the result's map. */
async function saveAll(
  transfer: TransferParts,
  output: JsonValue,
  folder: string,
  force: boolean,
): Promise<string[]> {
  const facts = await stat(folder).catch(() => null);
  if (facts !== null && !facts.isDirectory())
    throw usage(`${folder} is a file. Choose a folder with --output.`);
  const paths = new Map<string, string>();
  for (const { keys, file } of filesIn(output, [])) {
    const place = join(folder, ...keys.map(cleanFileName), cleanFileName(file.fileName));
    // The first file of a submission is listed twice: as the file, and among all files.
    const free = [place, ...numbered(place)].find((each) => (paths.get(each) ?? file.sha256) === file.sha256);
    if (free === undefined || paths.has(free)) continue;
    paths.set(free, file.sha256);
    await downloadFile(transfer, { file, output: free, force });
  }
  return [...paths.keys()];
}

/** Names for files with the same name: `essay (2).pdf`. */
function numbered(place: string): readonly string[] {
  const { dir, name, ext } = parse(place);
  return Array.from({ length: sameNameMax }, (_, at) => join(dir, `${name} (${at + 2})${ext}`));
}

const sameNameMax = 1_000;

type LinkedFile = FileReference & { readonly url: string };

function filesIn(
  value: JsonValue,
  keys: readonly string[],
): { readonly keys: readonly string[]; readonly file: LinkedFile }[] {
  if (value === null || typeof value !== "object") return [];
  if (Array.isArray(value)) return value.flatMap((each) => filesIn(each, keys));
  const { url, sha256, fileName, bytes } = value;
  if (
    typeof url === "string" &&
    typeof sha256 === "string" &&
    typeof fileName === "string" &&
    typeof bytes === "number"
  )
    return [{ keys, file: value as unknown as LinkedFile }];
  // Ids distinguish files, field names don't.
  return Object.entries(value).flatMap(([name, each]) =>
    filesIn(each, /^[a-z][A-Za-z]*$/.test(name) ? keys : [...keys, name]),
  );
}

function isEmpty(output: JsonValue): boolean {
  return typeof output === "object" && output !== null && Object.keys(output).length === 0;
}
