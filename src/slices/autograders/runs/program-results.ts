/** Tests from the form. Outputs are compared here, so the expected ones never get near the student's code. */

import { type NamedFile, packFiles } from "#engines/sandbox/pack-files.ts";
import type { Execution, Runner } from "#engines/sandbox/port.ts";
import {
  noResults,
  type ProgramTests,
  type Results,
  shortened,
  type TestResult,
  TestVisibility,
  textLengthFor,
} from "../stored-values.ts";
import type { AutograderRow } from "../tables.ts";
import { findProgram } from "./submitted-files.ts";

const linesOf = (text: string) =>
  text
    .trimEnd()
    .split("\n")
    .map((line) => line.trimEnd());
/** Shown before the first line that differs, if the outputs are long. */
const contextLines = 3;

function resultOf(
  test: ProgramTests["tests"][number],
  execution: Execution | undefined,
  lengthMax: number,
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
  const [expected, actual] = [linesOf(test.expected), linesOf(execution.stdout)];
  const failure = execution.ending !== "exited" ? execution.ending : execution.status !== 0 ? "crash" : null;
  if (failure === null && expected.join("\n") === actual.join("\n"))
    return { ...failed, points: pointsMax, isPassed: true };
  const differsAt = [...expected, null].findIndex((line, at) => line !== actual[at]);
  const skipped = expected.length > 30 ? Math.max(0, differsAt - contextLines) : 0;
  const excerpt = (lines: readonly string[]) =>
    shortened(lines.slice(skipped, skipped + 100).join("\n"), lengthMax);
  return {
    ...failed,
    failure,
    output: { text: shortened(execution.stderr, lengthMax), isMarkdown: false },
    difference: {
      input: shortened(test.input, lengthMax),
      expected: excerpt(expected),
      actual: excerpt(actual),
      firstLine: skipped + 1,
    },
  };
}

/** A program that doesn't compile fails every test. Throws `UnusableFiles`, or `Unavailable` if the runner fails. */
export async function testProgram(
  { runner, signal }: { readonly runner: Runner; readonly signal: AbortSignal },
  {
    program,
    seconds,
    mebibytes,
  }: Pick<AutograderRow, "seconds" | "mebibytes"> & { readonly program: ProgramTests },
  submitted: readonly NamedFile[],
): Promise<Results> {
  const { files, main } = findProgram(submitted, program);
  // A program could save one input and print it during a later test, so what is shown last runs last.
  const order = TestVisibility.options.flatMap((visibility) =>
    program.tests.filter((test) => test.visibility === visibility),
  );
  const inputs = order.map(({ input }) => (input === "" || input.endsWith("\n") ? input : `${input}\n`));
  const { compilation, executions } = await runner.runProgram(
    { language: program.language, main, inputs, files: await packFiles(files), seconds, mebibytes },
    signal,
  );
  const lengthMax = textLengthFor(4 * order.length);
  const tests = program.tests.map((test) => resultOf(test, executions[order.indexOf(test)], lengthMax));
  const text =
    compilation === null || executions.length > 0
      ? ""
      : compilation.stdout + compilation.stderr || `(${compilation.ending})`;
  return {
    ...noResults,
    tests,
    points: tests.reduce((sum, test) => sum + (test.points ?? 0), 0),
    output: { text: shortened(text, textLengthFor(1)), isMarkdown: false },
  };
}
