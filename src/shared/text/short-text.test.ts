import assert from "node:assert/strict";
import { test } from "node:test";
import { escapeShortText, markdownToShortText, parseShortText, plainShortText } from "./short-text.ts";

const asTyped =
  String.raw`>= ¦ > ¦ > 5 ¦ * ¦ ** ¦ *** ¦ --- ¦ - 5 ¦ + 5 ¦ 1. ¦ 1) a ¦ # ¦ # of legs ¦ 2*3*4 ¦ x**2 + y**2 ¦ a * b * c
 ¦ (*p)*(*q) ¦ *.* ¦ f(*args, **kwargs) ¦ __init__ ¦ _x_ ¦ a_b_c ¦ ~~x~~ ¦ <b>a</b> ¦ &amp; ¦ $5 and $6 ¦ $A$1:$B$2 ¦ \ ¦ \\ ¦ \n
 ¦ \* ¦ \$ ¦ C:\temp\_a ¦ a[0](x) ¦ [1]: x ¦ [ ] ¦ a | b ¦ www.example.org ¦ two  spaces`.split(/\s+¦ /);

const formatted = {
  "`a*b`": "code",
  "`` ` ``": "code",
  "```py\nif a:\n  b\n```": "codeBlock",
  "$x^2$": "formula",
  "\\(x\\)": "formula",
  "![A map](image:0a1b)": "image",
  "*E. coli*": "em",
  "**not**": "strong",
};

test("a short text appears as typed", () => {
  for (const text of [...asTyped, "`", "1\n  2\n\n3"]) {
    assert.deepEqual(parseShortText(text), [{ kind: "text", source: text, text }]);
    assert.equal(escapeShortText(text), text);
  }
});

test("code, formulas, images and emphasized words are formatted, unless they're escaped", () => {
  for (const [text, kind] of Object.entries(formatted)) {
    assert.deepEqual(
      parseShortText(text).map((part) => part.kind),
      [kind],
    );
    for (const literal of [text, `\\${text}`, `a\n${text}\nb`])
      assert.equal(plainShortText(escapeShortText(literal)), literal);
    assert.equal(markdownToShortText(text), text);
  }
  assert.equal(plainShortText("**Not `a`**, ![b](image:1) or $c$"), "Not a, b or $c$");
});

test("Markdown becomes a short text that reads the same", () => {
  for (const [markdown, short] of [
    ["\\>=", ">="],
    [">=", ">="],
    ["2\\*3\\*4 \\\\ `\\*`", "2*3*4 \\ `\\*`"],
    ["\\_\\_init\\_\\_ is _special_", "__init__ is special"],
    ["\\*a\\* costs \\$5", "\\*a* costs $5"],
    ["one  \n**two \\> one**", "one\n**two > one**"],
  ] as const)
    assert.equal(markdownToShortText(markdown), short);
});
