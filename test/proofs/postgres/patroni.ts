/** Three PostgreSQL servers under Patroni, behind HAProxy and PgBouncer, as docs/operate/postgresql.md recommends. */
import { execFileSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { answers, type ChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { freePorts } from "#base/free-ports.ts";
import { until } from "../quiz/school.ts";
import { acceptsQueries, rowsOf, type Servers, urlOf } from "./servers.ts";

interface Member {
  readonly name: string;
  readonly port: number;
  readonly apiPort: number;
}

export interface PatroniCluster {
  /** Through PgBouncer in transaction mode, then HAProxy. */
  readonly poolerPort: number;
  /** Through HAProxy, to one of the standbys. */
  readonly replicaPort: number;
  /** Ends the primary and its Patroni without warning, waits for another primary, and starts the old one again. */
  killPrimary(): Promise<void>;
}

export async function startPatroniCluster(servers: Servers): Promise<PatroniCluster> {
  const programs = findPrograms(["patroni", "etcd", "haproxy", "pgbouncer"]);
  const [etcdPort = 0, peerPort = 0, primaryPort = 0, replicaPort = 0, poolerPort = 0, ...ports] =
    await freePorts(11);
  const members = [0, 1, 2].map((at) => ({
    name: `member${at + 1}`,
    port: ports[at] ?? 0,
    apiPort: ports[at + 3] ?? 0,
  }));
  const fileWith = async (name: string, text: string) => {
    await writeFile(join(servers.folder, name), text, { mode: 0o644 });
    return name;
  };
  const is = (role: string, { apiPort }: Member) => answers(`http://127.0.0.1:${apiPort}/${role}`);
  const memberThatIs = (role: string, among = members) =>
    until(`a member is ${role}`, async () => {
      for (const member of among) if (await is(role, member)) return member;
      return false;
    });

  const [etcd, peer] = [`http://127.0.0.1:${etcdPort}`, `http://127.0.0.1:${peerPort}`];
  await servers.start({
    name: "etcd",
    command: [
      programs.etcd,
      ...[`--listen-client-urls=${etcd}`, `--advertise-client-urls=${etcd}`, `--listen-peer-urls=${peer}`],
      ...[`--initial-advertise-peer-urls=${peer}`, `--initial-cluster=default=${peer}`],
    ],
    isReady: () => answers(`${etcd}/health`),
  });
  const running = new Map<Member, ChildServer>();
  async function start(member: Member): Promise<void> {
    const settings = await fileWith(
      `${member.name}.yml`,
      JSON.stringify(patroniSettings(member, servers, etcdPort)),
    );
    const isReady = () => is("read-only", member);
    running.set(
      member,
      await servers.start({ name: member.name, command: [programs.patroni, settings], isReady }),
    );
  }
  for (const member of members) await start(member);
  await memberThatIs("synchronous");

  await servers.start({
    name: "haproxy",
    command: [
      programs.haproxy,
      "-db",
      "-f",
      await fileWith("haproxy.cfg", haproxySettings(members, primaryPort, replicaPort)),
    ],
    // HAProxy takes turns among all members until it has checked them.
    async isReady() {
      const isPrimary = () =>
        rowsOf(urlOf(primaryPort), "select where not pg_is_in_recovery()").then(
          (rows) => rows.length > 0,
          () => false,
        );
      return (await Promise.all(members.map(isPrimary))).every(Boolean);
    },
  });
  await fileWith("users.txt", '"postgres" ""\n');
  await servers.start({
    name: "pgbouncer",
    command: [programs.pgbouncer, await fileWith("pgbouncer.ini", poolerSettings(poolerPort, primaryPort))],
    isReady: () => acceptsQueries(urlOf(poolerPort)),
  });

  return {
    poolerPort,
    replicaPort,
    async killPrimary() {
      await memberThatIs("synchronous");
      const primary = await memberThatIs("primary");
      const postmaster = Number.parseInt(
        await readFile(join(servers.folder, primary.name, "postmaster.pid"), "utf8"),
        10,
      );
      const backends = execFileSync("pgrep", ["-P", `${postmaster}`], { encoding: "utf8" })
        .trim()
        .split("\n");
      for (const pid of [running.get(primary)?.pid ?? postmaster, postmaster, ...backends.map(Number)])
        kill(pid);
      await memberThatIs(
        "primary",
        members.filter((member) => member !== primary),
      );
      await start(primary);
    },
  };
}

function kill(pid: number): void {
  try {
    process.kill(pid, "SIGKILL");
  } catch {
    // A backend may have ended on its own.
  }
}

/** The timings are the shortest that Patroni allows. */
function patroniSettings(
  { name, port, apiPort }: Member,
  { folder, postgresBin }: Servers,
  etcdPort: number,
) {
  const [api, address] = [`127.0.0.1:${apiPort}`, `127.0.0.1:${port}`];
  return {
    scope: "lyceum",
    name,
    restapi: { listen: api, connect_address: api },
    etcd3: { host: `127.0.0.1:${etcdPort}` },
    watchdog: { mode: "off" },
    bootstrap: {
      initdb: [{ encoding: "UTF8" }, "data-checksums"],
      dcs: {
        ttl: 20,
        loop_wait: 2,
        retry_timeout: 8,
        synchronous_mode: true,
        synchronous_mode_strict: true,
        postgresql: { use_pg_rewind: true, parameters: { wal_keep_size: "1GB" } },
      },
    },
    postgresql: {
      listen: address,
      connect_address: address,
      data_dir: join(folder, name),
      bin_dir: postgresBin,
      pgpass: join(folder, `${name}.pgpass`),
      parameters: { unix_socket_directories: "" },
      basebackup: { checkpoint: "fast" },
      pg_hba: ["host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"],
      authentication: { superuser: { username: "postgres" }, replication: { username: "replicator" } },
    },
  };
}

function haproxySettings(members: readonly Member[], primaryPort: number, replicaPort: number): string {
  const listen = (role: string, port: number) => `listen ${role}
  bind 127.0.0.1:${port}
  option httpchk GET /${role}
  default-server inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
${members.map((member) => `  server ${member.name} 127.0.0.1:${member.port} check port ${member.apiPort}\n`).join("")}`;
  return `global
  maxconn 500
defaults
  mode tcp
  timeout connect 3s
  timeout check 5s
  timeout client 30m
  timeout server 30m
${listen("primary", primaryPort)}${listen("replica", replicaPort)}`;
}

function poolerSettings(port: number, primaryPort: number): string {
  return `[databases]
* = host=127.0.0.1 port=${primaryPort}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = trust
auth_file = users.txt
pool_mode = transaction
max_client_conn = 500
default_pool_size = 16
server_login_retry = 1
`;
}
