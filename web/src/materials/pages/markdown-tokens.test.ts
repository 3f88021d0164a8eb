import assert from "node:assert/strict";
import { test } from "node:test";
import { tokensOf } from "./markdown-tokens.ts";

/** Everything in the paragraphs and headings that isn't plain text. */
const marked = (source: string) =>
  tokensOf(source)
    .flatMap((token) => ("tokens" in token ? (token.tokens ?? []) : []))
    .filter(({ type }) => type !== "text" && type !== "escape")
    .map(({ type, raw }) => `${type} ${raw}`);

test("formulas, references and links are recognized, but prices and HTML aren't", () => {
  assert.deepEqual(marked("$5 and $6 <img src=x> \\[1\\] `$x$`"), ["codespan `$x$`"]);
  assert.deepEqual(marked("So $a_1 * b_2 * c$ [2] or \\(x\\)"), [
    "formula $a_1 * b_2 * c$",
    "reference [2]",
    "formula \\(x\\)",
  ]);
  assert.deepEqual(marked("See [this][a]\n# Links\n[a]: https://example.org"), ["link [this][a]"]);
});

test("a block that could freeze the page stays as typed, and the rest is formatted", () => {
  for (const unit of ["*a ", "> ", "- ", "[a](", "_"])
    assert.deepEqual(marked(`${unit.repeat(10_000)}\`x\`\n\n**fine**`), ["strong **fine**"], unit);
});
