/**
 * Compares the migrations that this version knows with those in the database: which one is next, whether one from the
 * log is known, and who is waiting for the schema.
 */
import type { DatabaseSync } from "node:sqlite";
import { DataFolderRefused } from "../../folder-refused.ts";
import { requireKnownMigrations } from "../../other-release.ts";
import { type CompiledMigration, hashOf, pendingMigrations } from "./migration.ts";

interface Waiter {
  readonly isSatisfied: () => boolean;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export class Schema {
  /** The migrations that this version knows. Null until `tell` is called. */
  #known: readonly CompiledMigration[] | null = null;
  #pending: CompiledMigration[] = [];
  /** The next migration failed. It is not tried again until the store gets a new list. */
  #hasFailed = false;
  #waiters: Waiter[] = [];

  get isTold(): boolean {
    return this.#known !== null;
  }

  /** How many migrations this version knows. */
  get count(): number {
    return this.#known?.length ?? 0;
  }

  /** Whether the database has every migration that this version knows. */
  get isComplete(): boolean {
    return this.#known !== null && this.#pending.length === 0;
  }

  /** The next migration to run, or null. */
  get next(): CompiledMigration | null {
    return this.#hasFailed ? null : (this.#pending[0] ?? null);
  }

  /** Stores `known`. Refuses it if the database has other migrations, or different text. */
  tell(known: readonly CompiledMigration[], database: DatabaseSync, folder: string): void {
    const { pending, applied, changed } = pendingMigrations(database, known);
    requireKnownMigrations(`The data in ${folder}`, applied, known);
    if (changed.length > 0) {
      throw new DataFolderRefused(
        `Migrations were changed after they had run in ${folder} (${changed.join(", ")}): leave them as they were and add new ones.`,
      );
    }
    this.#known = known;
    this.#pending = pending;
    this.#hasFailed = false;
  }

  knows(migration: CompiledMigration): boolean {
    const hash = hashOf(migration);
    return this.#known?.some((each) => each.name === migration.name && hashOf(each) === hash) ?? false;
  }

  /** The schema has changed, or the database was replaced. */
  changed(database: DatabaseSync): void {
    if (this.#known !== null) this.#pending = pendingMigrations(database, this.#known).pending;
    this.recheck();
  }

  /** Resolves when `isSatisfied` returns true. Checked after everything that may change it. */
  waitUntil(isSatisfied: () => boolean): Promise<void> {
    if (isSatisfied()) return Promise.resolve();
    return new Promise((resolve, reject) => {
      this.#waiters.push({ isSatisfied, resolve, reject });
    });
  }

  recheck(): void {
    const satisfied = this.#waiters.filter((waiter) => waiter.isSatisfied());
    if (satisfied.length === 0) return;
    this.#waiters = this.#waiters.filter((waiter) => !satisfied.includes(waiter));
    for (const { resolve } of satisfied) resolve();
  }

  /** The next migration can't run. */
  block(error: unknown): void {
    this.#hasFailed = true;
    this.fail(error);
  }

  /** The schema will not be ready for now, so no one waits any longer. */
  fail(error: unknown): void {
    for (const { reject } of this.#waiters.splice(0)) reject(error);
  }
}
