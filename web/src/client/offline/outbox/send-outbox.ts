/** Sends what waits in the outbox, each entry once. What the school refuses stays there until people decide. */
import { dayMs, minuteMs } from "../../../../../src/base/time-units.ts";
import { CallError, command, isRefusal, readOnce } from "../../client.ts";
import { isOwnSession } from "../saved/read-or-recall.ts";
import { type Entry, entryFormat, inOrder, isUnsent, outbox } from "./outbox.ts";
import { sendDraftFile, sendDraftText, sendSubmission } from "./send-submission.ts";
import { findUnsavedText } from "./unsaved-text.ts";

/** A day less than the school remembers a key. */
const keyMsMax = 6 * dayMs;
const entryMsMax = minuteMs;

/** Whether `sendOutbox` has something to do. */
export function hasSendable(): boolean {
  return nextEntry(outbox.items(), new Set()) !== undefined;
}

/** Returns the entries that it sent. If the school can't be reached, it stops, and the rest is sent next time. */
export function sendOutbox(onError: (error: unknown) => void): Promise<Entry[]> {
  // One tab at a time, which then sees what the other has sent.
  return navigator.locks.request("lyceum-outbox", async () => {
    const sent: Entry[] = [];
    const tried = new Set<string>();
    try {
      for (;;) {
        const entry = nextEntry(await outbox.load(), tried);
        if (entry === undefined) break;
        tried.add(entry.id);
        // All tabs share the cookie, and someone else may have signed in with it.
        if (!isOwnSession((await readOnce("identity.whoAmI", {})).output)) break;
        if (await settle(entry)) sent.push(entry);
      }
    } catch (error) {
      onError(error);
    }
    return sent;
  });
}

function nextEntry(entries: readonly Entry[], tried: ReadonlySet<string>): Entry | undefined {
  const unsent = inOrder(entries).filter(isUnsent);
  return unsent.find(({ id, problem, path, work }) => {
    if (problem !== null || tried.has(id)) return false;
    // An open editor saves its text itself.
    if (work?.kind === "draftText") return path !== location.pathname;
    // Work is never submitted without one of its files.
    return work?.kind !== "submission" || !unsent.some((other) => other.path === path && other.file);
  });
}

/** Returns whether it was sent. Throws if that is unknown. */
async function settle(entry: Entry): Promise<boolean> {
  // Drafts are removed when someone else signs in. Then the outbox must not say that the text was sent.
  if (entry.work?.kind === "draftText" && findUnsavedText(entry.work.assignmentId) === null) {
    await outbox.remove(entry);
    return false;
  }
  try {
    if (!(await outbox.update(entry, { triedAt: entry.triedAt ?? Date.now() }))) return false;
    await send(entry);
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    // The draft changed between two steps. The next attempt looks at it again.
    if (error.code === "stale_version") return false;
    // One entry that the server fails on must not hold up the others.
    if (error.status !== 500 && !isRefusal(error)) throw error;
    const code = error.status === 500 ? "bug" : error.code;
    await outbox.update(entry, { problem: { code, message: error.message } });
    return false;
  }
  await outbox.update(entry, { sentAt: Date.now(), text: undefined, file: undefined });
  return true;
}

async function send(entry: Entry): Promise<void> {
  const { format, work, file, key, triedAt } = entry;
  const cannotSend = (code: string) => new CallError({ status: 409, code, message: "" });
  if (format !== entryFormat) throw cannotSend("other_release");
  const signal = AbortSignal.timeout(entryMsMax);
  if (work.kind === "submission") return sendSubmission(entry, work, signal);
  if (work.kind === "draftText") return sendDraftText(work.assignmentId, signal);
  // A repeated practice answer changes nothing, but a post or a file would be there twice.
  if (work.kind !== "practice" && triedAt !== null && Date.now() - triedAt > keyMsMax)
    throw cannotSend("may_have_arrived");
  if (work.kind === "draftFile" && file !== undefined) return sendDraftFile(work.assignmentId, file, key);
  if (work.kind !== "post" && work.kind !== "practice") throw cannotSend("other_release");
  await command(work.operation, work.input as never, key, signal);
}
