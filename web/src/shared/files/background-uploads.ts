/** Uploads that continue while people visit other pages of the app. */
import { useEffect, useSyncExternalStore } from "react";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import { type Finish, isBusy, UploadQueue, type Uploads } from "./upload-queue.ts";
import "../messages.ts";

const queues = new Map<string, UploadQueue>();
/** The queues whose list is on the screen. The others report a failure in a toast. */
const shown = new Set<UploadQueue>();

addEventListener("beforeunload", (event) => {
  if ([...queues.values()].some((queue) => queue.items().some(isBusy))) event.preventDefault();
});

/**
 * Like `useUploads`, but the queue outlives the component, and the next component with the same `name` gets it back.
 * So `finish` must not depend on the component's state.
 */
export function useBackgroundUploads(name: string, finish: Finish): Omit<Uploads, "pending"> {
  const queue = backgroundQueue(name);
  useEffect(() => {
    queue.finish = finish;
  });
  useEffect(() => {
    shown.add(queue);
    return () => void shown.delete(queue);
  }, [queue]);
  return { queue, items: useSyncExternalStore(queue.subscribe, queue.items) };
}

/** The queue with this name, for code that adds files and leaves showing them to a component. */
export function backgroundQueue(name: string): UploadQueue {
  return queues.get(name) ?? createQueue(name);
}

function createQueue(name: string): UploadQueue {
  const queue = new UploadQueue();
  let knownFailures = new Set<string>();
  queue.subscribe(() => {
    const failed = queue.items().filter(({ state }) => state === "failed");
    const latest = failed.find(({ id }) => !knownFailures.has(id));
    knownFailures = new Set(failed.map(({ id }) => id));
    if (latest !== undefined && !shown.has(queue))
      toast(text("upload.announceFailed", { name: latest.file.name }), undefined, { stays: true });
  });
  queues.set(name, queue);
  return queue;
}
