/** Two graders: who is first and who second, and what they see of each other before they agree. */
import { Refusal } from "#kernel/declare/errors.ts";
import type { MarkerPlace, Marking } from "./grading-schema.ts";
import type { Markers } from "./grading-settings.ts";

export interface MarkGiven {
  readonly place: MarkerPlace;
  readonly markerId: string;
}

/** The place of the grade that `markerId` gives now. Refuses people who can't grade this, or can't yet. */
export function placeFor(
  markerId: string,
  {
    marking,
    markers,
    given,
  }: { readonly marking: Marking; readonly markers: Markers; readonly given: readonly MarkGiven[] },
): MarkerPlace {
  const own = given.find((mark) => mark.markerId === markerId);
  if (own !== undefined) return own.place;
  const mayBe = (place: MarkerPlace) =>
    (markers[place].length === 0 || markers[place].includes(markerId)) &&
    !given.some((mark) => mark.place === place);
  if (mayBe("first")) return "first";
  if (!mayBe("second"))
    throw new Refusal(
      "not_marker",
      "Two other people grade this submission. Ask an instructor to add you as a grader.",
      {
        kind: "forbidden",
      },
    );
  if (marking === "second_reads_first" && !given.some(({ place }) => place === "first"))
    throw new Refusal("first_mark_missing", "The first grader hasn't graded this submission yet.", {
      kind: "failed_precondition",
    });
  return "second";
}

/** The places whose grades `viewerId` can see. Blind graders see each other's once both exist. */
export function placesSeenBy(
  viewerId: string,
  { marking, given }: { readonly marking: Marking; readonly given: readonly MarkGiven[] },
): MarkerPlace[] {
  const areBoth = given.length === 2;
  return given
    .filter(({ place, markerId }) => {
      if (markerId === viewerId || areBoth) return true;
      return marking === "second_reads_first" && place === "first";
    })
    .map(({ place }) => place);
}

/** Refuses to agree before both have graded the latest attempt. */
export function requireBothMarks(
  given: readonly (MarkGiven & { readonly attempt: number })[],
  attempt: number,
): void {
  for (const place of ["first", "second"] as const) {
    const mark = given.find((each) => each.place === place);
    if (mark === undefined || mark.attempt < attempt)
      throw new Refusal(
        "marks_missing",
        `The ${place === "first" ? "first" : "second"} grader hasn't graded ${mark === undefined ? "this submission" : "the latest attempt"} yet, so there is nothing to agree on with the ${place === "first" ? "second" : "first"}.`,
        { kind: "failed_precondition" },
      );
  }
}
