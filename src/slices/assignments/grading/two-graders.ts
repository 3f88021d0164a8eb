/** Two graders: who is first and who second, and what they see of each other before they agree. */
import { Refusal } from "#kernel/declare/errors.ts";
import type { GraderPlace, GradingWorkflow } from "./grading-schema.ts";
import type { Graders } from "./grading-settings.ts";

export interface TakenPlace {
  readonly place: GraderPlace;
  readonly graderId: string;
  readonly attempt: number;
}

/** The place of the grade that `graderId` gives now. Refuses people who can't grade this, or can't yet. */
export function placeFor(
  graderId: string,
  {
    workflow,
    graders,
    given,
  }: { readonly workflow: GradingWorkflow; readonly graders: Graders; readonly given: readonly TakenPlace[] },
): GraderPlace {
  const own = given.find((grade) => grade.graderId === graderId);
  if (own !== undefined) return own.place;
  const mayBe = (place: GraderPlace) =>
    (graders[place].length === 0 || graders[place].includes(graderId)) &&
    !given.some((grade) => grade.place === place);
  if (mayBe("first")) return "first";
  if (!mayBe("second"))
    throw new Refusal(
      "not_grader",
      "Two other people grade this submission. Ask an instructor to add you as a grader.",
      {
        kind: "forbidden",
      },
    );
  if (workflow === "second_reads_first" && !given.some(({ place }) => place === "first"))
    throw new Refusal("first_grade_missing", "The first grader hasn't graded this submission yet.", {
      kind: "failed_precondition",
    });
  return "second";
}

/** The places whose grades `viewerId` can see. Blind graders see each other's once both have graded the same attempt. */
export function placesSeenBy(
  viewerId: string,
  { workflow, given }: { readonly workflow: GradingWorkflow; readonly given: readonly TakenPlace[] },
): GraderPlace[] {
  const areBoth = given.length === 2 && given[0]?.attempt === given[1]?.attempt;
  return given
    .filter(({ place, graderId }) => {
      if (graderId === viewerId || areBoth) return true;
      return workflow === "second_reads_first" && place === "first";
    })
    .map(({ place }) => place);
}

/** Refuses to agree before both have graded this very attempt. */
export function requireBothGrades(given: readonly TakenPlace[], attempt: number): void {
  for (const place of ["first", "second"] as const) {
    const grade = given.find((each) => each.place === place);
    if (grade === undefined || grade.attempt !== attempt)
      throw new Refusal(
        "grades_missing",
        `The ${place === "first" ? "first" : "second"} grader hasn't graded ${grade === undefined ? "this submission" : "this attempt"} yet, so there is nothing to agree on with the ${place === "first" ? "second" : "first"}.`,
        { kind: "failed_precondition" },
      );
  }
}
