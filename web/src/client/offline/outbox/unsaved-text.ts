/** The text of a submission that the server doesn't have yet. The editor and the outbox both save it from here. */
import { draftOf, forgetDraft, keepField } from "../../drafts.ts";

/** The server's draft at the time when the student changed it. */
export interface DraftBase {
  readonly text: string;
  readonly version: number;
}

export interface UnsavedText {
  readonly text: string;
  /** Null if the browser only has the text. */
  readonly base: DraftBase | null;
}

/** The name under which the browser keeps it. */
export function submissionDraftName(assignmentId: string): string {
  return `submission:${assignmentId}`;
}

export function findUnsavedText(assignmentId: string): UnsavedText | null {
  const { text, baseText, baseVersion } = draftOf(submissionDraftName(assignmentId));
  if (typeof text !== "string") return null;
  const hasBase = typeof baseText === "string" && typeof baseVersion === "number";
  return { text, base: hasBase ? { text: baseText, version: baseVersion } : null };
}

/** Without `base`, the earlier one stays. */
export function keepUnsavedText(assignmentId: string, text: string, base?: DraftBase): void {
  const name = submissionDraftName(assignmentId);
  keepField(name, "text", text);
  if (base === undefined || findUnsavedText(assignmentId)?.base?.version === base.version) return;
  keepField(name, "baseText", base.text);
  keepField(name, "baseVersion", base.version);
}

/** Call this when the server has `saved`. A different text stays: people may have gone on typing, also in another window. */
export function forgetUnsavedText(assignmentId: string, saved: string): void {
  if (findUnsavedText(assignmentId)?.text === saved) forgetDraft(submissionDraftName(assignmentId));
}

/** Whether saving it would overwrite what was written on another device in the meantime. */
export function conflictsWith({ text, base }: UnsavedText, server: DraftBase): boolean {
  return base !== null && server.version > base.version && server.text !== base.text && server.text !== text;
}
