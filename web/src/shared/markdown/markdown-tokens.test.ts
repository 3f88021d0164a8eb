import assert from "node:assert/strict";
import { test } from "node:test";
import type { Token } from "marked";
import { plainText } from "../../../../src/shared/text/plain-text.ts";
import { tokensOf } from "./markdown-tokens.ts";
import { isSafeFormula } from "./safe-formula.ts";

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

/** The text that a page shows for these tokens. */
function shown(tokens: readonly Token[]): string {
  const texts = tokens.map((token) => {
    if (token.type === "formula" || (token.type === "link" && !token.href.startsWith("http")))
      return token.raw;
    if ("tokens" in token && token.tokens) return shown(token.tokens);
    return "text" in token ? token.text : " ";
  });
  return texts.join("");
}
const words = (text: string) => text.trim().replaceAll(/\s+/g, " ");

test("operators and names from code appear as typed, on pages and in plain text", () => {
  const texts = `>= ¦ > ¦ >5 ¦ >>> print(1) ¦ * ¦ - ¦ # ¦ #1 ¦ 42. ¦ 2*3*4 ¦ 2 * 3 * 4 ¦ 2 ** 3 ** 4 ¦ x**2 + y**2 ¦ 2*π*r
    ¦ (a+b)*(c+d)*e ¦ x*-1*y ¦ COUNT(*), SUM(*) ¦ *args and **kwargs ¦ *.txt or *.md ¦ __init__ ¦ a.__len__() ¦ __a__ and __b__
    ¦ a_b_c ¦ _a and *b ¦ *a b_ ¦ (___), (___) ¦ <b>a</b> ¦ ~5 or 6~ ¦ $5 and $6 ¦ a[0](x) ¦ C:\\temp`;
  for (const text of texts.split(/\s+¦ /)) {
    assert.equal(words(shown(tokensOf(text))), text);
    assert.equal(plainText(text), text);
  }
});

test("plain text has the words that the page shows", () => {
  const spans =
    `a ¦ *a b* ¦ **a** ¦ ***a*** ¦ _a_b_ ¦ __a b__ ¦ **a *b*** ¦ *a **b** c* ¦ **2*3** ¦ un**believ**able ¦ **H**ello
    ¦ 这是**重点**内容 ¦ \`*a*\` ¦ **\`a\`** ¦ \\*a\\* ¦ $a*b*c$ ¦ [a](https://example.org) ¦ 2*3*4 ¦ __init__ ¦ >=`.split(
      /\s+¦ /,
    );
  for (const start of ["", "# ", "> ", "> a\n>\n> "])
    for (const first of spans)
      for (const second of spans) {
        const text = `${start}${first}, ${second}`;
        assert.equal(
          words(plainText(text)).replaceAll(" ", ""),
          shown(tokensOf(text)).replaceAll(/\s/g, ""),
          text,
        );
      }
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
    assert(!isSafeFormula(tex), tex);
  for (const start of ["\\begin{alignedat}{2}", "\\begin{Bmatrix}", "\\begin{align*}", "\\begin{array}{cc}"])
    assert(isSafeFormula(`${start} \\cancelto{0}{x} & 1 \\\\ \\left( 2 \\right) & 3`), start);
});
