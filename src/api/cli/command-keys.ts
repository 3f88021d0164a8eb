/**
 * Makes it safe to run a command again. Its idempotency key is saved before it's sent, and stays until the run has a result.
 * If the run is interrupted, the next one with the same input finds that key.
 */

import { hash, randomUUID } from "node:crypto";
import { readdir, readFile, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { z } from "zod";
import { canonicalJson, type JsonObject } from "#base/json.ts";
import { isRunning } from "#base/workers/is-running.ts";
import { idempotencyRetentionMs } from "#kernel/audit/idempotency-records.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";
import type { CallResult } from "./client.ts";
import { CliFailure } from "./failure.ts";
import { flagsOf, readJson } from "./flags.ts";
import { writePrivately } from "./profiles.ts";
import type { Run } from "./run.ts";

const SavedKey = z.object({ key: z.string(), pid: z.int() });

/** What makes two calls the same. */
export interface Request {
  readonly operation: RegisteredOperation;
  readonly input: JsonObject;
  readonly file?: string | undefined;
}

export class CommandKeys {
  readonly #run: Run;
  readonly #given: string | undefined;
  /** The files with this run's keys. */
  readonly #paths = new Set<string>();
  /** The key of the latest command. */
  latest: string | null = null;

  /** `given` is the user's own key, which isn't saved. */
  constructor(run: Run, given?: string) {
    this.#run = run;
    this.#given = given;
  }

  /** Runs `work`, then deletes the saved idempotency keys. After an error that isn't final, they're kept for the next try. */
  async during(work: () => Promise<number>): Promise<number> {
    const forget = () => Promise.allSettled([...this.#paths].map((path) => rm(path)));
    try {
      const status = await work();
      await forget();
      return status;
    } catch (error) {
      if (error instanceof CliFailure && error.isFinal) await forget();
      throw error;
    }
  }

  /** Calls `send` with the key for `request`. */
  async use(request: Request, send: (key: string) => Promise<CallResult>): Promise<CallResult> {
    const { session, transfer } = this.#run;
    // Signing in again must start a new challenge.
    if (this.#given !== undefined || request.operation.kind !== "command" || session.token === null)
      return send(this.#given ?? randomUUID());
    const path = await this.#pathOf(request);
    // The folder may not exist yet, or be read-only.
    if (this.#paths.size === 0) await dropExpired(dirname(path)).catch(() => {});
    const earlier = this.#paths.has(path) ? null : await abandonedKey(path);
    const key = earlier ?? randomUUID();
    this.latest = key;
    this.#paths.add(path);
    // Saving can fail in a read-only home folder. That's acceptable, because error messages tell the user the key.
    await writePrivately(path, JSON.stringify({ key, pid: process.pid })).catch(() => {});
    const result = await send(key);
    if (earlier !== null && result.isReplayed)
      transfer.terminal.stderr.write("An interrupted run had already done this, so it wasn't done again.\n");
    return result;
  }

  async #pathOf({ operation, input, file }: Request): Promise<string> {
    const { server, profileName, transfer } = this.#run;
    // A password could be guessed from its hash.
    const secrets = flagsOf(operation).flatMap(({ kind, field }) => (kind === "secret" ? field : []));
    const fields = Object.fromEntries(Object.entries(input).filter(([field]) => !secrets.includes(field)));
    const sent =
      file === undefined ? null : [basename(file), (await stat(file).catch(() => null))?.size ?? 0];
    const name = hash("sha256", canonicalJson([server, profileName, operation.name, fields, sent]));
    return join(transfer.folder, "unanswered", name);
  }
}

/**
 * The key that an interrupted run saved at `path`, or null. A run that is still going keeps its key to itself, because two
 * identical commands at the same time should both be carried out.
 */
async function abandonedKey(path: string): Promise<string | null> {
  const saved = SavedKey.safeParse(readJson(await readFile(path, "utf8").catch(() => ""))).data;
  // In containers, every run has the same process id, so our own id in the file doesn't mean that its run is still going.
  return saved === undefined || (saved.pid !== process.pid && isRunning(saved.pid)) ? null : saved.key;
}

/** Deletes the keys that the server has forgotten too. */
async function dropExpired(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    const path = join(folder, name);
    if ((await stat(path)).mtimeMs < Date.now() - idempotencyRetentionMs) await rm(path);
  }
}
