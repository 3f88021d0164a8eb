/**
 * Finds regular expressions whose time grows with the square of a text, or faster. With such an expression, a single
 * long text can keep the node busy for minutes.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import test from "node:test";
import { createContext, Script } from "node:vm";
import { parseSync, Visitor } from "vite";

const root = resolve(import.meta.dirname, "../..");

/** Long enough that a slow expression takes hundreds of times longer than a good one. */
const shortText = 5_000;
const longText = 20_000;
const suspiciousMs = 2;
const slowMs = 50;
/** How many characters of an example to repeat. */
const repeatedLengths = [1, 2, 4, 8];

test("every regular expression reads any text in linear time", () => {
  const slowTexts = new Map<string, string | null>();
  const slow = ["src", "web/src"]
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((name) => /\.tsx?$/.test(name) && !/\.test\.ts$|\btesting\b|\bgenerated\b/.test(name))
    .flatMap((name) =>
      expressionsIn(join(root, name)).flatMap((expression) => {
        const key = String(expression);
        if (!slowTexts.has(key)) slowTexts.set(key, slowTextFor(expression));
        const text = slowTexts.get(key);
        return text === null ? [] : [`${name}: ${expression} is slow on ${text}`];
      }),
    );
  assert.deepEqual(slow, []);
});

test("slow expressions are found", () => {
  for (const expression of [/[\s;,]+$/, /\[([^\]]*)\]/, /^# (.*?)\s*#*$/, /^(<!--[\s\S]*?-->\s*)*<html/])
    assert.notEqual(slowTextFor(expression), null, String(expression));
});

/** An expression that repeats something has this on one line. Most files don't, and parsing them takes seconds. */
const mayRepeat = /\/(?![*/]).*(?:[*+]|,\}).*\//;

function expressionsIn(file: string): RegExp[] {
  const code = readFileSync(file, "utf8");
  if (!mayRepeat.test(code)) return [];
  const found: RegExp[] = [];
  const { program } = parseSync(file, code);
  new Visitor({
    Literal(node) {
      if ("regex" in node) found.push(new RegExp(node.regex.pattern, node.regex.flags));
    },
  }).visit(program);
  return found.filter(({ source: pattern }) => /[*+]|,\}/.test(pattern));
}

/** A text that starts with `before` and then repeats `fragment`. */
interface Attack {
  readonly before: string;
  readonly fragment: string;
}

/** Repeats each fragment of a matching text, alone and after what comes before it. */
function attacksOn(expression: RegExp): Attack[] {
  const example = exampleOf(expression);
  const attacks = new Map<string, Attack>();
  for (let from = 0; from < example.length; from++)
    for (const repeated of repeatedLengths)
      for (const before of ["", example.slice(0, from)]) {
        const fragment = example.slice(from, from + repeated);
        attacks.set(`${before}…${fragment}`, { before, fragment });
      }
  return [...attacks.values()];
}

/** The first text on which the expression is slow, or null. */
function slowTextFor(expression: RegExp): string | null {
  const msFor = ({ before, fragment }: Attack, length: number) => {
    const text = `${before}${fragment.repeat(length / fragment.length)}\u0001`;
    const began = process.threadCpuUsage();
    text.replace(expression, "");
    return cpuMsSince(began);
  };
  const attacks = attacksOn(expression);
  // Each time limit starts a thread, so all short texts share one. Those that it cuts off remain suspects.
  const suspects = new Set(attacks);
  withinLimit(() => {
    for (const attack of attacks) if (msFor(attack, shortText) < suspiciousMs) suspects.delete(attack);
  });
  const takesLonger = (attack: Attack, length: number, ms: number) =>
    (withinLimit(() => msFor(attack, length)) ?? Number.POSITIVE_INFINITY) > ms;
  const slow = [...suspects].find(
    (attack) =>
      takesLonger(attack, shortText, suspiciousMs) &&
      // The machine may have been busy with something else.
      [1, 2, 3].every(() => takesLonger(attack, longText, slowMs)),
  );
  return slow === undefined ? null : JSON.stringify(`${slow.before}${slow.fragment.repeat(3)}…`);
}

function cpuMsSince(began: NodeJS.CpuUsage): number {
  const { user, system } = process.threadCpuUsage(began);
  return (user + system) / 1_000;
}

const context = createContext({ work: null });
const doWork = new Script("work()");

/** The result of `work`, or null if it had to be stopped. */
function withinLimit<Result>(work: () => Result, timeout = 2 * slowMs): Result | null {
  const began = process.threadCpuUsage();
  context.work = work;
  try {
    return doWork.runInContext(context, { timeout });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    // The limit goes by the clock, and on a busy machine the work may hardly have run.
    return cpuMsSince(began) > slowMs ? null : withinLimit(work, 2 * timeout);
  }
}

const classes: Readonly<Record<string, string>> = { s: " ", d: "0", n: "\n", b: "", B: "" };
const part =
  /\\[pP]\{[^}]*\}|\\u\{?[\da-f]+\}?|\\(?<escaped>.)|\[(?:\^[^\]]+|(?<first>\\?.)(?:\\.|[^\]\\])*)\]|\(\?(?:<\w+>|<?[=!:])|\{\d+,?\d*\}|(?<mark>[()|^$*+?])|\./gi;

/** Roughly a text that matches: the characters of the expression, and one for each class. */
function exampleOf({ source: pattern }: RegExp): string {
  return pattern.replaceAll(part, (found, ...rest) => {
    const { escaped, first, mark } = rest.at(-1) as Readonly<Record<string, string | undefined>>;
    if (first !== undefined) return first.length === 1 ? first : (classes[first.slice(1)] ?? first.slice(1));
    if (escaped !== undefined) return /\w/.test(escaped) ? (classes[escaped] ?? "a") : escaped;
    return mark !== undefined || /^[({]/.test(found) ? "" : "a";
  });
}
