/** What a run prints: its progress, each failure when it happens, and a short summary. */
import type { EventData } from "node:test";
import type { TestEvent } from "node:test/reporters";
import { inspect } from "node:util";
import type { BatchResult } from "./batches.ts";
import { countsChildren, cpuSeconds } from "./cpu-time.ts";
import type { Selection } from "./tiers.ts";

const filesListed = 10;
const isTerminal = process.stdout.isTTY === true;
/** A terminal shows progress in one line. A log gets a new line each time. */
const progressEveryMs = isTerminal ? 500 : 15_000;
const clearLine = isTerminal ? "\r\u001b[K" : "";

export function say(text: string): void {
  process.stdout.write(`${clearLine}${text}\n`);
}

/** The tests of one file. */
class Outcome {
  passed = 0;
  skipped = 0;
  readonly failures: string[] = [];
}

export class Report {
  /** By file and engine. If a file runs a second time, that replaces its first outcome. */
  readonly #outcomes = new Map<string, Outcome>();
  readonly #costs = new Map<string | null, number>();
  readonly #listsTests: boolean;
  readonly #timer: NodeJS.Timeout;

  constructor({ fileCount, listsTests }: { readonly fileCount: number; readonly listsTests: boolean }) {
    this.#listsTests = listsTests;
    this.#timer = setInterval(() => {
      const line = `${elapsed()}  ${this.#outcomes.size} of ${fileCount} files, ${this.#counts()}`;
      process.stdout.write(isTerminal ? clearLine + line : `${line}\n`);
    }, progressEveryMs).unref();
  }

  /** Returns the listener for the events of one batch. */
  listenTo(batch: Selection): (event: TestEvent) => void {
    const names: string[] = [];
    let outcome = new Outcome();
    return ({ type, data }) => {
      if (type === "test:stdout" || type === "test:stderr") say(data.message.trimEnd());
      if (type === "test:diagnostic" && data.level === "error") say(data.message);
      if (type === "test:start") names.splice(data.nesting, names.length, data.name);
      if (type !== "test:pass" && type !== "test:fail") return;
      const parents = names.slice(0, data.nesting).join(" › ");
      if (type === "test:fail") reportFailure(outcome, data, parents);
      else if (data.nesting > 0 && data.details.type !== "suite")
        outcome[data.skip || data.todo ? "skipped" : "passed"]++;
      if (type === "test:pass" && this.#listsTests)
        say(
          `${"  ".repeat(data.nesting)}${data.skip ? "-" : "✔"} ${data.name} (${Math.round(data.details.duration_ms)} ms)`,
        );
      if (data.nesting > 0) return;
      this.#outcomes.set(`${data.name} ${batch.postgres}`, outcome);
      outcome = new Outcome();
    };
  }

  /** Call it when a batch has ended. */
  add(batch: Selection, { costs, unfinished }: BatchResult): void {
    for (const { file, cpuSeconds } of costs)
      this.#costs.set(file, (this.#costs.get(file) ?? 0) + cpuSeconds);
    for (const file of batch.files) {
      const key = `${file} ${batch.postgres}`;
      const outcome = this.#outcomes.get(key) ?? new Outcome();
      this.#outcomes.set(key, outcome);
      if (unfinished.includes(file) && outcome.failures.length === 0)
        outcome.failures.push(`${file} ran no test, or its process ended before its tests did`);
    }
  }

  /** Prints the summary. */
  end(): void {
    clearInterval(this.#timer);
    const costs = [...this.#costs].sort(([, a], [, b]) => b - a);
    const total = Math.round(cpuSeconds() + (countsChildren ? 0 : sum(costs.map(([, seconds]) => seconds))));
    say("\nThe most expensive files, in CPU seconds:");
    for (const [file, seconds] of costs
      .filter(([file]) => file !== null)
      .slice(0, this.#listsTests ? undefined : filesListed))
      say(`${seconds.toFixed(1).padStart(7)}  ${file}`);
    const caveat = countsChildren ? "" : ", not counting the programs that tests start";
    say(`\nThis took ${elapsed()} and ${total} CPU seconds${caveat}.`);
    for (const { failures } of this.#outcomes.values()) for (const failure of failures) say(`✖ ${failure}`);
    say(this.#counts());
  }

  get passed(): number {
    return sum([...this.#outcomes.values()].map(({ passed }) => passed));
  }

  #counts(): string {
    const count = (of: (outcome: Outcome) => number) => sum([...this.#outcomes.values()].map(of));
    const skipped = count((each) => each.skipped);
    return [
      `${this.passed} passed`,
      `${count((each) => each.failures.length)} failed`,
      ...(skipped > 0 ? [`${skipped} skipped`] : []),
    ].join(", ");
  }
}

function reportFailure(
  outcome: Outcome,
  { name, details: { error } }: EventData.TestFail,
  parents: string,
): void {
  // Its tests have been reported already.
  if ("failureType" in error && error.failureType === "subtestsFailed") return;
  const title = parents === "" ? name : `${name}\n  in ${parents}`;
  outcome.failures.push(title);
  say(
    `\n✖ ${title}\n${inspect(error.cause instanceof Error ? error.cause : error).replaceAll(/^/gm, "    ")}\n`,
  );
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

function elapsed(): string {
  const seconds = Math.round(process.uptime());
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
