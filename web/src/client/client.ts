/**
 * The typed client for all operations. The session is in a cookie that scripts can't read. Commands carry a key, so
 * sending one again after a lost answer never runs it twice.
 */

import { isFinalRefusal } from "../../../src/shared/final-refusal.ts";
import { reportConnection } from "./connection.ts";
import type {
  CommandInput,
  CommandName,
  CommandOutput,
  GradeChanges,
  ReadInput,
  ReadName,
  ReadOutput,
} from "./contract.ts";
import { language } from "./language.ts";
import { fetchFromNodes, hasMoved } from "./nodes.ts";
import { callPausesMs, pause, spread } from "./patience.ts";

export interface FieldProblem {
  readonly field: string;
  readonly message: string;
}

/** A failed call, with the server's answer. */
export class CallError extends Error {
  override readonly name = "CallError";
  // `declare` emits no code for these fields, which keeps the sign-in page within its size limit.
  declare readonly status: number;
  declare readonly code: string;
  declare readonly problems: readonly FieldProblem[];
  declare readonly requestId: string | null;
  declare readonly retryAfterMs: number | null;
  declare readonly gradeChanges: GradeChanges | undefined;

  constructor(facts: {
    status: number;
    code: string;
    message: string;
    problems?: readonly FieldProblem[];
    requestId?: string | null;
    retryAfterMs?: number | null;
    gradeChanges?: GradeChanges | undefined;
  }) {
    super(facts.message);
    this.status = facts.status;
    this.code = facts.code;
    this.problems = facts.problems ?? [];
    this.requestId = facts.requestId ?? null;
    this.retryAfterMs = facts.retryAfterMs ?? null;
    this.gradeChanges = facts.gradeChanges;
  }

  /** Whether the same call may succeed later: no network, no leader or too much load. */
  get isPassing(): boolean {
    return this.status === 0 || this.status === 502 || this.status === 503 || this.status === 504;
  }
}

/** Whether the school itself has said no. Only then may the next try of a command have a new key. */
export function isRefusal(error: unknown): boolean {
  return error instanceof CallError && isFinalRefusal(error);
}

/** Unlike `isDenied`, this is also true for a proxy's own 404 page. */
export function isNotFound(error: unknown): boolean {
  return error instanceof CallError && error.status === 404;
}

/** Whether the school has said that something doesn't exist, or isn't for this person. */
export function isDenied(error: unknown): boolean {
  // A proxy's own error page has no code.
  return error instanceof CallError && [403, 404].includes(error.status) && error.code !== "unknown";
}

/**
 * The first proves that the request comes from our own page, because other sites can't set it. The second asks for the
 * server's texts in the page's language.
 */
export const sessionHeaders = { "lyceum-session": "cookie", "accept-language": language } as const;

/** Don't wait longer than this, even if a server asks for it. */
const hintMsMax = 10_000;

let position: string | undefined;
/** The header with a position that a live update announced. Positions from ordinary responses travel in a cookie instead. */
let announced: { readonly "lyceum-position"?: string } = {};

/** The latest position that this page has heard of. */
export function latestPosition(): string | undefined {
  return position;
}

/** Makes later reads include the change at this position, whichever node answers. */
export function readFrom(changedAt: string): void {
  notePosition(changedAt);
  announced = { "lyceum-position": position ?? changedAt };
}

function notePosition(heard: string | null): void {
  if (heard === null) return;
  const [[number, history], [known, knownHistory]] = [heard.split("."), (position ?? "").split(".")];
  if (history !== knownHistory || Number(number) > Number(known)) position = heard;
}

export function pathOf(name: string): string {
  const [slice = "", verbNoun = ""] = name.split(".");
  return `/api/v1/${slice}/${verbNoun.replaceAll(/([A-Z])/g, "-$1").toLowerCase()}`;
}

/**
 * Repeats `attempt` until the school answers, while no server can be reached or there is no leader. `signal` stops it.
 */
export async function patiently<Output>(
  attempt: () => Promise<Output>,
  signal?: AbortSignal,
): Promise<Output> {
  for (const pauseMs of callPausesMs) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof CallError) || !error.isPassing) throw error;
      // Waits longer if a server asks for it, but never shorter, because that would use up the attempts.
      const hintMs = Math.min(error.retryAfterMs ?? 0, hintMsMax);
      await pause(spread(Math.max(pauseMs, hintMs)), signal);
    }
  }
  return attempt();
}

/** Runs a read, and tries again while the school can't be reached. `signal` stops it when people leave the page. */
export async function read<Name extends ReadName>(
  name: Name,
  input: ReadInput<Name>,
  signal?: AbortSignal,
): Promise<ReadOutput<Name>> {
  return (await readAnswer(name, input, signal)).output;
}

export interface ReadAnswer<Name extends ReadName> {
  readonly output: ReadOutput<Name>;
  /** What live updates need to tell whether the answer has changed. */
  readonly digest: string | null;
}

/** Like `read`, but also returns the answer's digest. */
export let readAnswer: typeof readOnce = (name, input, signal) =>
  patiently(() => readOnce(name, input, signal), signal);

/** Lets the app answer from the device while it's offline. The sign-in page doesn't load that code. */
export function readWith(reader: typeof readOnce): void {
  readAnswer = reader;
}

/** Asks the school once. */
export async function readOnce<Name extends ReadName>(
  name: Name,
  input: ReadInput<Name>,
  signal?: AbortSignal,
): Promise<ReadAnswer<Name>> {
  const query = new URLSearchParams();
  for (const [field, value] of Object.entries(input))
    for (const each of [value].flat())
      if (each !== undefined)
        query.append(field, typeof each === "object" ? JSON.stringify(each) : String(each));
  const address = query.size === 0 ? pathOf(name) : `${pathOf(name)}?${query}`;
  return (await fetchNext(address, signal)) as ReadAnswer<Name>;
}

export interface Fetched {
  readonly output: unknown;
  readonly digest: string | null;
}

let fetchNext = fetchRead;

/** Uses `fetcher` for the first attempt of the reads that `start` makes. */
export function fetchingWith<Result>(fetcher: typeof fetchRead, start: () => Result): Result {
  fetchNext = fetcher;
  try {
    return start();
  } finally {
    fetchNext = fetchRead;
  }
}

/** Sends one request for the read at this address. */
export async function fetchRead(address: string, signal?: AbortSignal): Promise<Fetched> {
  const response = await responseTo(address, {
    headers: { accept: "application/json", ...sessionHeaders, ...announced },
    signal: signal ?? null,
  });
  return { output: await response.json(), digest: response.headers.get("lyceum-digest") };
}

/** The latest call of each command, if its outcome is unknown. Not earlier ones: "on, off, on" must end as on. */
const unanswered = new Map<string, { readonly request: string; readonly key: string }>();

/**
 * Runs a command. If the school can't be reached, it's sent again with the same key, so it only happens once. So is the same
 * call after an unknown outcome. To repeat it after a reload, pass `key`. `signal` stops waiting, but it may still have run.
 */
export let command = sendCommand;

/** Lets the app ask people before a command takes effect. The sign-in page doesn't load that code. */
export function wrapCommands(wrap: (send: typeof sendCommand) => typeof sendCommand): void {
  command = wrap(sendCommand);
}

async function sendCommand<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  key?: string,
  signal?: AbortSignal,
): Promise<CommandOutput<Name>> {
  const request = JSON.stringify(input);
  const earlier = unanswered.get(name);
  const used = key ?? (earlier?.request === request ? earlier.key : crypto.randomUUID());
  unanswered.delete(name);
  const init = { ...post(input, used, "application/json"), signal: signal ?? null };
  try {
    return (await patiently(() => send(pathOf(name), init), signal)) as CommandOutput<Name>;
  } catch (error) {
    if (key === undefined && !isRefusal(error)) unanswered.set(name, { request, key: used });
    throw error;
  }
}

/** Sends a command once and without a key. For commands that are safe to repeat, from callers that retry themselves. */
export function commandOnce<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  signal: AbortSignal | null = null,
): Promise<CommandOutput<Name>> {
  return send(pathOf(name), { ...post(input, null, "application/json"), signal }) as Promise<
    CommandOutput<Name>
  >;
}

/** The request for an operation with a body. `key` is its idempotency key. */
export function post(input: unknown, key: string | null, accept: string): RequestInit {
  return {
    method: "POST",
    headers: {
      accept,
      "content-type": "application/json",
      ...(key === null ? {} : { "idempotency-key": key }),
      ...sessionHeaders,
    },
    body: JSON.stringify(input),
  };
}

async function send(path: string, init: RequestInit): Promise<unknown> {
  // The connection can also break in the middle of the answer.
  return (await responseTo(path, init)).json().catch(() => Promise.reject(offline()));
}

/** Sends a request once. Throws `CallError` unless it succeeds. */
export async function responseTo(path: string, init: RequestInit): Promise<Response> {
  const response = await fetchFromNodes(path, init).catch((error: unknown) => {
    if (init.signal?.aborted) throw error;
    reportConnection("lost");
    throw offline();
  });
  if (response.status >= 502 && response.status <= 504) reportConnection("busy");
  else reportConnection(hasMoved() ? "moved" : "fine");
  notePosition(response.headers.get("lyceum-position"));
  if (response.ok) return response;
  throw await problemOf(response);
}

/** The error for a request without a complete answer. */
export function offline(): CallError {
  return new CallError({ status: 0, code: "offline", message: "" });
}

/** What the server said about a failed request. */
export async function problemOf(response: Response): Promise<CallError> {
  return problemIn(await response.json().catch(() => null), response);
}

/** The same, for a body that has already been read. */
export function problemIn(body: unknown, response: Pick<Response, "status" | "statusText">): CallError {
  const said = body !== null && typeof body === "object" ? (body as Partial<Record<string, unknown>>) : {};
  const text = (value: unknown) => (typeof value === "string" ? value : null);
  return new CallError({
    status: response.status,
    code: text(said.code) ?? "unknown",
    message: text(said.detail) ?? response.statusText,
    problems: Array.isArray(said.problems) ? (said.problems as FieldProblem[]) : [],
    requestId: text(said.requestId),
    retryAfterMs: typeof said.retryAfterMs === "number" ? said.retryAfterMs : null,
    gradeChanges: said.gradeChanges as GradeChanges | undefined,
  });
}
