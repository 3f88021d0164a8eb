/**
 * A school on Citus with two workers. `lyceum database distribute` runs while its node does. Then the demo school is
 * created, with quizzes, games and conversations, and a browser goes from an empty course to a released grade. Needs a
 * PostgreSQL on PATH that has Citus, and a browser.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { seedDemoSchool } from "#app/demo/seed.ts";
import { slices } from "#app/slices.ts";
import { demoPassword as password } from "#app/testing/demo-school.ts";
import { builtWeb } from "#app/web-build.ts";
import { freePorts } from "#base/free-ports.ts";
import { distributionOf } from "#kernel/tables.ts";
import { launchBrowser } from "../../../web/test/browser.ts";
import { travel } from "../../../web/test/journey.ts";
import { CannotRun } from "../needs.ts";
import { openSchoolNode } from "../postgres/school-node.ts";
import { acceptsQueries, openServers, rowsOf, type Servers, urlOf } from "../postgres/servers.ts";
import type { ProofOptions } from "../run.ts";

export const hasSample = false;

const lyceum = join(import.meta.dirname, "../../../bin/lyceum.js");

export async function prove({ print }: ProofOptions): Promise<void> {
  await using servers = await openServers();
  const url = await startCitus(servers);
  const data = join(servers.folder, "node");
  await using school = await openSchoolNode({ data, "database-url": url }, await builtWeb(print));
  const command = [lyceum, "database", "distribute", "--data", data, "--database-url", url];
  const distribute = async () => (await promisify(execFile)(process.execPath, command)).stderr;
  print((await distribute()).trim().split("\n").at(-1) ?? "");
  assert.equal((await distribute()).match(/already distributed/g)?.length, distributionOf(slices).size);

  await seedDemoSchool(school.node.kernel, password);
  await school.node.kernel.settle();
  print("the demo school was created");
  await using browser = await launchBrowser();
  await travel({ browser, url: school.url, password }, { code: "READ-7", fileBytes: 1_000_000 });
  print("the browser went from an empty course to a released grade");

  for (const table of distributionOf(slices).keys()) {
    const shares = await rowsOf<{ rows: string }>(
      url,
      `select sum(result::int) as rows from run_command_on_placements('${table}', 'select count(*) from %s') group by nodeport`,
    );
    assert.equal(shares.length, 2, `${table} is on both workers`);
    print(`${table}: ${shares.map(({ rows }) => rows).join(" and ")} rows`);
  }
  assert.deepEqual(
    school.log.filter(({ level }) => level === "error"),
    [],
  );
}

/** Returns the coordinator's address. */
async function startCitus(servers: Servers): Promise<string> {
  const [coordinator = 0, ...workers] = await freePorts(3);
  const settings = [
    ...[
      "shared_preload_libraries=citus",
      "citus.shard_count=4",
      "citus.local_hostname=127.0.0.1",
      "citus.enable_statistics_collection=off",
    ],
    ...[
      "listen_addresses=127.0.0.1",
      "unix_socket_directories=",
      "max_connections=300",
      "fsync=off",
      "jit=off",
    ],
  ];
  for (const port of [coordinator, ...workers]) {
    const name = `citus-${port}`;
    servers.run(
      join(servers.postgresBin, "initdb"),
      name,
      "--auth=trust",
      "--username=postgres",
      "--encoding=UTF8",
      "--no-sync",
    );
    await servers
      .start({
        name,
        command: [
          join(servers.postgresBin, "postgres"),
          "-D",
          name,
          "-p",
          `${port}`,
          ...settings.flatMap((each) => ["-c", each]),
        ],
        stopSignal: "SIGINT",
        isReady: () => acceptsQueries(urlOf(port)),
      })
      .catch((cause: unknown) => {
        if (!String(cause).includes('could not access file "citus"')) throw cause;
        throw new CannotRun(
          "This PostgreSQL has no Citus. To install it, see https://www.citusdata.com/download/",
          { cause },
        );
      });
    await rowsOf(urlOf(port), "create extension citus");
  }
  await rowsOf(urlOf(coordinator), `select citus_set_coordinator_host('127.0.0.1', ${coordinator})`);
  for (const port of workers) await rowsOf(urlOf(coordinator), `select citus_add_node('127.0.0.1', ${port})`);
  return urlOf(coordinator);
}
