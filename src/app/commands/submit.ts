/** `lyceum submit`: submits files for an assignment, and prints the test results. */
import { createWriteStream } from "node:fs";
import { mkdtempDisposable, readdir, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { pipeline } from "node:stream/promises";
import type { ComposedCommand, Hands } from "#api/cli/composed-command.ts";
import { usage } from "#api/cli/failure.ts";
import type { TestRun } from "#slices/autograders/results.ts";
import type { TestFailure, TestResult } from "#slices/autograders/stored-values.ts";
import type { OutputOf } from "../client-types.ts";

export const submitCommand: ComposedCommand = {
  words: ["submit"],
  summary: "Submits your work for an assignment, and shows the results of its tests.",
  takes: { name: "files...", about: "your files, or a folder" },
  options: [
    { flags: "--assignment <address>", about: "the address of the assignment's page, or its id" },
    { flags: "--no-wait", about: "don't wait for the tests" },
  ],
  async run(hands, { operands, options }) {
    const assignmentId = String(options.assignment)
      .match(/[0-9a-f-]{36}/g)
      ?.at(-1);
    if (assignmentId === undefined)
      throw usage("Which assignment is this for?", "Add --assignment with the address of its page.");
    const receipt = await submit(hands, assignmentId, operands);
    hands.say(`Submitted as attempt ${receipt.attempt}${receipt.late ? " (late)" : ""}.\n`);
    const run = options.wait === false ? null : await waitForTests(hands, receipt);
    hands.show({ receipt, run }, `${run === null ? receipt.receipt : textOf(run)}\n`);
    return 0;
  },
};

type Receipt = OutputOf<"assignments.submitDraft">;

/** A folder, or more files than the assignment takes, become one ZIP. */
async function submit(hands: Hands, assignmentId: string, paths: readonly string[]): Promise<Receipt> {
  const files = await filesIn(paths);
  const { filesMax } = (await hands.call("assignments.getAssignment", {
    assignmentId,
  })) as OutputOf<"assignments.getAssignment">;
  const { draft } = (await hands.call("assignments.getMySubmission", {
    assignmentId,
  })) as OutputOf<"assignments.getMySubmission">;
  const one = async (path: string) =>
    (await hands.call("assignments.submitAssignment", { assignmentId }, path)) as Receipt;
  const isFlat = files.every(({ name, bytes }) => name === basename(name) && bytes > 0);
  if (files[0] !== undefined && files.length === 1 && isFlat) return one(files[0].path);
  // Only submit through the draft if it's empty. Anything in it is work that the student began in the browser, and must not be mixed in.
  if (isFlat && files.length <= filesMax && draft.files.length === 0 && draft.text === "") {
    let { version } = draft;
    for (const { path } of files)
      ({ version } = (await hands.call("assignments.addDraftFile", { assignmentId }, path)) as typeof draft);
    return (await hands.call("assignments.submitDraft", { assignmentId, version })) as Receipt;
  }
  await using folder = await mkdtempDisposable(join(tmpdir(), "lyceum-submit-"));
  const zip = new (await import("yazl")).ZipFile();
  for (const { path, name } of files) zip.addFile(path, name);
  zip.end();
  await pipeline(zip.outputStream, createWriteStream(join(folder.path, "submission.zip")));
  return await one(join(folder.path, "submission.zip"));
}

/** Lists the files, named relative to their common folder. Inside folders, it skips symbolic links and hidden files, such as .git and .env. */
async function filesIn(given: readonly string[]) {
  const paths: string[] = [];
  for (const each of given.map((path) => resolve(path))) {
    const found = await stat(each).catch(() => null);
    if (found === null) throw usage(`There is no file or folder "${each}".`);
    if (!found.isDirectory()) paths.push(each);
    for (const entry of found.isDirectory()
      ? await readdir(each, { recursive: true, withFileTypes: true })
      : []) {
      const path = join(entry.parentPath, entry.name);
      if (entry.isFile() && !path.slice(each.length).includes(`${sep}.`)) paths.push(path);
    }
  }
  if (paths[0] === undefined) throw usage("There are no files to submit.");
  // If one folder is submitted, names are relative to that folder, because an autograder may expect its subfolders in the paths.
  let top = given.length === 1 && paths[0] !== resolve(...given) ? resolve(...given) : dirname(paths[0]);
  while (top !== dirname(top) && paths.some((path) => !path.startsWith(top + sep))) top = dirname(top);
  return Promise.all(
    paths.map(async (path) => ({
      path,
      name: relative(top, path).replaceAll(sep, "/"),
      bytes: (await stat(path)).size,
    })),
  );
}

async function waitForTests(hands: Hands, { submissionId, attempt }: Receipt): Promise<TestRun | null> {
  for (let said = ""; ; await hands.wait(1_000)) {
    const { run } = (await hands.call("autograders.getTestResults", {
      submissionId,
      attempt,
    })) as OutputOf<"autograders.getTestResults">;
    if (run === null || run.state === "done" || run.isWithheld) return run;
    const waiting =
      run.place === null ? "Waiting for the tests." : `Waiting for the tests: number ${run.place} in line.`;
    const news = {
      waiting,
      running: "Running the tests.",
      paused: "The tests can't run right now. Your submission counts, and you don't have to wait.",
    }[run.state];
    if (news !== said) hands.say(`${news}\n`);
    said = news;
  }
}

const failures: Partial<Record<TestFailure, string>> = {
  time: "It took too long.",
  memory: "It used too much memory.",
  output: "It printed too much.",
  disk: "It wrote too much to disk.",
  crash: "It ended with an error.",
};

const indented = (text: string, by: string) =>
  text.trim() === "" ? [] : [text.trimEnd().replace(/^/gm, by)];

function linesOf({ name, points, pointsMax, isPassed, failure, output, difference }: TestResult): string[] {
  const head = `${isPassed === null ? "    " : isPassed ? "pass" : "FAIL"}  ${name}${pointsMax ? ` (${points ?? 0}/${pointsMax})` : ""}`;
  if (isPassed) return [head];
  const parts =
    difference === null
      ? []
      : Object.entries({
          Input: difference.input,
          Expected: difference.expected,
          "Your output": difference.actual,
        });
  return [
    head,
    ...indented((failure && failures[failure]) ?? "", "      "),
    ...parts.flatMap(([title, text]) => [`      ${title}:`, ...indented(text, "        ")]),
    ...indented(output.text, "      "),
  ];
}

function textOf({
  isWithheld,
  failure,
  problem,
  output,
  tests,
  score,
  hasHiddenTests,
  log,
}: TestRun): string {
  if (isWithheld)
    return "You've used today's test runs. This attempt counts, and you'll see its results with your grade.";
  if (failure === "files" || failure === "main_file") return problem;
  const noScore =
    "The tests couldn't score this attempt. It counts as submitted, and your instructor has been told.";
  const ending = [
    ...(failure === null ? [] : [failures[failure] ?? [], noScore].flat()),
    ...(score === null ? [] : [`Score: ${score}`]),
    ...(hasHiddenTests ? ["There are also hidden tests."] : []),
  ];
  return [...indented(output.text, ""), ...tests.flatMap(linesOf), ...indented(log, ""), ...ending].join(
    "\n",
  );
}
