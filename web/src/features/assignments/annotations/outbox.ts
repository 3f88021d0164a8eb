/**
 * Changes to annotations are stored in the browser first, and sent from there until the school has them. Each names its
 * own submission and file, so it doesn't matter which student is open by then, or whether the page was reloaded.
 */
import { useEffect, useSyncExternalStore } from "react";
import { CallError, commandOnce, isRefusal } from "../../../client/client.ts";
import { queryClient } from "../../../client/data.ts";
import { draftOf, keepField } from "../../../client/drafts.ts";
import { Listeners } from "../../../client/listeners.ts";
import { pause, spread } from "../../../client/patience.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import type { Annotation, Target } from "./annotation.ts";

/** The latest unsent change of one annotation. */
export type Change = Target & {
  readonly assignmentId: string;
  readonly annotation: Annotation;
  readonly isRemoval: boolean;
  /** Why the school won't take it. It stays until the grader changes or deletes it. */
  readonly refusal?: string;
};

interface Outbox {
  readonly changes: readonly Change[];
  /** Whether the last attempt to send failed. */
  readonly isWaiting: boolean;
}

const draft = "annotations";
/** Waits for a pause in typing. */
const typingMs = 500;
const retryMs = 2_000;

let outbox: Outbox = { changes: [], isWaiting: false };
let timer: ReturnType<typeof setTimeout> | undefined;
const listeners = new Listeners();

/** Also resumes sending what an earlier visit has left. */
export function useOutbox(): Outbox {
  useEffect(sendSoon, []);
  return useSyncExternalStore(listeners.subscribe, () => outbox);
}

export function enqueue(change: Change): void {
  keepField(draft, change.annotation.annotationId, change);
  sendSoon();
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

function storedChanges(): Change[] {
  return Object.values(draftOf(draft)) as Change[];
}

function publish(isWaiting = outbox.isWaiting): void {
  outbox = { changes: storedChanges(), isWaiting };
  listeners.notify();
}

function sendSoon(): void {
  publish();
  clearTimeout(timer);
  // Tabs share the outbox. If two sent together, an older change could overwrite a newer one.
  timer = setTimeout(() => void navigator.locks.request("lyceum-annotations", sendAll), typingMs);
}

async function sendAll(): Promise<void> {
  for (;;) {
    const change = storedChanges().find(({ refusal }) => refusal === undefined);
    if (change === undefined) return publish(false);
    try {
      await send(change);
      settle(change, undefined);
    } catch (error) {
      askIfSignedOut(error);
      if (error instanceof CallError && isRefusal(error))
        settle(change, change.isRemoval ? undefined : { ...change, refusal: error.message });
      else {
        publish(true);
        await pause(spread(retryMs));
      }
    }
  }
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

/** Otherwise the note would vanish until the live update arrives. */
function showSent(read: readonly [string, Target], change: Change): void {
  queryClient.setQueryData<{ annotations: Annotation[] }>(
    read,
    (known) => known && { ...known, annotations: applyChanges(known.annotations, [change]) },
  );
}

/** Replaces a change that was sent, unless the grader has made a newer one since. */
function settle(sent: Change, next: Change | undefined): void {
  const { annotationId } = sent.annotation;
  if (JSON.stringify(draftOf(draft)[annotationId]) === JSON.stringify(sent))
    keepField(draft, annotationId, next);
  publish(false);
}
