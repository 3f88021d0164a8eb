/**
 * A complete kernel for tests: a real store, real files in a temporary folder, and a clock and randomness that the test
 * controls. Tokens are simplified, unless a test uses identity's own: a token is the actor as JSON.
 */

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { CompiledQuery } from "kysely";
import { assert } from "#base/assert.ts";
import { ManualClock } from "#base/clock.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { type Random, seededRandom } from "#base/random.ts";
import { isThorough } from "#base/thorough.ts";
import { openLocalBlobStore } from "#engines/blobs/local/open.ts";
import type { Bus } from "#engines/bus/port.ts";
import { createDocumentReader } from "#engines/documents/document-reader.ts";
import { readerForTests } from "#engines/documents/testing.ts";
import { masterKeysFrom } from "#engines/encryption/keys.ts";
import { openTestModels } from "#engines/language-models/testing/test-models.ts";
import { createRecordingMailer, type RecordingMailer } from "#engines/mail/testing/recording-mailer.ts";
import { createOutbound } from "#engines/outbound/outbound.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { requireCitusRules } from "#engines/store/testing/citus-rules.ts";
import { openMigratedStore } from "#engines/store/testing/migrated-store.ts";
import { openTextIndex } from "#engines/text-index/open.ts";
import type { Authenticator } from "./access/authenticator.ts";
import { createKeyring } from "./access/keyring.ts";
import { createAttemptLimiter } from "./access/limiter.ts";
import { createTokenSealer } from "./access/tokens.ts";
import type { Actor } from "./declare/actor.ts";
import { type Failure, Refusal, toFailure } from "./declare/errors.ts";
import type { LoggedEvent } from "./declare/event.ts";
import type { Origin } from "./declare/operation.ts";
import type { TokenSealer } from "./declare/services.ts";
import type { Slice } from "./declare/slice.ts";
import { blobEncryptionOf } from "./encryption/current-key.ts";
import { readEvents } from "./events/event-log.ts";
import { type Kernel, type KernelDependencies, openKernel } from "./kernel.ts";
import type { CallAnswer, CallRequest } from "./run/call.ts";
import { distributionOf, migrationsOf } from "./tables.ts";

/** The result of a call, as a value to compare. */
export type Result =
  { readonly output: JsonValue; readonly replayed: boolean } | { readonly failure: Failure };

export interface TestKernel {
  readonly kernel: Kernel;
  readonly clock: ManualClock;
  readonly folder: string;
  readonly tokens: TokenSealer;
  readonly mailer: RecordingMailer;
  /** Calls with `token`. Returns refusals as values and throws bugs. */
  call(token: string | null, operation: string, input: JsonObject, options?: CallOptions): Promise<Result>;
  /** Calls and returns the output. Throws if the call was refused. */
  must<Output = JsonValue>(
    token: string | null,
    operation: string,
    input: JsonObject,
    options?: CallOptions,
  ): Promise<Output>;
  /** Adds a file as `owner`'s finished upload. Returns the upload's id. */
  upload(owner: string, fileName: string, bytes: Uint8Array): Promise<string>;
  /** The events after `position`, with `type` and `data`. */
  events(position?: number): Promise<LoggedEvent[]>;
  close(): Promise<void>;
}

export interface CallOptions {
  /** Default: internal, which skips the queue and the fair share. */
  readonly transport?: "http";
  /** For a command that has waited since then. */
  readonly receivedAt?: number;
  readonly key?: string;
  readonly atLeast?: number;
  readonly address?: string;
  readonly examBrowser?: Origin["examBrowser"];
}

export interface TestKernelOptions {
  readonly slices: readonly Slice[];
  /** A store to use, which the caller closes. Default: a new SQLite store. */
  readonly store?: Store;
  readonly clock?: ManualClock;
  /** Default: the same bytes in every run. */
  readonly random?: Random;
  /** For kernels on the same store, which must open each other's tokens. Default: from `random`. */
  readonly masterKey?: Uint8Array;
  /** The master keys that rotations have added. A test can add more at any time. */
  readonly laterKeys?: readonly Uint8Array[];
  /** As on a real node. Without it, tests can change a stored file through `localPath`. Texts are always encrypted. */
  readonly encryptsFiles?: boolean;
  /** The way to other kernels on the same store. */
  readonly bus?: Bus;
  /** An embedding model, which the caller closes. Default: none. */
  readonly embedder?: KernelDependencies["embedder"];
  /** Default: one that can call 127.0.0.1, and resolves no names. */
  readonly outbound?: KernelDependencies["outbound"];
  readonly kafka?: KernelDependencies["kafka"];
  readonly upkeep?: KernelDependencies["upkeep"];
  readonly runner?: KernelDependencies["runner"];
  readonly mlflow?: KernelDependencies["mlflow"];
  readonly convertSlides?: KernelDependencies["documents"]["convertSlides"];
  readonly mediaServer?: KernelDependencies["mediaServer"];
  /** Where models are downloaded from. Default: nowhere. */
  readonly modelHub?: string;
  /** Default: `http://school.test`. */
  readonly publicUrl?: string;
  /** Creates identity's authenticator. Default: the simple one. */
  readonly authenticator?: (tokens: TokenSealer) => Authenticator;
}

export async function openTestKernel(options: TestKernelOptions): Promise<TestKernel> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-kernel-"));
  const clock = options.clock ?? new ManualClock();
  const random = options.random ?? seededRandom(1);
  const log = () => {};
  if (isThorough) requireCitusRules(distributionOf(options.slices));
  const store = withinBudget(
    options.store ?? (await openMigratedStore(join(folder, "store"), clock, migrationsOf(options.slices))),
  );
  const documents = readerForTests(createDocumentReader({ convertSlides: options.convertSlides ?? null }));
  const mailer = createRecordingMailer();
  const textIndex = openTextIndex({ folder: join(folder, "text-index") });
  const masterKey = options.masterKey ?? random.bytes(32);
  const masterKeys = masterKeysFrom(() => [masterKey, ...(options.laterKeys ?? [])]);
  const encryption = { ...blobEncryptionOf(store, masterKeys), cacheFolder: join(folder, "file-cache") };
  const blobs = await openLocalBlobStore({
    folder: join(folder, "blobs"),
    clock,
    random,
    report: log,
    ...(options.encryptsFiles && { encryption }),
  });
  const keyring = createKeyring({ store, masterKey, clock, random });
  const tokens = createTokenSealer({ keyring, random });
  const languageModels = openTestModels(clock, join(folder, "models"), options.modelHub);
  const outbound =
    options.outbound ?? createOutbound({ networks: ["127.0.0.1"], addressesOf: async () => [] });
  const dependencies: KernelDependencies = {
    languageModels,
    store,
    blobs,
    documents,
    mailer,
    textIndex,
    embedder: options.embedder,
    outbound,
    websiteOutbound: outbound,
    kafka: options.kafka,
    mlflow: options.mlflow,
    runner: options.runner,
    mediaServer: options.mediaServer,
    slices: options.slices,
    authenticator: options.authenticator?.(tokens) ?? actorAuthenticator,
    tokens,
    textKeys: masterKeys.texts,
    limiter: createAttemptLimiter(),
    clock,
    random,
    publicUrl: () => options.publicUrl ?? "http://school.test",
    log,
    heavyReader: null,
    ...(options.upkeep && { upkeep: options.upkeep }),
    ...(options.bus && { bus: options.bus }),
  };
  const kernel = await openKernel(dependencies);
  let requests = 0;

  const attempt = (token: string | null, operation: string, input: JsonObject, how: CallOptions = {}) =>
    wholeAnswer(kernel, {
      operation,
      input,
      token,
      idempotencyKey: how.key ?? null,
      atLeast: how.atLeast ?? null,
      ...(how.receivedAt !== undefined && { receivedAt: how.receivedAt }),
      requestId: `test-${++requests}`,
      origin: {
        transport: how.transport ?? "internal",
        address: how.address ?? "192.0.2.1",
        agent: "test",
        examBrowser: how.examBrowser,
      },
    });

  return {
    kernel,
    clock,
    folder,
    tokens,
    mailer,
    async call(token, operation, input, how) {
      try {
        const { output, replayed } = await attempt(token, operation, input, how);
        return { output, replayed };
      } catch (error) {
        const failure = toFailure(error);
        if (failure.kind === "bug") throw error;
        return { failure };
      }
    },
    async must<Output>(token: string | null, operation: string, input: JsonObject, how?: CallOptions) {
      return (await attempt(token, operation, input, how)).output as Output;
    },
    async upload(owner, fileName, bytes) {
      const upload = await blobs.beginUpload({ owner, fileName, bytesExpected: bytes.length });
      if (bytes.byteLength > 0) await blobs.appendToUpload(upload.id, 0, Readable.from([bytes]));
      return upload.id;
    },
    async events(position = 0) {
      return (await store.read((database) => readEvents(database, { after: position, limit: 1_000 }))).value;
    },
    async close() {
      await kernel.close();
      await languageModels.close();
      await textIndex.close();
      await blobs.close();
      if (options.store === undefined) await store.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** The answer of any operation. The output of a stream is the list of its chunks. */
async function wholeAnswer(kernel: Kernel, request: CallRequest): Promise<CallAnswer> {
  if (kernel.registry.byName(request.operation)?.kind !== "stream") return kernel.call(request);
  const { chunks, position } = await kernel.stream(request);
  return { output: await Array.fromAsync(chunks), position: position(), replayed: false };
}

/** The maximum number of rows that a command can change, so that others don't wait. */
const rowsPerCommandMax = 512;
const totalChanges = CompiledQuery.raw("select total_changes() as rows");

/**
 * Makes commands fail that change too many rows. Counted with SQLite, but the commands are the same for all engines.
 */
function withinBudget(store: Store): Store {
  if (store.engine !== "sqlite") return store;
  return {
    engine: store.engine,
    cluster: store.cluster,
    history: store.history,
    origin: store.origin,
    read: (work, options) => store.read(work, options),
    migrate: (migrations) => store.migrate(migrations),
    onCommit: (listener) => store.onCommit(listener),
    onChange: (listener) => store.onChange(listener),
    snapshotTo: (file) => store.snapshotTo(file),
    leaveNoTraceOf: (deletedAt) => store.leaveNoTraceOf(deletedAt),
    status: () => store.status(),
    close: () => store.close(),
    write: (work) =>
      store.write(async (tx) => {
        const changes = async () =>
          (await tablesOf(tx.database).executeQuery<{ rows: number }>(totalChanges)).rows[0]?.rows ?? 0;
        const before = await changes();
        const value = await work(tx);
        const rows = (await changes()) - before;
        assert(
          rows <= rowsPerCommandMax,
          `a command changed ${rows} rows; stage it in chunks of ${rowsPerCommandMax}`,
        );
        return value;
      }),
  };
}

/** The simple authenticator's token for `actor`. */
export function tokenOf(actor: Actor): string {
  return JSON.stringify(actor);
}

/** A person with these school-wide roles, for tests without accounts. */
export function personToken(personId: string, ...roles: Extract<Actor, { kind: "person" }>["roles"]): string {
  return tokenOf({ kind: "person", personId, sessionId: `session-of-${personId}`, roles, scope: "full" });
}

/** The simple authenticator: a token is the actor itself. */
export const actorAuthenticator: Authenticator = {
  async verify(token) {
    if (!token.startsWith("{")) throw new Refusal("unauthenticated", "This is no token of the tests.");
    return { sessionId: token, expiresAt: Number.MAX_SAFE_INTEGER };
  },
  async actorOf(_database, claims) {
    return JSON.parse(claims.sessionId) as Actor;
  },
};

/** The code that a call failed with, or "done". */
export function codeOf(result: Result): string {
  return "failure" in result ? result.failure.code : "done";
}
