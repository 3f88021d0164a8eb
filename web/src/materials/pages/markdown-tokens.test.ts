import assert from "node:assert/strict";
import { test } from "node:test";
import { tokensOf } from "./markdown-tokens.ts";
import { isTameFormula } from "./tame-formula.ts";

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

test("a short text can't become a table with countless empty cells", () => {
  const lines = ["a|".repeat(100), "-|".repeat(100), ..."a".repeat(100)];
  for (const source of [lines.join("\n"), lines.join("\r"), `> ${lines.join("\n> ")}`])
    assert.equal(tokensOf(source)[0]?.type, "paragraph");
  assert.equal(tokensOf("a|b|c\n-|-|-\n1|2|3\n4")[0]?.type, "table");
});

test("a formula that could freeze the page isn't drawn", () => {
  for (const tex of [
    "\\begin{alignedat}{99999999}a\\end{alignedat}",
    "\\begin{alignat*}{1e9}a\\end{alignat*}",
    `${"\\cancelto{a}{".repeat(18)}x${"}".repeat(18)}`,
    `\\begin{matrix}${"&".repeat(300)}${"\\\\".repeat(300)}\\end{matrix}`,
    "\\futurelet\\a\\relax\\llap",
    "\\def\\a{b}",
  ])
    assert(!isTameFormula(tex), tex);
  for (const start of ["\\begin{alignedat}{2}", "\\begin{Bmatrix}", "\\begin{align*}", "\\begin{array}{cc}"])
    assert(isTameFormula(`${start} \\cancelto{0}{x} & 1 \\\\ \\left( 2 \\right) & 3`), start);
});
