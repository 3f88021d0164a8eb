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
  const slow = ["src", "web/src"]
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((name) => /\.tsx?$/.test(name) && !/\.test\.ts$|\btesting\b|\bgenerated\b/.test(name))
    .flatMap((name) =>
      expressionsIn(join(root, name)).flatMap((expression) => {
        const text = slowTextFor(expression);
        return text === null ? [] : [`${name}: ${expression} is slow on ${text}`];
      }),
    );
  assert.deepEqual(slow, []);
});

test("slow expressions are found", () => {
  for (const expression of [/[\s;,]+$/, /\[([^\]]*)\]/, /^# (.*?)\s*#*$/, /^(<!--[\s\S]*?-->\s*)*<html/])
    assert.notEqual(slowTextFor(expression), null, String(expression));
});

function expressionsIn(file: string): RegExp[] {
  const found: RegExp[] = [];
  const { program } = parseSync(file, readFileSync(file, "utf8"));
  new Visitor({
    Literal(node) {
      if ("regex" in node) found.push(new RegExp(node.regex.pattern, node.regex.flags));
    },
  }).visit(program);
  return found.filter(({ source: pattern }) => /[*+]|,\}/.test(pattern));
}

/** Repeats each piece of a matching text, alone and after what comes before it. Returns the first that is slow. */
function slowTextFor(expression: RegExp): string | null {
  const example = exampleOf(expression);
  const tried = new Set<string>();
  for (let from = 0; from < example.length; from++)
    for (const repeated of repeatedLengths)
      for (const before of ["", example.slice(0, from)]) {
        const piece = example.slice(from, from + repeated);
        if (tried.has(`${before}…${piece}`)) continue;
        tried.add(`${before}…${piece}`);
        if (isSlowOn(expression, (length) => `${before}${piece.repeat(length / piece.length)}\u0001`))
          return JSON.stringify(`${before}${piece}${piece}${piece}…`);
      }
  return null;
}

function isSlowOn(expression: RegExp, textOf: (length: number) => string): boolean {
  if (msFor(expression, textOf(shortText)) < suspiciousMs) return false;
  // The machine may have been busy with something else.
  return [1, 2, 3].every(() => msFor(expression, textOf(longText)) > slowMs);
}

const context = createContext({ expression: /./, text: "" });
const replace = new Script("text.replace(expression, '')");

/** The processor time that an expression needs for a text. Infinite if it had to be stopped. */
function msFor(expression: RegExp, text: string): number {
  Object.assign(context, { expression, text });
  const began = process.threadCpuUsage();
  try {
    replace.runInContext(context, { timeout: 4 * slowMs });
  } catch {
    return Number.POSITIVE_INFINITY;
  }
  const { user, system } = process.threadCpuUsage(began);
  return (user + system) / 1_000;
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
