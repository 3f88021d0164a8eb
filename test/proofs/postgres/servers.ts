/** A temporary folder with database servers in it, which don't run as root. */
import { execFileSync } from "node:child_process";
import { realpathSync } from "node:fs";
import { chmod, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import pg from "pg";
import {
  type ChildServer,
  type ChildServerOptions,
  startChildServer,
} from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { serverAccount } from "#engines/store/testing/postgres-server.ts";

export interface Servers extends AsyncDisposable {
  readonly folder: string;
  /** The folder with PostgreSQL's programs. */
  readonly postgresBin: string;
  /** Resolves when the server is ready. */
  start(options: Omit<ChildServerOptions, "logFile" | "spawnOptions">): Promise<ChildServer>;
  run(program: string, ...words: string[]): void;
}

export async function openServers(): Promise<Servers> {
  const postgresBin = dirname(realpathSync(findPrograms(["postgres"]).postgres));
  const folder = await mkdtemp(join(tmpdir(), "lyceum-prove-postgres-"));
  await chmod(folder, 0o777);
  const spawnOptions = {
    cwd: folder,
    env: { ...process.env, LC_ALL: "C", HOME: folder },
    ...serverAccount(),
  };
  const started: ChildServer[] = [];
  return {
    folder,
    postgresBin,
    async start(options) {
      const server = startChildServer({
        ...options,
        spawnOptions,
        logFile: join(folder, `${options.name}.log`),
      });
      started.push(server);
      await server.ready();
      return server;
    },
    run: (program, ...words) => void execFileSync(program, words, spawnOptions),
    async [Symbol.asyncDispose]() {
      for (const server of started.toReversed()) await server.stop();
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

export const urlOf = (port: number, database = "postgres") =>
  `postgres://postgres@127.0.0.1:${port}/${database}`;

/** Runs `sql` on a new connection. */
export async function rowsOf<Row extends object>(url: string, sql: string): Promise<Row[]> {
  const client = new pg.Client(url).on("error", () => {});
  try {
    await client.connect();
    return (await client.query<Row>(sql)).rows;
  } finally {
    await client.end();
  }
}

export function acceptsQueries(url: string): Promise<boolean> {
  return rowsOf(url, "select").then(
    () => true,
    () => false,
  );
}
