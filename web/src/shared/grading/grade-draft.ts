/** What a grader has entered for one submission. The browser keeps it until it's saved. */
import { useEffect, useState } from "react";
import type { Grade, SubmittedWork } from "../../client/contract.ts";
import { draftOf, forgetDraft, keepField, onReplaced } from "../../client/drafts.ts";
import { type ChosenLevels, chosenIn } from "./chosen-levels.ts";

export interface GradeDraft {
  readonly points: string;
  readonly levels: ChosenLevels;
  readonly deductionIds: readonly string[];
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

/** A saved grade as a draft. With two graders, `grade` can be the grader's own instead of the final one. */
export function savedGrade(
  { version, attempt }: SubmittedWork,
  grade: Pick<Grade, "startPoints" | "levels" | "deductions" | "feedback"> | null,
): GradeDraft {
  return {
    points: grade ? String(grade.startPoints) : "",
    levels: chosenIn(grade?.levels ?? []),
    deductionIds: (grade?.deductions ?? []).map(({ deductionId }) => deductionId),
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
  const { points, feedback, version, levels = {}, deductionIds = [], reason = "", attempt } = draft ?? {};
  return typeof points === "string" &&
    typeof feedback === "string" &&
    typeof version === "number" &&
    typeof attempt === "number"
    ? { points, feedback, version, levels, deductionIds, reason, attempt }
    : null;
}
