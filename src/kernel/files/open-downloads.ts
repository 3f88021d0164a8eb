/** The downloads that this process is sending, through any transport. Each holds memory until its client has read it. */
import { type Actor, callerKey } from "../declare/actor.ts";
import { Refusal } from "../declare/errors.ts";

/**
 * How many one person can have open in one process. A page with many images asks for about 100 files together. An
 * archive holds all its texts in memory.
 */
export const downloadsMax = { file: 128, archive: 8 } as const;
const retryAfterMs = 5_000;

export type DownloadKind = keyof typeof downloadsMax;

/** Counts a download, or refuses it. Call the returned function once, when the download has ended. */
export type CountDownload = (kind: DownloadKind, actor: Actor, address: string | null) => () => void;

/** Starts with no downloads. */
export function createOpenDownloads(): CountDownload {
  const open = new Map<string, number>();
  return (kind, actor, address) => {
    const key = `${kind} ${callerKey(actor, address)}`;
    const count = () => open.get(key) ?? 0;
    if (count() >= downloadsMax[kind])
      throw new Refusal(
        "rate_limited",
        "You have too many downloads in progress. Wait for one, or stop it.",
        {
          retryAfterMs,
        },
      );
    open.set(key, count() + 1);
    return () => {
      if (count() === 1) open.delete(key);
      else open.set(key, count() - 1);
    };
  };
}
