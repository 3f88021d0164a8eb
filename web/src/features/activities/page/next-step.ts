/** Decides what the one filled button on an activity's page does. The order is the same for every kind. */
import type { Activity } from "../../../client/contract.ts";

/** A step that leads to a section of the page. */
interface SectionStep {
  readonly label: string;
  readonly address: string;
}

/** What only the kind knows. `false` means that nothing of that sort is left to do. */
export interface Steps {
  /** What must be done before it can be published, such as adding questions. */
  readonly prepare?: SectionStep | false;
  /** What staff must do to bring the work in, such as scanning it. */
  readonly collect?: SectionStep | false;
  /** Where grading goes on: an address that follows the activity's path, or a function that opens the grader. */
  readonly grade?: string | (() => void);
  /** What is left once all grades are out, such as releasing the correct answers. */
  readonly finish?: SectionStep | false;
}

export type NextStep =
  | ({ readonly name: "section" } & SectionStep)
  | { readonly name: "publish" }
  | { readonly name: "grade"; readonly count: number; readonly how: NonNullable<Steps["grade"]> }
  | { readonly name: "release"; readonly count: number };

interface Rights {
  readonly mayPublish: boolean;
  readonly mayRelease: boolean;
}

/** Null while staff have nothing to do. */
export function nextStepOf(
  { counts }: Pick<Activity, "counts">,
  { prepare, collect, grade, finish }: Steps,
  { mayPublish, mayRelease }: Rights,
): NextStep | null {
  const { submitted = 0, toGrade = 0, toRelease = 0 } = counts ?? {};
  if (prepare) return { name: "section", ...prepare };
  // An exam that was already written needs no announcement. Releasing its grades publishes it.
  if (mayPublish && submitted === 0) return { name: "publish" };
  if (collect) return { name: "section", ...collect };
  if (toGrade > 0 && grade !== undefined) return { name: "grade", count: toGrade, how: grade };
  if (!mayRelease) return null;
  if (toRelease > 0) return { name: "release", count: toRelease };
  return finish ? { name: "section", ...finish } : null;
}
