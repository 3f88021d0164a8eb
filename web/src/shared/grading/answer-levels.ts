/** The levels that a grader chooses for an answer, in a quiz or on paper. The browser keeps them until they're saved. */
import type { Grade } from "../../client/contract.ts";
import { textRows, useKeptState } from "../../ui/forms/draft.tsx";
import {
  type ChosenLevel,
  type ChosenLevels,
  type Criterion,
  chosenIn,
  rangeOf,
  sumOf,
} from "./chosen-levels.ts";

type Level = ChosenLevel & { readonly criterionId: string };

const listOf = (chosen: ChosenLevels): Level[] =>
  Object.entries(chosen).map(([criterionId, level]) => ({ ...level, criterionId }));

interface AnswerRubric {
  readonly criteria: readonly Criterion[];
  readonly pointsMax: number;
  /** The levels of the saved grade. */
  readonly saved: Grade["levels"];
  /** Whether the saved grade has points. */
  readonly isGraded: boolean;
}

/** `draft` says under which name and for which version they're kept. */
export function useAnswerLevels(
  draft: { readonly name: string; readonly version: number },
  { criteria, pointsMax, saved, isGraded }: AnswerRubric,
) {
  const initial = listOf(chosenIn(saved));
  const [levels, setLevels, draftVersion] = useKeptState<readonly Level[]>({
    ...draft,
    field: "levels",
    initial,
    parse: textRows<Level>(["criterionId", "levelId", "note"]),
  });
  const chosen: ChosenLevels = Object.fromEntries(levels.map((level) => [level.criterionId, level]));
  const rubricMax = criteria.reduce((sum, criterion) => sum + rangeOf(criterion).max, 0);
  return {
    chosen,
    choose: (next: ChosenLevels) => setLevels(listOf(next)),
    draftVersion,
    hasSameLevels: JSON.stringify(levels) === JSON.stringify(initial),
    // A grade that was given before the rubric was written stays as points, until someone chooses a level.
    usesRubric: criteria.length > 0 && (levels.length > 0 || !isGraded),
    rubricMax,
    /** Scaled to the question's points. */
    rubricPoints: (sumOf(criteria, chosen) * pointsMax) / (rubricMax || 1),
  };
}
