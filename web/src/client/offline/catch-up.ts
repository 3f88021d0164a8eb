/** Watches for the network to return. Then it sends the outbox, loads the page again and updates what is saved. */
import { hourMs } from "../../../../src/base/time-units.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { isDenied, readOnce } from "../client.ts";
import { connection, onConnection } from "../connection.ts";
import { queryClient } from "../data.ts";
import { isHeld } from "../live/editing.ts";
import { callPausesMs, spread } from "../patience.ts";
import { askIfSignedOut } from "../session.ts";
import { isOwnerHere, updatedKey } from "./device.ts";
import { removeOldEntries } from "./forget.ts";
import { groupEntries, outbox } from "./outbox/outbox.ts";
import { offlineOutbox } from "./outbox/send-outbox.ts";
import { keepModule } from "./saved/keep-module.ts";
import { keptModules, removeCourse, trimOpened } from "./saved/kept-modules.ts";
import { unlessRefused } from "./saved/module-download.ts";
import { hasOutdatedReads, markReadsCurrent } from "./saved/read-or-recall.ts";
import { saveApp } from "./saved/saved-app.ts";
import { listSavedReads } from "./saved/saved-reads.ts";
import "./messages.ts";

const longPauseMs = 15_000;
/** Lets the page finish loading first. */
const updateDelayMs = 3_000;

/** Runs until `signal` is aborted. */
export function catchUp(signal: AbortSignal): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isRunning = false;
  let failures = 0;

  function schedule(): void {
    if (isRunning || timer !== undefined || signal.aborted) return;
    if (connection() !== "lost" && !hasOutdatedReads() && offlineOutbox.sendable(outbox.items()).length === 0)
      failures = 0;
    else timer = setTimeout(() => void run(), spread(callPausesMs[failures++] ?? longPauseMs));
  }

  async function run(): Promise<void> {
    clearTimeout(timer);
    timer = undefined;
    if (isRunning) return;
    isRunning = true;
    await reconnect(signal).catch(askIfSignedOut);
    isRunning = false;
    schedule();
  }

  // This also runs on `offline`, because a failed request is how the page finds out that the network is gone.
  for (const event of ["online", "offline"]) addEventListener(event, () => void run(), { signal });
  const stops = [
    onConnection(schedule),
    outbox.subscribe(schedule),
    queryClient.getQueryCache().subscribe(schedule),
  ];
  const updating = setTimeout(() => void updateDevice(signal), updateDelayMs);
  signal.addEventListener("abort", () => {
    for (const stop of stops) stop();
    clearTimeout(timer);
    clearTimeout(updating);
  });
  if (navigator.onLine) schedule();
  else void run();
}

/** Rejects if the school can't be reached. */
async function reconnect(signal: AbortSignal): Promise<void> {
  await readOnce("identity.whoAmI", {}, signal);
  const wasOffline = hasOutdatedReads();
  markReadsCurrent();
  if (wasOffline) reloadReads();
  const { sent } = await offlineOutbox.sendAll();
  if (sent.length > 0) {
    reloadReads();
    const submission = sent.find(({ work }) => work.kind === "submission");
    toast(
      submission === undefined
        ? text("outbox.sentNow", { count: groupEntries(sent).length })
        : text("outbox.submittedNow", { title: submission.title }),
    );
  }
  // Sending may have used up practice rounds and changed drafts, so what is saved on the device is due for an update.
  if (sent.length > 0) localStorage.removeItem(updatedKey);
  if (wasOffline) void updateDevice(signal, { wasOffline });
}

/** Like a live update, this leaves alone what people are editing. */
function reloadReads(): void {
  void queryClient.invalidateQueries({
    predicate: ({ meta, state }) => (meta?.live !== undefined || state.error !== null) && !isHeld(state.data),
  });
}

/** Saves a new release. About once an hour, it also checks what is saved. If this fails, the next visit tries again. */
async function updateDevice(signal: AbortSignal, { wasOffline = false } = {}): Promise<void> {
  await navigator.locks
    .request(updatedKey, async () => {
      if (!isOwnerHere() || connection() === "lost") return;
      // A device without room for the app still has to remove what it must no longer have.
      await saveApp().catch(() => {});
      const isDue = Math.abs(Date.now() - Number(localStorage.getItem(updatedKey))) > hourMs;
      if (isDue || wasOffline) await removeLostCourses(signal);
      if (!isDue) return;
      await Promise.all([trimOpened(), removeOldEntries()]);
      for (const module of await keptModules.load()) await unlessRefused(keepModule(module, { signal }));
      if (isOwnerHere()) localStorage.setItem(updatedKey, String(Date.now()));
    })
    .catch(() => {});
}

async function removeLostCourses(signal: AbortSignal): Promise<void> {
  const saved = [...(await listSavedReads()), ...(await keptModules.load())];
  for (const courseId of new Set(saved.map((each) => each.courseId).filter((id) => id !== "")))
    await readOnce("courses.getCourse", { courseId }, signal).catch(async (error: unknown) => {
      if (!isDenied(error)) throw error;
      await removeCourse(courseId);
    });
}
