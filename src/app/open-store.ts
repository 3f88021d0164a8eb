/** Opens the store from the settings, as a member of a cluster if the folder belongs to one. */
import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import type { SharedBus } from "#engines/bus/port.ts";
import type { Store } from "#engines/store/port.ts";
import type { GroupTiming } from "#engines/store/replica/group.ts";
import { type MemberOptions, openSqliteStore } from "#engines/store/sqlite/open.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Membership } from "./cluster/membership.ts";
import type { Config } from "./settings/config.ts";
import { buildVersion } from "./version.ts";

export interface StoreDependencies {
  readonly config: Config;
  readonly folder: string;
  readonly membership: Membership | null;
  /** Only with PostgreSQL. */
  readonly bus?: SharedBus | null;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

export async function openStore({
  config,
  folder,
  membership,
  bus = null,
  clock,
  random,
  log,
}: StoreDependencies): Promise<Store> {
  if (config.databaseUrl !== null) {
    const { openPostgresStore } = await import("#engines/store/postgres/open.ts");
    return openPostgresStore({
      url: config.databaseUrl,
      replicaUrls: config.databaseReplicaUrls,
      bus,
      clock,
      log: {
        error: (facts, message) => log("error", message, { ...facts }),
        warn: (facts, message) => log("warn", message, { ...facts }),
      },
    });
  }
  return openSqliteStore({
    folder,
    version: buildVersion(),
    clock,
    random,
    logArchive: config.logArchive,
    logArchiveKeepMs: logArchiveKeepMs(config),
    report: ({ level, event, message, facts }) => log(level, message, { event, ...facts }),
    ...(membership === null ? {} : { member: memberOptions(config, membership) }),
  });
}

/** How long the log archive is kept. Null for forever. */
export function logArchiveKeepMs({ logArchiveDays }: Config): number | null {
  return logArchiveDays === null ? null : logArchiveDays * dayMs;
}

function memberOptions(config: Config, { stored, about, transport }: Membership): MemberOptions {
  const { clusterId, nodeId } = stored.identity;
  return {
    nodeId,
    clusterId,
    about,
    transport,
    peers: transport.peers,
    // A folder without a store belongs to a new node. The leader tells it who the others are.
    founders: [],
    timing: timingOf(config),
  };
}

/** Raft's timing in ticks. There are two ticks per heartbeat, so that a late heartbeat can be told from a missing one. */
function timingOf({ electionMs, heartbeatMs }: Config): GroupTiming {
  const heartbeatTicks = 2;
  const tickMs = heartbeatMs / heartbeatTicks;
  return { tickMs, heartbeatTicks, electionTicks: Math.round(electionMs / tickMs) };
}
