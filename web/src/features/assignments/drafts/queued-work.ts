/** Puts a draft's text, its files and its submission in the outbox while there is no network. */
import { useEffect, useState } from "react";
import type { Assignment, MySubmission } from "../../../client/contract.ts";
import { enqueue, isUnsent, outbox, useOutbox } from "../../../client/offline/outbox/outbox.ts";
import { findUnsavedText } from "../../../client/offline/outbox/unsaved-text.ts";
import { useIsOffline } from "../../../client/offline/use-device.ts";
import { forgetKey, keyFor } from "../../../shared/files/upload-keys.ts";
import type { Uploads } from "../../../shared/files/upload-queue.ts";
import { places } from "../../../shared/links/place-link.tsx";

type Address = Pick<Assignment, "courseId" | "assignmentId" | "title">;

export function assignmentPath({ courseId, assignmentId }: Address): string {
  return places.assignment(courseId, assignmentId);
}

/** What hasn't been sent for this assignment. */
export function useQueuedWork(assignment: Address) {
  const unsent = useOutbox(assignmentPath(assignment)).filter(isUnsent);
  return {
    files: unsent.flatMap(({ file }) => file ?? []),
    hasText: unsent.some(({ work }) => work?.kind === "draftText"),
    submission: unsent.find(({ work }) => work?.kind === "submission"),
  };
}

/** Moves files that can't be uploaded now to the outbox, where they outlive the page. Returns why that failed, or null. */
export function useQueuedUploads(assignment: Address, { queue, items }: Uploads): unknown {
  const isOffline = useIsOffline();
  const [error, setError] = useState<unknown>(null);
  const { assignmentId } = assignment;
  const path = assignmentPath(assignment);
  // A fully uploaded file may be in the draft already, so it isn't moved to the outbox, and keeps its idempotency key.
  const next = items.find(
    ({ state, sent, file }) => ["waiting", "sending"].includes(state) && sent < file.size,
  );
  useEffect(() => {
    if (!isOffline || next === undefined) return;
    const { id, file } = next;
    queue.pause(id);
    const work = { kind: "draftFile", assignmentId } as const;
    // An earlier upload of this file may have reached the draft.
    enqueue({ title: file.name, path, file, work }, { key: keyFor(next) }).then(() => {
      forgetKey(next);
      setError(null);
      queue.dismiss(id);
    }, setError);
  }, [isOffline, next, queue, path, assignmentId]);
  return error;
}

const textKey = (assignmentId: string) => `text of ${assignmentId}`;

/** Has the outbox save the text if the student leaves the page before the network is back. */
export async function queueText(assignment: Address): Promise<void> {
  const { assignmentId, title } = assignment;
  const entries = outbox
    .items()
    .filter((entry) => isUnsent(entry) && entry.path === assignmentPath(assignment));
  if (entries.some(({ work }) => work?.kind === "draftText" || work?.kind === "submission")) return;
  const work = { kind: "draftText", assignmentId } as const;
  await enqueue({ title, path: assignmentPath(assignment), work }, { key: textKey(assignmentId) });
}

export async function unqueueText(assignmentId: string): Promise<void> {
  const entry = outbox.items().find(({ id }) => id === textKey(assignmentId));
  if (entry !== undefined) await outbox.remove(entry);
}

interface OnScreen {
  readonly mine: MySubmission;
  readonly text: string;
  readonly queuedFiles: readonly File[];
}

export async function queueSubmission(
  assignment: Address,
  { mine, text, queuedFiles }: OnScreen,
): Promise<void> {
  const { assignmentId, title } = assignment;
  const { draft, submission, terms } = mine;
  const base = findUnsavedText(assignmentId)?.base ?? draft;
  const seen = {
    text: base.text,
    version: base.version,
    fileBytes: [...draft.files.map(({ file }) => file.bytes), ...queuedFiles.map(({ size }) => size)],
    attempt: submission?.attempts[0]?.attempt ?? 0,
    // Late work is better than none. But it could be worse than an attempt that was on time, so then the student decides.
    latePercent: submission?.isSubmitted ? (terms.lateCost?.latePercent ?? null) : undefined,
  };
  const work = { kind: "submission", assignmentId, seen } as const;
  await enqueue({ title, path: assignmentPath(assignment), text, work });
  await unqueueText(assignmentId);
}
