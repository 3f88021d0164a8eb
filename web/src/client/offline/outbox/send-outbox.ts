/** Sends what waits in the outbox, each entry once. What the school refuses stays there until people decide. */
import { dayMs, minuteMs } from "../../../../../src/base/time-units.ts";
import { CallError, command, isRefusal, readOnce } from "../../client.ts";
import { Outbox } from "../../outbox.ts";
import { isOwnSession } from "../saved/read-or-recall.ts";
import { type Entry, entryFormat, inOrder, isUnsent, outbox } from "./outbox.ts";
import { sendDraftFile, sendDraftText, sendSubmission } from "./send-submission.ts";
import { findUnsavedText } from "./unsaved-text.ts";

/** A day less than the school remembers a key. */
const keyMsMax = 6 * dayMs;
const entryMsMax = minuteMs;

/** If the school can't be reached, a run stops, and the rest is sent next time. */
export const offlineOutbox = new Outbox<Entry>({
  list: outbox,
  lock: "lyceum-outbox",
  ready,
  // All tabs share the cookie, and someone else may have signed in with it.
  maySend: async () => isOwnSession((await readOnce("identity.whoAmI", {})).output),
  send: settle,
  problemOf(error) {
    // One entry that the server fails on must not hold up the others.
    if (!(error instanceof CallError) || (error.status !== 500 && !isRefusal(error))) return null;
    return { code: error.status === 500 ? "bug" : error.code, message: error.message };
  },
});

function ready(entries: readonly Entry[]): Entry[] {
  const unsent = inOrder(entries).filter(isUnsent);
  return unsent.filter(({ path, work }) => {
    // An open editor saves its text itself.
    if (work?.kind === "draftText") return path !== location.pathname;
    // Work is never submitted without one of its files.
    return work?.kind !== "submission" || !unsent.some((other) => other.path === path && other.file);
  });
}

/** Returns whether it was sent. */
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
    // The draft changed between two steps. The next attempt looks at it again.
    if (error instanceof CallError && error.code === "stale_version") return false;
    throw error;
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
