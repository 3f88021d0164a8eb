/** What a grader has entered for one submission. The browser keeps it until it's saved. */
import { useEffect, useState } from "react";
import { readNumber } from "../../../../src/base/typed-number.ts";
import type { SubmittedWork } from "../../client/contract.ts";
import { draftOf, forgetDraft, keepField, onReplaced } from "../../client/drafts.ts";

export interface ChosenLevel {
  readonly levelId: string;
  readonly note: string;
}

export interface GradeDraft {
  readonly points: string;
  /** By the criterion's id. */
  readonly levels: Readonly<Record<string, ChosenLevel>>;
  readonly feedback: string;
  /** Why the grade changed. */
  readonly reason: string;
  /** The version and attempt that the grader saw while typing. */
  readonly version: number;
  readonly attempt: number;
}

const field = "grade";

/** The name under which the browser keeps the draft. */
export function gradeDraftName(submissionId: string): string {
  return `grade:${submissionId}`;
}

export function savedGrade({ grade, version, attempt }: SubmittedWork): GradeDraft {
  return {
    points: grade ? String(grade.rawPoints) : "",
    levels: Object.fromEntries(
      (grade?.levels ?? []).map(({ criterionId, levelId, note }) => [criterionId, { levelId, note }]),
    ),
    feedback: grade?.feedback ?? "",
    reason: "",
    version,
    attempt,
  };
}

/** The draft for a submission or peer review, whether it has unsaved changes, and how to change or reset it. */
export function useGradeDraft(id: string, saved: GradeDraft) {
  const name = gradeDraftName(id);
  const [typed, setTyped] = useState<GradeDraft | null>(() => kept(name));
  useEffect(() => onReplaced(name, () => setTyped(kept(name))), [name]);

  function change(part: Partial<GradeDraft>) {
    const next = { ...(typed ?? saved), ...part };
    setTyped(next);
    keepField(name, field, next);
  }

  function settle() {
    setTyped(null);
    forgetDraft(name);
  }
  return { draft: typed ?? saved, isDirty: typed !== null, change, settle };
}

function kept(name: string): GradeDraft | null {
  const draft = draftOf(name)[field] as Partial<GradeDraft> | undefined;
  const { points, feedback, version, levels = {}, reason = "", attempt } = draft ?? {};
  return typeof points === "string" &&
    typeof feedback === "string" &&
    typeof version === "number" &&
    typeof attempt === "number"
    ? { points, feedback, version, levels, reason, attempt }
    : null;
}

/** Returns null if the points aren't allowed or can be read in two ways. */
export function pointsOf(typed: string, max: number): number | null {
  const read = readNumber(typed);
  if (read.kind !== "number" || read.value < 0 || read.value > max) return null;
  return Math.abs(read.value * 100 - Math.round(read.value * 100)) < 1e-6 ? read.value : null;
}
