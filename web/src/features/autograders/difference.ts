/** How a failed test's output, or a function's value, differs from the expected one. */
import { diffArrays } from "diff";
import { isSameLine } from "../../../../src/shared/close-numbers.ts";
import type { TestResult } from "../../client/contract.ts";

export type TestDifference = NonNullable<TestResult["difference"]>;

/** The keys of the texts for its parts. */
export const labelsOf = ({ isForFunction }: TestDifference) =>
  isForFunction
    ? ({
        input: "tests.call",
        expected: "tests.expectedValue",
        actual: "tests.actualValue",
        nothing: "tests.noValue",
      } as const)
    : ({
        input: "tests.input",
        expected: "tests.expected",
        actual: "tests.actual",
        nothing: "tests.nothing",
      } as const);

const linesOf = (output: string) => (output === "" ? [] : output.split("\n"));

/** The lines of each side, and whether the other side lacks them. Numbers within the tolerance are no difference. */
export function comparedLines({ expected, actual, firstLine, tolerance = 0 }: TestDifference) {
  const changes = diffArrays(linesOf(expected), linesOf(actual), {
    comparator: (one, other) => isSameLine(one, other, tolerance),
  });
  function sideOf(output: string, other: "added" | "removed") {
    const marks = changes
      .filter((change) => !change[other])
      .flatMap(({ value, added, removed }) => value.map(() => added || removed));
    return linesOf(output).map((line, at) => ({
      line,
      number: firstLine + at,
      isChanged: marks[at] === true,
    }));
  }
  return { expected: sideOf(expected, "added"), actual: sideOf(actual, "removed") };
}
