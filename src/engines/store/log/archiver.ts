/**
 * Copies committed entries to a folder elsewhere, with the time of their commit, so that a backup and this archive
 * together can restore any later moment. Each second's entries become a small file immediately. Each minute, one file
 * replaces the small ones. The log must not be trimmed before its entries are archived, unless the archive fails for so
 * long that the disk would fill up. Then the archive has a gap, which is reported.
 */
import { join } from "node:path";
import type { Clock } from "#base/clock.ts";
import { type Random, systemRandom } from "#base/random.ts";
import type { Entry } from "#raft/entry.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import {
  type ArchivedChunk,
  type ArchiveHead,
  listArchive,
  type Moment,
  readArchiveHead,
  writeArchived,
} from "./archive-file.ts";
import type { RaftDisk } from "./disk-port.ts";
import { diskFiles, type LogFiles } from "./files.ts";

export interface ArchiverOptions {
  /** Created if it is missing. Best on another disk than the data folder. */
  readonly folder: string;
  readonly storeId: string;
  /** Where the store was restored from. Null or absent if it never was. */
  readonly origin?: () => ArchiveHead["origin"] | null;
  readonly disk: Pick<RaftDisk, "start" | "last" | "entries" | "bytes">;
  /** The position of the state. Only committed entries are archived. */
  readonly position: () => number;
  readonly clock: Clock;
  readonly onTrouble: (message: string) => void;
  /** How often the small files are combined. */
  readonly everyMs?: number;
  /** Deletes files whose newest entry is older than this. Null keeps them forever. */
  readonly keepMs?: number | null;
  /** If the log gets larger than this, it is trimmed even if the archive lacks entries. */
  readonly logBytesMax?: number;
  readonly files?: LogFiles;
  readonly random?: Random;
}

const sampleMs = 1_000;
const everyMsUsual = 60_000;
const logBytesMaxUsual = 1 << 30;
const chunkBytesMax = 4 << 20;
const chunkEntriesMax = 100_000;

/** The first whole second that includes the moment. */
const secondOf = ({ ms }: Moment) => Math.ceil(ms / 1_000);

export class Archiver {
  readonly #options: ArchiverOptions;
  readonly #files: LogFiles;
  /** Every entry up to this index is in a final (combined) archive file, or will never be archived. */
  #through: number;
  /** The small files of each second have the entries after `#through`, up to this index. */
  #recent: number;
  #recentFiles: string[] = [];
  /** The commit times of the entries that aren't in a final file yet. */
  #moments: Moment[] = [];
  /** The last commit. */
  #latest: Moment = { index: 0, ms: 0 };
  #stopTimer: (() => void) | null = null;
  #writtenAt: number;
  #writing: Promise<void> = Promise.resolve();
  #isWriting = false;
  /** Whether we know what the folder has. It may be unreachable at the start. */
  #isReady = false;
  #trouble: string | null = null;

  constructor(options: ArchiverOptions) {
    this.#options = options;
    this.#files = options.files ?? diskFiles;
    this.#through = options.disk.start.index;
    this.#recent = this.#through;
    this.#writtenAt = options.clock.monotonic();
    this.#sample();
  }

  /** Call this after each commit. Keeps the time of each second's last commit, so that a restore to a second is exact. */
  committed(): void {
    const now = { index: this.#options.position(), ms: this.#options.clock.now() };
    if (now.index <= this.#latest.index) return;
    if (secondOf(now) !== secondOf(this.#latest)) this.#keepLatest();
    this.#latest = now;
  }

  /** How far the log may be trimmed, if everything else allows `index`. */
  trimIndex(index: number): number {
    const { disk, logBytesMax = logBytesMaxUsual } = this.#options;
    if (index <= this.#through || disk.bytes <= logBytesMax) return Math.min(index, this.#through);
    this.#leaveGap(index, "the log would have filled the disk");
    return index;
  }

  /** Why archiving fails right now, or null. */
  get trouble(): string | null {
    return this.#trouble;
  }

  /** How long the oldest unarchived entry has been waiting. 0 if there is none. */
  get behindMs(): number {
    const waiting = this.#moments.find(({ index }) => index > Math.max(this.#recent, this.#through));
    return waiting === undefined ? 0 : Math.max(0, this.#options.clock.now() - waiting.ms);
  }

  /** Resolves when nothing is being written. */
  async idle(): Promise<void> {
    await this.#writing;
  }

  /** Archives everything that is left, and stops. */
  async close(): Promise<void> {
    this.#stopTimer?.();
    await this.#writing;
    this.#note();
    await this.#write(true);
  }

  #leaveGap(through: number, why: string): void {
    // The log no longer has the entries of the small files, so they can't be combined. They stay.
    this.#recentFiles = [];
    this.#through = Math.max(this.#through, this.#recent);
    if (through > this.#through) {
      this.#options.onTrouble(
        `The log archive in ${this.#options.folder} is missing the entries ${this.#through + 1} to ${through}, because ${why}. Create a new backup: with an older one and only this archive, you can't restore any time after this gap.`,
      );
      this.#through = through;
    }
    this.#moments = this.#moments.filter(({ index }) => index > this.#through);
  }

  #sample(): void {
    this.#stopTimer = this.#options.clock.after(sampleMs, () => this.#sample());
    this.#note();
    const { clock, everyMs = everyMsUsual } = this.#options;
    const isDue = clock.monotonic() - this.#writtenAt >= everyMs;
    if (!this.#isWriting) this.#writing = this.#write(isDue);
  }

  /** Remembers how far entries are committed now. */
  #note(): void {
    this.committed();
    this.#keepLatest();
  }

  #keepLatest(): void {
    const newest = this.#moments.at(-1)?.index ?? this.#through;
    if (this.#latest.index > newest) this.#moments.push(this.#latest);
  }

  async #write(isDue: boolean): Promise<void> {
    this.#isWriting = true;
    try {
      this.#getReady();
      if (isDue) {
        while (this.#moments.length > 0) await this.#writeChunk();
        for (const name of this.#recentFiles.splice(0)) this.#files.remove(join(this.#options.folder, name));
        this.#removeOld();
        this.#writtenAt = this.#options.clock.monotonic();
      } else await this.#writeRecent();
      this.#trouble = null;
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      if (this.#trouble === null) {
        this.#options.onTrouble(
          `Can't archive the log to ${this.#options.folder}: ${reason}. It's kept on this machine for now, up to its size limit.`,
        );
      }
      this.#trouble = reason;
    } finally {
      this.#isWriting = false;
    }
  }

  /** Writes the entries since the last small file to a new one. */
  async #writeRecent(): Promise<void> {
    this.#recent = Math.max(this.#recent, this.#through, this.#options.disk.start.index);
    const newest = this.#moments.at(-1);
    while (newest !== undefined && newest.index > this.#recent) {
      const { name, last } = await this.#writeFile(this.#recent, newest);
      this.#recentFiles.push(name);
      this.#recent = last;
    }
  }

  async #writeChunk(): Promise<void> {
    const { disk } = this.#options;
    // A snapshot was installed. This log never had the entries that it skipped.
    if (disk.start.index > this.#through) this.#leaveGap(disk.start.index, "this node was given a snapshot");
    this.#moments = this.#moments.filter(({ index }) => index > this.#through);
    const newest = this.#moments.at(-1);
    if (newest === undefined) return;
    const { last } = await this.#writeFile(this.#through, newest);
    this.#through = last;
    this.#moments = this.#moments.filter(({ index }) => index > last);
  }

  /** Writes the entries after `after` up to `newest`, or as many as fit into a file. */
  async #writeFile(after: number, newest: Moment): Promise<{ readonly name: string; readonly last: number }> {
    const { disk, storeId, folder, random = systemRandom } = this.#options;
    const entries = disk.entries(after + 1, Math.min(newest.index, after + chunkEntriesMax), chunkBytesMax);
    const last = (entries.at(-1) as Entry).index;
    const moments = this.#moments.filter(({ index }) => index > after && index <= last);
    // The time of the last entry is that of the next sample, which may be after this file.
    const next = this.#moments.find(({ index }) => index > last);
    if (moments.at(-1)?.index !== last && next !== undefined) moments.push({ index: last, ms: next.ms });
    const origin = this.#options.origin?.() ?? undefined;
    const name = await writeArchived(
      { files: this.#files, folder, random },
      { storeId, moments, origin },
      entries,
    );
    return { name, last };
  }

  /** Continues after what the folder already has of this store. */
  #getReady(): void {
    if (this.#isReady) return;
    this.#files.makeFolder(this.#options.folder);
    this.#through = Math.max(this.#through, this.#archivedBefore());
    this.#isReady = true;
  }

  /** The last entry that the archive covers without a gap, counted from the start of the log. */
  #archivedBefore(): number {
    const { folder, storeId, disk } = this.#options;
    let through = disk.start.index;
    for (const chunk of listArchive(this.#files, folder)) {
      if (chunk.last <= through || chunk.first > through + 1) continue;
      if (this.#headOf(chunk)?.storeId === storeId) through = chunk.last;
    }
    return through;
  }

  #removeOld(): void {
    const { folder, clock, keepMs = null } = this.#options;
    if (keepMs === null) return;
    // Files are in order, so stop at the first one that is new enough.
    for (const chunk of listArchive(this.#files, folder)) {
      const newest = this.#headOf(chunk)?.moments.at(-1);
      if (newest === undefined || newest.ms > clock.now() - keepMs) return;
      this.#files.remove(join(folder, chunk.name));
    }
  }

  /** Null for a damaged file. Its entries are archived again if the log still has them. */
  #headOf(chunk: ArchivedChunk): ArchiveHead | null {
    try {
      return readArchiveHead(this.#files, this.#options.folder, chunk);
    } catch (error) {
      if (!(error instanceof DataFolderRefused)) throw error;
      this.#options.onTrouble(error.message);
      return null;
    }
  }
}
