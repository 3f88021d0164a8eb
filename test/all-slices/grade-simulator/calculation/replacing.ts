/** Work that replaces other work: make-ups first, and then better grades. */
import { rounded } from "./points.ts";
import type { Work } from "./record.ts";
import type { Counted } from "./total.ts";

/** A grade, or a zero for missing work, with the work whose settings apply to it. */
interface Placed extends Counted {
  readonly place: Work;
  readonly isMissing: boolean;
}

/** "A make-up replaces nothing while it is left out of the total." */
export const originalOf = ({ replaces, isCounted }: Work) =>
  replaces?.isMakeUp && isCounted ? replaces.works[0] : undefined;

/** The work that can count for a student, each with the work whose place it takes. That's usually itself. */
export function placesOf(works: readonly Work[], hasMakeUp: (makeUp: Work) => boolean): Map<Work, Work> {
  const holders = works
    .filter((work) => !originalOf(work))
    .map((place) => {
      const makeUp = works.findLast((work) => originalOf(work) === place && hasMakeUp(work));
      return [makeUp ?? place, place] as const;
    });
  return new Map(holders);
}

/** "The percentage is kept. If either is extra credit, the make-up keeps its own points and maximum." */
export function inPlaceOf(place: Work, { maximum }: Work, earned: number) {
  if (place.maximum === 0 || maximum === 0) return { earned, possible: maximum };
  return { earned: rounded((earned / maximum) * place.maximum), possible: place.maximum };
}

/** The grades after every combination of what could replace what. */
export function choicesOfBetterGrades(grades: readonly Placed[]): (readonly Placed[])[] {
  let choices = [grades];
  for (const { place, earned, possible, isMissing } of grades) {
    const { replaces } = place;
    if (!replaces || replaces.isMakeUp || isMissing || possible === 0) continue;
    const raised = (grade: Placed) => ({
      ...grade,
      earned: Math.max(grade.earned, rounded((earned / possible) * grade.possible)),
    });
    choices = choices.flatMap((choice) =>
      replaces.works.map((other) => choice.map((grade) => (grade.place === other ? raised(grade) : grade))),
    );
  }
  return choices;
}
