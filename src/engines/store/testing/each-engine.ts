/** Runs the same tests on every engine: SQLite in a temporary folder, and a real PostgreSQL. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { present } from "#base/assert.ts";
import { type Clock, ManualClock } from "#base/clock.ts";
import { isThorough } from "#base/thorough.ts";
import type { Migration, Store } from "../port.ts";
import { openPostgresStore } from "../postgres/open.ts";
import { openMigratedStore } from "./migrated-store.ts";
import { borrowTestDatabase, createTestDatabase } from "./postgres-cluster.ts";

export interface OpenTestStoreOptions {
  /** Default: a `ManualClock`. */
  readonly clock?: Clock;
  /** The whole schema, which makes opening faster. Absent for tests that migrate themselves. */
  readonly migrations?: readonly Migration[];
}

export interface TestEngine {
  readonly name: "sqlite" | "postgres";
  /** An empty store. Closed and deleted after the test. */
  open(t: { after(action: () => Promise<void>): void }, options?: OpenTestStoreOptions): Promise<Store>;
}

const engines: readonly TestEngine[] = [
  {
    name: "sqlite",
    async open(t, { clock = new ManualClock(), migrations } = {}) {
      const folder = await mkdtemp(join(tmpdir(), "lyceum-store-"));
      const store = await openMigratedStore(join(folder, "store"), clock, migrations);
      t.after(async () => {
        await store.close();
        await rm(folder, { recursive: true, force: true });
      });
      return store;
    },
  },
  {
    name: "postgres",
    async open(t, { clock = new ManualClock(), migrations } = {}) {
      const database = await (migrations === undefined
        ? createTestDatabase()
        : borrowTestDatabase(migrations));
      const store = await openPostgresStore({ url: database.url, clock, log: { error: failOnError } });
      t.after(async () => {
        await store.close();
        await database.drop();
      });
      if (migrations !== undefined) await store.migrate(migrations);
      return store;
    },
  },
];

export interface EngineChoice {
  /** Leaves PostgreSQL to `npm run prove -- thorough`, like `onSqlite`, but for all tests. */
  readonly isLong?: boolean;
}

/** The engine whose tests are being declared. */
let declaring: TestEngine | null = null;

/**
 * Defines the tests of `define` once for each engine, as `title (sqlite)` and `title (postgres)`.
 * The runner finds the tier `postgres` by that name.
 */
export function eachEngine(
  title: string,
  define: (engine: TestEngine) => void,
  { isLong }: EngineChoice = {},
): void {
  const chosen = isLong && !isThorough ? engines.slice(0, 1) : engines;
  for (const engine of chosen)
    describe(`${title} (${engine.name})`, () => {
      declaring = engine;
      define(engine);
      declaring = null;
    });
}

type DeclareTest = (title: string, run: (t: TestContext) => Promise<void>) => void;

/**
 * In `eachEngine`, `onSqlite().test(…)` leaves PostgreSQL to `npm run prove -- thorough`. Only use it if other tests run
 * all of its queries on both engines, and it isn't about sorting, paging or commands that run at the same time.
 */
export function onSqlite(): { readonly test: DeclareTest } {
  const { name } = present(declaring, "this test is declared in eachEngine");
  return { test: isThorough || name === "sqlite" ? test : () => {} };
}

/** A problem in the background of a test makes that test fail. */
function failOnError(fields: object, message: string): void {
  throw new Error(message, { cause: fields });
}
