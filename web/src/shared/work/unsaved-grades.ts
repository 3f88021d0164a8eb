/** Grading forms keep unsaved changes in the browser. The Release dialog uses this to warn about them. */
import { useEffect } from "react";
import { attempt } from "../../client/drafts.ts";
import { hasDraft } from "../../ui/forms/draft.tsx";

interface Grader {
  readonly activityId: string;
  readonly draft: string;
  readonly href: string;
}

/** The addresses of open grading pages are stored like their drafts, so that the warning survives a reload. */
const storageKey = "lyceum-graders";

/** Other tabs may show grading pages that have no draft yet, so the latest of those are kept too. */
const recentMax = 10;

const storedGraders = (): Grader[] =>
  attempt(() => JSON.parse(localStorage.getItem(storageKey) ?? "[]") as Grader[]) ?? [];

/** Every grading page calls this with the name of its draft. */
export function useUnsavedGrade(activityId: string, draft: string): void {
  useEffect(() => {
    const others = storedGraders()
      .filter((grader) => grader.draft !== draft)
      .filter((grader, at) => at < recentMax || hasDraft(grader.draft));
    const own = { activityId, draft, href: location.pathname + location.search };
    attempt(() => localStorage.setItem(storageKey, JSON.stringify([own, ...others])));
  }, [activityId, draft]);
}

/** The addresses of the grading pages on which changes to this activity's grades wait to be saved. */
export function unsavedGrades(activityId: string): string[] {
  return storedGraders().flatMap((grader) =>
    grader.activityId === activityId && hasDraft(grader.draft) ? grader.href : [],
  );
}
