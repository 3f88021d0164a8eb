/** What search keeps of Markdown. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { plainText } from "./indexed-source.ts";

test("search reads Markdown as people see it", () => {
  const table: readonly [string, string][] = [
    ["See [the plan](https://school.example/plan) and ![a map](map.png).", "See the plan and a map."],
    ["[Ada](https://en.wikipedia.org/wiki/Ada_(name)) wrote it.", "Ada wrote it."],
    ["**Read *all* of it**, then _stop_.", "Read all of it, then stop."],
    ["***Now***", "Now"],
    ["Call `run()` or ``a`b``.", "Call run() or ``a`b``."],
    ["# Week 1\n> quoted\n```js\ncode\n```", "Week 1\nquoted\n\ncode\n"],
    ["snake_case and 2*3*4", "snake_case and 2*3*4"],
  ];
  for (const [markdown, plain] of table) assert.equal(plainText(markdown), plain, markdown);
});

test("long texts of nothing but marks are read within seconds", { timeout: 20_000 }, () => {
  for (const mark of [
    "[",
    "[](",
    "![a](",
    "`",
    "*",
    "**a",
    "_",
    "__a",
    " ",
    "\n",
    "#",
    "> ",
    "~~~",
    "(",
    "*a ",
    "_a ",
    "a_",
    "a*",
  ])
    plainText(mark.repeat(200_000));
});
