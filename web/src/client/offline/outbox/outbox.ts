/** What people did without a network. It waits on the device, in order, until `send-outbox.ts` has sent it. */
import { CallError, command, offline } from "../../client.ts";
import type { CommandInput, CommandName, CommandOutput } from "../../contract.ts";
import type { Queued } from "../../outbox.ts";
import { deviceOwner, isOffline, isOwnerHere } from "../device.ts";
import { DeviceList, type DeviceRecord, useDeviceList } from "../device-list.ts";
import { withRoom } from "../saved/kept-modules.ts";

/** What the student saw when they pressed Submit. If the draft has changed elsewhere since, nothing is submitted. */
export interface SeenDraft {
  readonly text: string;
  readonly version: number;
  /** The size of each file, including those that were waiting in the outbox. */
  readonly fileBytes: readonly number[];
  /** The number of the latest attempt, or 0. */
  readonly attempt: number;
  /** Set if a late attempt would replace an earlier one, which needs the student's consent. */
  readonly latePercent?: number | null | undefined;
}

export type Work =
  | { readonly kind: "post" | "practice"; readonly operation: CommandName; readonly input: object }
  /** Its text stays in the browser's draft, where people may still be typing. */
  | { readonly kind: "draftText"; readonly assignmentId: string }
  | { readonly kind: "draftFile"; readonly assignmentId: string }
  | { readonly kind: "submission"; readonly assignmentId: string; readonly seen: SeenDraft };

/** Every release must keep these fields, so that it can show an entry even if it can't send it. */
interface Description {
  readonly title: string;
  /** The page that it belongs to. */
  readonly path: string;
  /** What people wrote or chose, so that they can take it elsewhere. */
  readonly text?: string | undefined;
  readonly file?: File | undefined;
}

export type NewEntry = Description & { readonly work: Work };

/** An entry of the outbox. Its `problem.message` comes from the server, and is empty for error codes that the app sets itself. */
export interface Entry extends DeviceRecord, NewEntry, Queued {
  /** Raise `entryFormat` when `work` changes its meaning, and convert older entries where they are sent. */
  readonly format: number;
  /** By the device's clock. */
  readonly queuedAt: number;
  /** When it first left the device with this key, so that it may have arrived. */
  readonly triedAt: number | null;
  readonly sentAt: number | null;
}

export const entryFormat = 1;
export const outbox = new DeviceList<Entry>("lyceum-outbox");

/** How long people watch a busy button before their work moves to the outbox. */
const waitMsMax = 10_000;
/**
 * The longer wait right before a deadline. A request that waits on a busy server counts as on time, but would be late if it were
 * sent again.
 */
const lastWaitMsMax = 120_000;

export function isUnsent({ sentAt }: Entry): boolean {
  return sentAt === null;
}

export function inOrder(entries: readonly Entry[]): Entry[] {
  return entries.toSorted((one, other) => one.queuedAt - other.queuedAt);
}

/** The entries of the page at `path`, or else all, the oldest first. Sent ones stay for a day. */
export function useOutbox(path?: string): Entry[] {
  return inOrder(useDeviceList(outbox)).filter((entry) => path === undefined || entry.path === path);
}

/** Stores an entry, or throws if the device can't. One with the same `key` is replaced. */
export async function enqueue(
  entry: NewEntry,
  { key = crypto.randomUUID(), wasTried = false }: { key?: string; wasTried?: boolean } = {},
): Promise<void> {
  const personId = deviceOwner();
  // Someone else may have signed in, in another tab.
  if (personId === null || !isOwnerHere()) throw offline();
  // Entries are sent in the order of this time, so it must grow even if the clock is set back.
  const queuedAt = Math.max(
    Date.now(),
    ...outbox
      .items()
      .filter(isUnsent)
      .map((each) => each.queuedAt + 1),
  );
  const state = { triedAt: wasTried ? queuedAt : null, sentAt: null, problem: null };
  await withRoom(() =>
    outbox.put({ ...entry, ...state, id: key, key, personId, format: entryFormat, queuedAt }),
  );
  // Asks the browser not to clear the store when space runs low. It's free to say no.
  void navigator.storage.persist().catch(() => {});
}

/**
 * Runs `send`. If the school can't be reached, it calls `queue` instead and returns null. `send` may have taken effect
 * all the same, so what is queued must be safe to repeat. On a device without an outbox, `send` waits as usual.
 * `deadlines` are in milliseconds UTC.
 */
export async function sendOrQueue<Output>(
  send: (signal?: AbortSignal) => Promise<Output>,
  queue: (wasTried: boolean) => Promise<void>,
  deadlines: readonly (number | null)[] = [],
): Promise<Output | null> {
  if (deviceOwner() === null) return send();
  const wasTried = !isOffline();
  if (wasTried) {
    // A deadline that has just passed counts too, because the device's clock can be off.
    const isLastChance = deadlines.some((at) => at !== null && Math.abs(at - Date.now()) < 2 * waitMsMax);
    const signal = AbortSignal.timeout(isLastChance ? lastWaitMsMax : waitMsMax);
    const late = new Promise<never>((_, reject) => signal.addEventListener("abort", reject));
    try {
      return await Promise.race([send(signal), late]);
    } catch (error) {
      if (!signal.aborted && !(error instanceof CallError && error.isPassing)) throw error;
    }
  }
  await queue(wasTried).catch((error: unknown) => {
    // Forms keep their key after this error, so pressing again can't send anything twice.
    throw wasTried ? offline() : error;
  });
  return null;
}

export interface QueueableCommand<Name extends CommandName> extends Description {
  readonly kind: "post" | "practice";
  readonly operation: Name;
  readonly input: CommandInput<Name>;
  readonly key: string;
}

/** `sendOrQueue` for a single command. The outbox uses the same key, so it runs only once. */
export function commandOrQueue<Name extends CommandName>(
  asked: QueueableCommand<Name>,
): Promise<CommandOutput<Name> | null> {
  const { kind, operation, input, key, ...description } = asked;
  return sendOrQueue(
    (signal) => command(operation, input, key, signal),
    (wasTried) => enqueue({ ...description, work: { kind, operation, input } }, { key, wasTried }),
  );
}

/** What people count as one thing: the answers of a practice round go together, and everything else is alone. */
export function groupEntries(entries: readonly Entry[]): (readonly [Entry, ...Entry[]])[] {
  const groups = Map.groupBy(entries, (entry) =>
    entry.work?.kind === "practice" ? `${entry.path} ${isUnsent(entry)} ${entry.problem?.code}` : entry.id,
  );
  return [...groups.values()] as [Entry, ...Entry[]][];
}
