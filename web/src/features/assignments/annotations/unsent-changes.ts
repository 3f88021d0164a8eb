/**
 * Changes to annotations are stored in the browser first, and sent from there until the school has them. Each names its
 * own submission and file, so it doesn't matter which student is open by then, or whether the page was reloaded.
 */
import { useEffect, useSyncExternalStore } from "react";
import { CallError, commandOnce, isRefusal } from "../../../client/client.ts";
import { queryClient } from "../../../client/data.ts";
import { draftOf, keepField } from "../../../client/drafts.ts";
import { LocalList, Outbox, type Queued, queued } from "../../../client/outbox.ts";
import { spread } from "../../../client/patience.ts";
import type { Annotation, Target } from "./annotation.ts";

type Edit = Target & {
  readonly assignmentId: string;
  readonly annotation: Annotation;
  readonly isRemoval: boolean;
};

/** The latest unsent edit of one annotation. If the school refuses it, it stays until the grader changes or deletes it. */
export type Change = Edit & Queued;

const draft = "annotations";
/** Waits for a pause in typing. */
const typingMs = 500;
const retryMs = 2_000;
/** How long a list of notes that was asked for before a change could still arrive. */
const staleListMs = 10_000;

const list = new LocalList<Change>({
  read: () => (draftOf(draft).changes ?? []) as Change[],
  write: (changes) => keepField(draft, "changes", changes.length > 0 ? changes : undefined),
});
/**
 * Changes that were just sent, which pages keep applying. Otherwise a note could briefly vanish or show older text while someone
 * types in it.
 */
const justSent = new LocalList<Change>();
const outbox = new Outbox<Change>({
  list,
  lock: "lyceum-annotations",
  async send(change) {
    try {
      await send(change);
      justSent.add(change);
      setTimeout(() => justSent.remove(change), staleListMs);
    } catch (error) {
      if (!change.isRemoval || !isRefusal(error)) throw error;
    }
    list.remove(change);
    return true;
  },
  problemOf: (error) =>
    error instanceof CallError && isRefusal(error) ? { code: error.code, message: error.message } : null,
});
let timer: ReturnType<typeof setTimeout> | undefined;
/** Whether the last attempt to send failed. */
let isWaiting = false;

/** Also resumes sending what an earlier visit has left. */
export function useUnsentChanges(): { readonly changes: readonly Change[]; readonly isWaiting: boolean } {
  useEffect(() => {
    list.load();
    sendAfter(typingMs);
  }, []);
  return {
    changes: useSyncExternalStore(list.subscribe, list.items),
    isWaiting: useSyncExternalStore(list.subscribe, () => isWaiting),
  };
}

/** The changes that the school has, but that a loaded list of notes may still lack. Oldest first. */
export const useJustSent = () => useSyncExternalStore(justSent.subscribe, justSent.items);

/** Replaces an earlier edit of the same annotation, even one that is being sent. */
export function enqueue(edit: Edit): void {
  const change = { ...edit, ...queued() };
  const earlier = list
    .load()
    .find(({ annotation }) => annotation.annotationId === edit.annotation.annotationId);
  if (earlier === undefined) list.add(change);
  else list.update(earlier, change);
  sendAfter(typingMs);
}

/** The annotations as they will be after these changes. */
export function applyChanges(saved: readonly Annotation[], changes: readonly Change[]): Annotation[] {
  const byId = new Map(saved.map((each) => [each.annotationId, each]));
  for (const { annotation, isRemoval } of changes) {
    if (isRemoval) byId.delete(annotation.annotationId);
    else byId.set(annotation.annotationId, annotation);
  }
  return [...byId.values()];
}

function sendAfter(ms: number): void {
  clearTimeout(timer);
  timer = setTimeout(async () => {
    isWaiting = (await outbox.sendAll()).wasInterrupted;
    list.load();
    if (isWaiting) sendAfter(spread(retryMs));
  }, ms);
}

/** All of these commands are safe to repeat. */
async function send(change: Change): Promise<void> {
  const { annotationId, sha256, shape, comment } = change.annotation;
  const note = { annotationId, sha256, shape, comment };
  if ("reviewId" in change) {
    const { reviewId } = change;
    if (change.isRemoval) await commandOnce("reviews.removeReviewNote", { reviewId, annotationId });
    else await commandOnce("reviews.saveReviewNote", { reviewId, ...note });
    showSent(["reviews.getReview", { reviewId }], change);
  } else {
    const { submissionId } = change;
    if (change.isRemoval) await commandOnce("assignments.removeAnnotation", { submissionId, annotationId });
    else await commandOnce("assignments.saveAnnotation", { submissionId, ...note });
    showSent(["assignments.listAnnotations", { submissionId }], change);
  }
}

/** Applies a sent change to the cached list of notes. Otherwise the note would be missing if no live update arrives. */
function showSent(read: readonly [string, Target], change: Change): void {
  queryClient.setQueryData<{ annotations: Annotation[] }>(
    read,
    (known) => known && { ...known, annotations: applyChanges(known.annotations, [change]) },
  );
}
