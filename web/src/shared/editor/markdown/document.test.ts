import assert from "node:assert/strict";
import { test } from "node:test";
import type { Node } from "prosemirror-model";
import { openMarkdown } from "./document.ts";
import { textNodes } from "./read.ts";
import { schema } from "./schema.ts";
import { rendered, writtenAnew } from "./testing.ts";

const { nodes, marks } = schema;
const paragraph = (...content: Node[]) => nodes.paragraph.create(null, content);
const typed = (text: string) => paragraph(...textNodes(text));
const save = (...blocks: Node[]) => openMarkdown("").save(nodes.doc.create(null, blocks));

const unusual = [
  "Title\n=====",
  "### Closed ###\nand text right below",
  "* stars\n* for _bullets_\n    * nested\n\n\n* and a gap",
  "7) seven\n7) eight",
  "- [x] done\n- [ ] not yet",
  "1. Run this:\n\n   ```python\n   print(1)\n\n   print(2)\n   ```\n2. Look.",
  "~~~js title=a.js\nlet a = `1`;\n\n```\n~~~",
  "```\n```",
  "    indented code",
  "a|b\n:-:|--:\n`1\\|2`|**3**",
  "> quoted\nlazily\n>\n> - a list",
  "***",
  "A [reference][docs], a note[^1], <b>HTML</b> &amp; ~~no button~~ for <https://example.org>.",
  '[docs]: https://example.org/docs "The docs"',
  "[^1]: A footnote.",
  '![A *star*](image:abc) and [a title](/a_(b) "Hi") at https://example.org/a_b_c',
  "$$\n- a\n+ b\n$$",
  "Both \\(a^2\\) and $b_1 * c_2$, two spaces  \nand ***all* of it**.",
  "```python\nnever closed",
];

test("opening and saving changes nothing, whatever the line ends and the space around blocks", () => {
  for (const source of [...unusual, unusual.join("\n\n"), "", " \n"])
    for (const variant of [source, `\n\n${source}\n\n\n`, source.replaceAll("\n", "\r\n")]) {
      const { doc, save } = openMarkdown(variant);
      doc.check();
      assert.equal(save(doc), variant);
    }
});

test("an edit keeps the source of all other blocks", () => {
  const source = unusual.join("\n\n\n");
  const { doc, save } = openMarkdown(`Before\n\n${source}`);
  assert.equal(save(doc.copy(doc.content.replaceChild(0, typed("After")))), `After\n\n${source}`);
});

test("text after code that was never closed doesn't become code", () => {
  const { doc, save } = openMarkdown("```\ncode");
  assert.equal(save(doc.copy(doc.content.addToEnd(typed("text")))), "```\ncode\n```\n\ntext");
});

test("a block that is written anew looks the same", () => {
  for (const source of [...unusual, unusual.join("\n\n")])
    assert.equal(rendered(writtenAnew(source)), rendered(source), source);
});

test("text that can't be misread is stored without backslashes", () => {
  const texts = [
    "2*3*4",
    ">= 5",
    "__init__",
    "$5 and $6",
    "a[0] < b_1",
    "C:\\temp",
    "[[1]] is {{=a*b}}",
    "<b>",
  ];
  for (const text of texts) assert.equal(save(typed(text)), text);
});

test("the gaps and variables of a question never get backslashes", () => {
  assert.equal(save(typed("*[[a_1]]* {{=a*b}}")), "\\*[[a_1]]\\* {{=a*b}}");
});

/** The same numbers in every run. */
function* randomTexts(count: number): Generator<string> {
  const parts = [..."**__``~~$$[]()<>#-+=|:!\\&.1a  \n", "ab", "1. ", "---", "```", "&amp;", "](/a)", "שלום"];
  let seed = 1;
  const below = (limit: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  };
  for (let made = 0; made < count; made++) {
    const text = Array.from({ length: 1 + below(9) }, () => parts[below(parts.length)]).join("");
    if (text.trim() !== "") yield text.trim().replaceAll(/\s*\n\s*/g, "\n");
  }
}

test("whatever is typed is shown as typed, in every kind of block", () => {
  const item = (text: string) => nodes.listItem.create(null, typed(text));
  const cell = (text: string) => nodes.table_row.create(null, nodes.table_cell.create(null, typed(text)));
  for (const text of ["> 5", "# of legs", "*a*", "$x$", "1. a", "a\n===", ...randomTexts(300)]) {
    const line = text.replaceAll("\n", " ");
    for (const block of [
      typed(text),
      nodes.heading.create(null, textNodes(line)),
      nodes.quote.create(null, typed(text)),
      nodes.bulletList.create(null, [item(text), item("b")]),
      nodes.table.create(null, [cell(line), cell("b")]),
    ]) {
      const saved = save(block);
      const [shown] = openMarkdown(saved).doc.children;
      assert.deepEqual([shown?.type.name, shown?.textContent], [block.type.name, block.textContent], saved);
    }
  }
});

test("formatting works in a word, next to punctuation and around spaces", () => {
  for (const mark of [marks.strong, marks.em, marks.del, marks.code, marks.link])
    for (const [before, inside, after] of [
      ["un", "believ", "able"],
      ["2", "3", "4"],
      ["a", "(b)", "c"],
      ["Look!", "*", "*"],
      ["这是", "「重点」", "内容"],
      ["a", " b ", "c"],
    ] as const) {
      const formatted = schema.text(inside, [mark.create({ href: "/a" })]);
      const saved = save(paragraph(schema.text(before), formatted, schema.text(after)));
      const shown = openMarkdown(saved).doc.child(0);
      assert.equal(shown.textContent, before + inside + after, saved);
      assert.equal(
        shown.children.find((each) => mark.isInSet(each.marks))?.text?.trim(),
        inside.trim(),
        saved,
      );
    }
});

test("code that is typed as text keeps its indentation", () => {
  assert.equal(save(typed("if a:\n    b()")), `if a:\n${"\u00a0".repeat(4)}b()`);
});

test("the items of numbered lists keep the numbers that people saw", () => {
  const list = (...texts: string[]) =>
    nodes.numberedList.create(
      null,
      texts.map((text) => nodes.listItem.create(null, typed(text))),
    );
  const reopened = (...blocks: Node[]) => openMarkdown(save(...blocks)).doc.children.join();
  for (const skipped of [list("a", "", "c"), list("", "b")]) assert.equal(reopened(skipped), String(skipped));
  assert.equal(save(list("a", "")), "1. a");
  const lists = [list("a", "b"), list("c"), list("d")];
  assert.equal(reopened(...lists.flatMap((each) => [each, typed("")])), lists.join());
});
