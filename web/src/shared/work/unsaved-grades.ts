/** Grading forms keep unsaved changes in the browser. The Release dialog uses this to warn about them. */
import { useEffect } from "react";
import { hasDraft } from "../../ui/forms/draft.tsx";

/** The graders that this tab has shown, by the name of their draft. */
const opened = new Map<string, { readonly activityId: string; readonly href: string }>();

/** Every grader calls this with the name of its draft. */
export function useUnsavedGrade(activityId: string, draft: string): void {
  useEffect(
    () => void opened.set(draft, { activityId, href: location.pathname + location.search }),
    [activityId, draft],
  );
}

/** The addresses of the graders in which changes to this activity's grades wait to be saved. */
export function unsavedGrades(activityId: string): string[] {
  return [...opened].flatMap(([draft, grader]) =>
    grader.activityId === activityId && hasDraft(draft) ? grader.href : [],
  );
}
