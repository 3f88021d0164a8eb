/** Tests from the form. Outputs are compared here, so the expected ones never get near the student's code. */

import type { NamedFile } from "#engines/sandbox/pack-files.ts";
import type { Execution, Runner } from "#engines/sandbox/port.ts";
import { translatable } from "#shared/languages.ts";
import { valueMark } from "../programs/calls.ts";
import { firstDifference, isSameValue, linesOf } from "../programs/compare.ts";
import { findProgram } from "../programs/find-program.ts";
import { programOrderOf } from "../programs/program-order.ts";
import { promptMark } from "../programs/python-driver.ts";
import {
  noResults,
  type ProgramTests,
  type Results,
  shortened,
  type TestFailure,
  type TestResult,
  TestVisibility,
  textLengthFor,
} from "../stored-values.ts";
import type { AutograderRow } from "../tables.ts";

/** Shown before the first line that differs, if the outputs are long. */
const contextLines = 3;

type Reading = Pick<ProgramTests, "language" | "isForFunction"> & {
  /** Whether the prompts of Python's `input` are part of the output. */
  readonly withPrompts?: boolean;
};

/** `answer` is what a test compares: the output, or a function's value. `rest` is whatever else the code printed. */
export function answerOf(
  { language, isForFunction, withPrompts }: Reading,
  { ending, status, stdout, stderr }: Execution,
) {
  const failure: TestFailure | null = ending !== "exited" ? ending : status !== 0 ? "crash" : null;
  if (!isForFunction) {
    const parts = language === "python" ? stdout.split(promptMark) : [stdout];
    return { failure, answer: parts.filter((_, at) => withPrompts || at % 2 === 0).join(""), rest: stderr };
  }
  const parts = stdout.split(valueMark);
  const [answer = ""] = parts.length < 3 ? [] : parts.splice(-2, 1);
  return { failure, answer, rest: parts.join("") + stderr };
}

function resultOf(
  program: ProgramTests & Reading,
  test: ProgramTests["tests"][number],
  execution: Execution | undefined,
): TestResult {
  const { name, visibility, points: pointsMax } = test;
  const failed = {
    name,
    visibility,
    pointsMax,
    points: 0,
    isPassed: false,
    failure: null,
    output: noResults.output,
    difference: null,
  };
  if (execution === undefined) return failed;
  const { isForFunction, tolerance = 0 } = program;
  const { failure, answer, rest } = answerOf(program, execution);
  const [expected, actual] = [linesOf(test.expected), linesOf(answer)];
  const differsAt = firstDifference(expected, actual, tolerance);
  const isRight = isForFunction ? isSameValue(test.expected, answer, tolerance) : differsAt === -1;
  const isExpectedError =
    isForFunction &&
    failure === "crash" &&
    answer !== "" &&
    answer.split(", ").includes(test.expected.trim());
  if ((failure === null && isRight) || isExpectedError)
    return { ...failed, points: pointsMax, isPassed: true };
  const lengthMax = textLengthFor(4 * program.tests.length);
  const skipped = expected.length > 30 ? Math.max(0, differsAt - contextLines) : 0;
  const excerpt = (lines: readonly string[]) =>
    shortened(lines.slice(skipped, skipped + 100).join("\n"), lengthMax);
  return {
    ...failed,
    failure,
    output: { text: shortened(rest, lengthMax), isMarkdown: false },
    difference: {
      input: shortened(test.input, lengthMax),
      expected: excerpt(expected),
      actual: excerpt(actual),
      firstLine: skipped + 1,
      ...(isForFunction && { isForFunction }),
      ...(tolerance > 0 && { tolerance }),
    },
  };
}

/** What the compiler said, if it failed. */
export const compilerOutputOf = (compilation: Execution | null) =>
  compilation === null || compilation.status === 0
    ? ""
    : shortened(compilation.stdout + compilation.stderr, textLengthFor(1));

/**
 * A program that doesn't compile fails every test. If the compiler reaches a limit, that may be our fault, so there is no score.
 * Throws `UnusableFiles`, or `Unavailable` if the runner fails.
 */
export async function testProgram(
  { runner, signal }: { readonly runner: Runner; readonly signal: AbortSignal },
  {
    program,
    seconds,
    mebibytes,
  }: Pick<AutograderRow, "seconds" | "mebibytes"> & { readonly program: ProgramTests },
  submitted: {
    readonly files: readonly NamedFile[];
    readonly dataFiles: readonly NamedFile[];
    readonly chosen: string | null;
  },
): Promise<Results> {
  const { main, choices, ...found } = findProgram(submitted.files, program, submitted.chosen);
  if (main === null) {
    const text = translatable("The tests can't tell which file to run. Choose it on the assignment's page.");
    return {
      ...noResults,
      failure: "main_file",
      mainChoices: [...choices],
      output: { text, isMarkdown: false },
    };
  }
  // A program could save one input and print it during a later test, so what is shown last runs last.
  const inOrder = TestVisibility.options.flatMap((visibility) =>
    program.tests.filter((test) => test.visibility === visibility),
  );
  const inputs = inOrder.map(({ input }) => input);
  const order = await programOrderOf(program, { ...found, main, dataFiles: submitted.dataFiles }, inputs);
  const { compilation, executions } = await runner.runProgram({ ...order, seconds, mebibytes }, signal);
  const ran = { ...noResults, mainFile: main.path };
  if (compilation !== null && compilation.ending !== "exited") return { ...ran, failure: compilation.ending };
  function scored(withPrompts: boolean) {
    const tests = program.tests.map((test) =>
      resultOf({ ...program, withPrompts }, test, executions[inOrder.indexOf(test)]),
    );
    return { tests, points: tests.reduce((sum, test) => sum + (test.points ?? 0), 0) };
  }
  // The expected outputs may include the prompts of `input`, so we score with and without them. The better way counts for all
  // tests together, or a prompt would give the student a second guess in each test.
  const without = scored(false);
  const withPrompts = executions.some(({ stdout }) => stdout.includes(promptMark)) ? scored(true) : without;
  return {
    ...ran,
    ...(withPrompts.points > without.points ? withPrompts : without),
    output: { text: compilerOutputOf(compilation), isMarkdown: false },
  };
}
