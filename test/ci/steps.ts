/** Runs commands to their end whether or not others fail, and reports how long each took and how to repeat what failed. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

export interface Step {
  /** One word. It begins each line that the step prints, because several steps print at the same time. */
  readonly name: string;
  /** For the shell, in the root of the repository. Typing it repeats the step alone. */
  readonly command: string;
}

export interface Outcome extends Step {
  readonly hasPassed: boolean;
  readonly seconds: number;
  /** Commands that repeat only the parts that failed, if the step has named any. */
  readonly repeats: readonly string[];
  /** The end of what it printed. */
  readonly lastLines: readonly string[];
}

/** A step that has several parts, such as a tier of tests, prints this and a command for each part that failed. */
export const repeatLabel = "To repeat it alone: ";
const lastLinesMax = 20;

export interface RunOptions {
  readonly concurrency?: number;
  /** Asked before each step. One that may not start has no outcome. */
  readonly mayStart?: () => boolean;
  readonly print?: (line: string) => void;
}

/** Runs the steps in order, up to `concurrency` at a time. The outcomes are in the order of the steps. */
export async function runSteps(
  steps: readonly Step[],
  { concurrency = 1, mayStart = () => true, print = console.log }: RunOptions = {},
): Promise<Outcome[]> {
  const outcomes: Promise<Outcome>[] = [];
  const queue = steps.values();
  const work = async () => {
    for (const step of queue) {
      if (!mayStart()) return;
      outcomes.push(runStep(step, print));
      await outcomes.at(-1);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return Promise.all(outcomes);
}

async function runStep(step: Step, print: (line: string) => void): Promise<Outcome> {
  const startedAt = performance.now();
  const lines: string[] = [];
  const child = spawn(step.command, { shell: true, stdio: ["ignore", "pipe", "pipe"] });
  for (const output of [child.stdout, child.stderr])
    createInterface(output).on("line", (line) => {
      lines.push(line);
      print(`${step.name}: ${line}`);
    });
  const [status] = await once(child, "close");
  const seconds = (performance.now() - startedAt) / 1_000;
  print(`${status === 0 ? "✔" : "✖"} ${step.name} (${duration(seconds)})`);
  return {
    ...step,
    hasPassed: status === 0,
    seconds,
    repeats: lines
      .filter((line) => line.startsWith(repeatLabel))
      .map((line) => line.slice(repeatLabel.length)),
    lastLines: lines.filter((line) => line.trim() !== "").slice(-lastLinesMax),
  };
}

/** A Markdown table. Steps overlap, so their times can add up to more than `totalSeconds`. */
export function tableOfTimes(
  outcomes: readonly Pick<Outcome, "name" | "hasPassed" | "seconds">[],
  totalSeconds: number,
): string {
  const result = (hasPassed: boolean) => (hasPassed ? "passed" : "FAILED");
  const row = (name: string, middle: string, time: string) =>
    `| ${name.padEnd(24)} | ${middle.padEnd(6)} | ${time.padStart(6)} |`;
  return [
    row("Step", "Result", "Time"),
    `|${"-".repeat(26)}|${"-".repeat(8)}|${"-".repeat(7)}:|`,
    ...outcomes.map(({ name, hasPassed, seconds }) => row(name, result(hasPassed), duration(seconds))),
    row("the whole run", result(outcomes.every(({ hasPassed }) => hasPassed)), duration(totalSeconds)),
  ].join("\n");
}

/** For each step that failed: the end of its output, because CI may only keep the end of a long log, and how to repeat it. */
export function failuresOf(outcomes: readonly Outcome[]): string[] {
  return outcomes
    .filter(({ hasPassed }) => !hasPassed)
    .map(({ name, command, repeats, lastLines }) =>
      [
        `\n✖ ${name} failed`,
        ...lastLines.filter((line) => !line.startsWith(repeatLabel)).map((line) => `    ${line}`),
        ...(repeats.length > 0 ? repeats : [command]).map((each) => repeatLabel + each),
      ].join("\n"),
    );
}

/** Adds up the counts that the steps of tests end with. Any other step counts as one test. */
export function countsOf(outcomes: readonly Outcome[]): string {
  let [passed, failed] = [0, 0];
  for (const { hasPassed, lastLines } of outcomes) {
    const counts = lastLines.map((line) => /^(\d+) passed, (\d+) failed/.exec(line)).findLast(Boolean);
    passed += Number(counts?.[1] ?? hasPassed);
    if (!hasPassed) failed += Math.max(1, Number(counts?.[2] ?? 0));
  }
  return `${passed} passed, ${failed} failed`;
}

/** Minutes and seconds, such as 2:05. */
function duration(seconds: number): string {
  const whole = Math.round(seconds);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, "0")}`;
}
