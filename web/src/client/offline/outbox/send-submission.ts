/** Sends the text and files of a draft, and submits it. */

import { uploadFile } from "../../../shared/files/upload-file.ts";
import { CallError, command, readOnce } from "../../client.ts";
import type { MySubmission } from "../../contract.ts";
import type { Entry, SeenDraft } from "./outbox.ts";
import { conflictsWith, findUnsavedText, forgetUnsavedText } from "./unsaved-text.ts";

/** The code of the problem when the draft is no longer what the student saw. */
const changedElsewhere = "changed_elsewhere";

const conflict = () => new CallError({ status: 409, code: changedElsewhere, message: "" });

export async function sendDraftText(assignmentId: string, signal: AbortSignal): Promise<void> {
  const unsaved = findUnsavedText(assignmentId);
  if (unsaved === null) return;
  const { draft } = await loadOwnWork(assignmentId, signal);
  if (conflictsWith(unsaved, draft)) throw conflict();
  await saveText(assignmentId, unsaved.text, draft, signal);
  forgetUnsavedText(assignmentId, unsaved.text);
}

/** An upload that was cut off continues where it stopped. The key belongs to the file's content, not to the upload. */
export async function sendDraftFile(assignmentId: string, file: File, key: string): Promise<void> {
  await uploadFile(file, (uploadId) => command("assignments.addDraftFile", { assignmentId, uploadId }, key));
}

/**
 * Safe to repeat without a key, also after the school has forgotten it: this looks at what has arrived, and the draft's
 * version lets only one of two requests through.
 */
export async function sendSubmission(
  { text = "", queuedAt }: Entry,
  { assignmentId, seen }: { readonly assignmentId: string; readonly seen: SeenDraft },
  signal: AbortSignal,
): Promise<void> {
  const mine = await loadOwnWork(assignmentId, signal);
  const step = nextStep(mine, text, seen);
  if (step === "conflict") throw conflict();
  if (step === "submit") {
    const version = await saveText(assignmentId, text, mine.draft, signal);
    const input = { assignmentId, version, seenLatePercent: seen.latePercent };
    await command("assignments.submitDraft", { ...input, queuedAt }, undefined, signal).catch(
      (error: unknown) => {
        // A clock that is years off must not cost the submission.
        if (!(error instanceof CallError) || error.problems.length === 0) throw error;
        return command("assignments.submitDraft", input, undefined, signal);
      },
    );
  }
  forgetUnsavedText(assignmentId, text);
}

function nextStep({ submission, draft }: MySubmission, text: string, seen: SeenDraft) {
  const hasSeenFiles = (files: readonly { readonly bytes: number }[]) =>
    String(files.map(({ bytes }) => bytes).sort()) === String(seen.fileBytes.toSorted());
  const newer = submission?.attempts.filter(({ attempt }) => attempt > seen.attempt) ?? [];
  if (newer.some((attempt) => (attempt.text ?? "").trim() === text.trim() && hasSeenFiles(attempt.files)))
    return "done";
  const isAsSeen =
    !conflictsWith({ text, base: seen }, draft) && hasSeenFiles(draft.files.map(({ file }) => file));
  return newer.length === 0 && isAsSeen ? "submit" : "conflict";
}

async function loadOwnWork(assignmentId: string, signal: AbortSignal): Promise<MySubmission> {
  return (await readOnce("assignments.getMySubmission", { assignmentId }, signal)).output;
}

/** Returns the draft's version afterwards. */
async function saveText(
  assignmentId: string,
  text: string,
  draft: MySubmission["draft"],
  signal: AbortSignal,
) {
  const { version } = draft;
  if (draft.text === text) return version;
  return (await command("assignments.saveDraft", { assignmentId, text, version }, undefined, signal)).version;
}
