/**
 * If a copy of the data does not fit the log or differs from the others, it stops serving. The node reports it and asks
 * the leader for a snapshot until it gets one. Its log and its votes are correct and stay.
 */
import fs from "node:fs";
import { join } from "node:path";
import type { Clock } from "#base/clock.ts";
import { Unavailable } from "../../errors.ts";
import type { Peers } from "../../peer/port.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import { diskFiles } from "../log/files.ts";
import type { Group } from "../replica/group.ts";
import type { FolderPaths } from "./folder.ts";
import type { Report } from "./report.ts";
import type { Writer } from "./writer.ts";

/** Asked of the leader, which answers when the snapshot has arrived. */
export const snapshotQuestion = "store.snapshot";

export interface RebuildOptions {
  readonly group: () => Group;
  readonly writer: Writer;
  readonly peers: Pick<Peers, "ask"> | null;
  readonly clock: Clock;
  readonly report: Report;
  /** Where this node's log starts. A snapshot from before that entry is useless, because the log couldn't continue from it. */
  readonly logStart: () => number;
}

/** A file next to a database that must not be read any longer. It says why. */
export const divergedName = "diverged";
const askTimeoutMs = 10 * 60_000;
const askAgainMs = 2_000;

export class Rebuild {
  readonly #options: RebuildOptions;
  #reason: string | null = null;
  #isAsking = false;
  #askAgainAt = 0;

  constructor(options: RebuildOptions) {
    this.#options = options;
  }

  /** Why this node does not serve, or null. */
  get reason(): string | null {
    return this.#reason;
  }

  get unavailable(): Unavailable | null {
    return this.#reason === null
      ? null
      : new Unavailable(`this node is rebuilding its data: ${this.#reason}`);
  }

  /** Continues what an earlier run has started. */
  resume(paths: FolderPaths): void {
    const marker = join(paths.generation, divergedName);
    if (!fs.existsSync(marker)) return;
    const reason = fs.readFileSync(marker, "utf8");
    if (this.#options.group().isSoleVoter) {
      throw new DataFolderRefused(
        `The database in ${paths.generation} is damaged (${reason}), and this is the only node left in its cluster. Keep a copy of the data folder, and restore the latest backup with \`lyceum restore\`.`,
      );
    }
    this.#stop(reason);
  }

  begin(reason: string): void {
    if (this.#reason !== null) return;
    const { writer, report } = this.#options;
    this.#stop(reason);
    report({
      level: "error",
      event: "replica-diverged",
      message: `This node's data is damaged (${reason}). It's being replaced with the leader's, and until then this node doesn't serve requests. Check this machine's disk and memory.`,
      facts: { reason, position: writer.position },
    });
    const { generation } = writer.generation.paths;
    try {
      fs.writeFileSync(join(generation, divergedName), reason);
      diskFiles.syncFolder(generation);
    } catch (error) {
      report({
        level: "warn",
        event: "marker-not-written",
        message: `Couldn't save that this node's data must be replaced, so a restart has to find that out again: ${String(error)}`,
        facts: {},
      });
    }
  }

  /** Ends the rebuild. Call it when a snapshot has been installed as a new generation of the database. */
  ended(): void {
    if (this.#reason === null) return;
    const { report, writer } = this.#options;
    this.#reason = null;
    report({
      level: "info",
      event: "replica-rebuilt",
      message: "This node's data was replaced with the leader's. It serves requests again.",
      facts: { position: writer.position },
    });
  }

  /** Asks for a snapshot from time to time, as long as one is needed. */
  tick(): void {
    const { group, peers, clock, logStart } = this.#options;
    const { leaderId, isLeader } = group().leadership;
    if (this.#reason === null || peers === null || this.#isAsking || leaderId === null || isLeader) return;
    if (clock.monotonic() < this.#askAgainAt) return;
    this.#isAsking = true;
    const settled = () => {
      this.#isAsking = false;
      this.#askAgainAt = clock.monotonic() + askAgainMs;
    };
    peers
      .ask(leaderId, snapshotQuestion, { from: logStart() }, { timeoutMs: askTimeoutMs })
      .then(settled, settled);
  }

  #stop(reason: string): void {
    this.#reason = reason;
    this.#options.writer.stall(reason);
    this.#options.group().resign();
  }
}
