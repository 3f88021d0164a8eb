/** The tests from the form, and the results of a run. They are stored as the API shows them. */

import { z } from "zod";
import { Execution, ProgrammingLanguage } from "#engines/sandbox/port.ts";
import { pointsField } from "#slices/assignments/api.ts";

/** Gradescope's values, from the earliest to never. `after_published` is once the student's grade is released. */
export const TestVisibility = z
  .enum(["visible", "after_due_date", "after_published", "hidden"])
  .meta({ id: "TestVisibility" });
export type TestVisibility = z.output<typeof TestVisibility>;

export const testsMax = 100;
export const testText = z.string().max(20_000);

export const ProgramTests = z
  .strictObject({
    language: ProgrammingLanguage,
    isForFunction: z.boolean().optional().meta({
      description:
        "Each input is then a call such as `add(1, 2)`, after any statements on earlier lines, and `expected` is its value.",
    }),
    tolerance: z.number().min(0).max(1e9).optional().meta({
      description: "By how much a number can differ from the expected one. Default: 0.",
    }),
    mainFile: z.string().trim().max(200).default("").meta({
      description: "The file to start, if a submission has several. By default, the one called main.",
    }),
    tests: z
      .array(
        z
          .strictObject({
            name: z.string().trim().min(1).max(200),
            input: testText.default("").meta({ description: "The program's standard input." }),
            expected: testText.meta({
              description: "Its output. Spaces at the ends of lines and empty lines at the end don't count.",
            }),
            points: pointsField.default(1),
            visibility: TestVisibility.default("visible"),
          })
          .meta({ id: "ProgramTest" }),
      )
      .min(1)
      .max(testsMax),
  })
  .meta({ id: "ProgramTests" });
export type ProgramTests = z.output<typeof ProgramTests>;

const limits = Execution.shape.ending.exclude(["exited"]).options;

/** Why a run has no score, or why one test failed. */
export const TestFailure = z
  .enum([
    ...limits,
    "crash",
    "files",
    "main_file",
    "build",
    "no_results",
    "bad_results",
    "incomplete",
    "runner",
    "tampered",
  ])
  .meta({
    id: "TestFailure",
    description:
      "A limit was reached, the program ended with an error (`crash`), the `files` can't be tested, someone has to choose the `main_file`, `setup.sh` failed (`build`), the autograder wrote no results or invalid ones, it gave a zero without finishing (`incomplete`), the `runner` kept failing, or the submission may have `tampered` with the results.",
  });
export type TestFailure = z.output<typeof TestFailure>;

/** Whether no code ran, because of the student's files. That is theirs to fix, and uses up no run. */
export const isAboutFiles = (failure: TestFailure | null) => failure === "files" || failure === "main_file";

/** Whether a run has shown something about its code. That uses up the attempt, even if it's withdrawn. */
export const hasTestedCode = ({
  score_hundredths,
  failure,
}: {
  score_hundredths: number | null;
  failure: TestFailure | null;
}) =>
  failure === null
    ? score_hundredths !== null
    : !isAboutFiles(failure) && failure !== "build" && failure !== "runner";

const TestOutput = z
  .object({
    text: z
      .string()
      .meta({ description: "Unless it's Markdown, it can have a terminal's codes for colors." }),
    isMarkdown: z.boolean(),
    images: z
      .array(z.string())
      .exactOptional()
      .meta({ description: "Data URLs. The text calls the first `image:0`." }),
  })
  .meta({ id: "TestOutput" });
export type TestOutput = z.output<typeof TestOutput>;

export const TestResult = z
  .object({
    name: z.string(),
    nameMarkdown: z
      .string()
      .exactOptional()
      .meta({ description: "If an autograder has formatted the name." }),
    points: z.number().nullable(),
    pointsMax: z.number().nullable(),
    isPassed: z.boolean().nullable().meta({ description: "Null for an entry that only has information." }),
    visibility: TestVisibility,
    failure: TestFailure.nullable(),
    output: TestOutput,
    difference: z
      .object({
        input: z.string(),
        expected: z.string(),
        actual: z.string(),
        firstLine: z.int(),
        isForFunction: z
          .boolean()
          .exactOptional()
          .meta({ description: "Whether these are a call and its values." }),
        tolerance: z.number().exactOptional().meta({ description: "By how much numbers could differ." }),
      })
      .meta({ id: "TestDifference" })
      .nullable()
      .meta({
        description:
          "For a failed test from the form. Long outputs start at `firstLine`, just before they differ.",
      }),
  })
  .meta({ id: "TestResult" });
export type TestResult = z.output<typeof TestResult>;

export const Results = z.object({
  /** Null with a failure. */
  points: z.number().nullable(),
  failure: TestFailure.nullable(),
  tests: z.array(TestResult),
  output: TestOutput,
  /** When students see `output`, and the score if there are no tests. */
  visibility: TestVisibility,
  /** What `setup.sh` or `run_autograder` printed. */
  log: z.string(),
  logVisibility: TestVisibility,
  /** The autograder's `extra_data` as JSON, which later runs get back. */
  extraData: z.string(),
  /** For tests from the form: the file that ran. */
  mainFile: z.string().optional(),
  /** With the failure `main_file`: the files to choose from. */
  mainChoices: z.array(z.string()).optional(),
  /** The first folders and files of the submission that the tests didn't get. */
  leftOut: z.array(z.string()).optional(),
});
export type Results = z.output<typeof Results>;

export const noResults: Results = {
  points: null,
  failure: null,
  tests: [],
  output: { text: "", isMarkdown: false },
  visibility: "visible",
  log: "",
  logVisibility: "hidden",
  extraData: "null",
};

/** What single tests have scored above their own maximum, as far as that takes the run above what all tests are worth. */
export function extraCreditOf({ points, tests }: Results): number {
  const worth = tests.reduce((sum, { pointsMax }) => sum + Math.max(0, pointsMax ?? 0), 0);
  const above = tests.reduce(
    (sum, test) => sum + Math.max(0, (test.points ?? 0) - (test.pointsMax ?? Infinity)),
    0,
  );
  return Math.max(0, Math.min(above, (points ?? 0) - worth));
}

/** How long each text of a run can be, so that all of them stay under about 250,000 characters. */
export const textLengthFor = (textCount: number) => Math.min(10_000, Math.floor(250_000 / textCount));

/** Keeps the start and the end of a longer text. Some databases can't store a null character. */
export function shortened(text: string, lengthMax: number): string {
  const half = Math.floor(lengthMax / 2);
  const kept = text.length <= lengthMax ? text : `${text.slice(0, half)}\n…\n${text.slice(-half)}`;
  return kept.replaceAll("\0", "␀").toWellFormed();
}
