/** What belongs to this tab: its name, and the queues that keep sending when people go to another page. */
import { CallError, commandOnce } from "../../../client/client.ts";
import { queryClient } from "../../../client/data.ts";
import { draftOf, keepField } from "../../../client/drafts.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import { type Answer, AnswerQueue } from "./answer-queue.ts";

const tabKey = "lyceum-tab";
const queues = new Map<string, AnswerQueue>();

/**
 * This tab's id, which survives a reload. It's only in storage during the reload, because a duplicated tab gets a copy of the
 * storage.
 */
export const tab = sessionStorage.getItem(tabKey) ?? crypto.randomUUID();
sessionStorage.removeItem(tabKey);
addEventListener("pagehide", () => sessionStorage.setItem(tabKey, tab));
addEventListener("pageshow", () => sessionStorage.removeItem(tabKey));

/** The draft with the unsent answers of an attempt. */
export const draftNameOf = (attemptId: string): string => `attempt:${attemptId}`;

export function queueOf(attemptId: string): AnswerQueue {
  const queue = queues.get(attemptId) ?? createQueue(attemptId);
  queues.set(attemptId, queue);
  return queue;
}

function createQueue(attemptId: string): AnswerQueue {
  const draft = draftNameOf(attemptId);
  async function send(answer: Answer, signal: AbortSignal) {
    try {
      await commandOnce("quizzes.saveAnswer", { ...answer, attemptId, tab }, signal);
    } catch (error) {
      askIfSignedOut(error);
      if (error instanceof CallError && error.code.startsWith("attempt_"))
        void queryClient.invalidateQueries({ queryKey: ["quizzes.getAttemptStatus"] });
      throw error;
    }
  }
  const queue = new AnswerQueue({
    send,
    // Unknown errors count as temporary, because a Wi-Fi login page can answer with anything.
    isPassing: (error) =>
      !(error instanceof CallError) ||
      error.code === "unknown" ||
      error.code === "attempt_needs_school_network" ||
      [0, 401, 429].includes(error.status) ||
      error.status >= 500,
    kept: (position) => draftOf(draft)[position] as Answer | undefined,
    keep: (position, answer) => keepField(draft, String(position), answer),
  });
  for (const event of ["online", "visibilitychange"]) addEventListener(event, () => void queue.flush());
  addEventListener("beforeunload", (event) => {
    if (queue.entries().some(({ state }) => state === "saving" || state === "waiting"))
      event.preventDefault();
  });
  return queue;
}
