/** Markdown files and captions are read as their own programs show them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { blocksOfText } from "./texts.ts";

async function read(text: string, type: string): Promise<string> {
  const blocks = [...(await blocksOfText(text, type))];
  return blocks
    .map((block) =>
      "markdown" in block ? block.markdown : "title" in block ? block.title : "code" in block && block.code,
    )
    .join("\n\n");
}

test("in a Markdown file, a single line ending is a space, and Pandoc's marks are left out", async () => {
  for (const [file, shown] of [
    ["Peat is\nwet since\n1850. Yes.", "Peat is wet since 1850. Yes."],
    ["Soils:\n- peat is\n  wet\n- sand", "Soils:\n- peat is wet\n- sand"],
    ["> Peat is\n> wet.\n>\n> Sand isn't.", "> Peat is wet.\n>\n> Sand isn't."],
    ["泥炭は\n湿っている。", "泥炭は湿っている。"],
    ["# Bogs {#sec-bogs .unnumbered}\n::: notes\nWet.\n:::\n\n\\bigskip", "Bogs\n\nWet."],
    ['::: {.callout-tip title="Boots"}\nBring them.\n:::', "**Boots**\n\nBring them."],
    ["[[Peat]{.ex}]{.slides} and ![a bog](b.png){width=50%}`\\hfill`{=tex}", "Peat and ![a bog](b.png)"],
    ["```\n::: a\nb {#c}\n```", "::: a\nb {#c}"],
  ] as const)
    assert.equal(await read(file, "text/markdown"), shown);
  for (const kept of [
    "Roses  \nare red",
    "    x = 1\n    y = 2",
    "$$\na % b\nc\n$$",
    "a) Dry\nb) Weigh",
    "`[a]{.b}` in {.5, 1}",
  ])
    assert.equal(await read(kept, "text/markdown"), kept);
});

test("captions have all of HTML's character references, and cues as browsers find them", async () => {
  const at = (second: number) => `00:0${second}.000 --> 00:09.000\n`;
  for (const [cues, said] of [
    [
      `${at(1)}Sk&aring;ne isn&#39;t &quot;dry&quot; at 20&#xB0;C &amp;lt; R&D`,
      `Skåne isn't "dry" at 20°C &lt; R&D`,
    ],
    [`${at(1)}A bog\n ${at(2)}is wet.`, "A bog is wet."],
    [`${at(5)}Second.\n\n${at(1)}First.`, "First.\n\nSecond."],
    [`${at(1)}<ruby>泥<rt>でい</rt>炭<rt>たん</ruby>は\n土`, "泥炭は土"],
    [`${at(1)}यह पीट है।\n\n${at(2)}यह गीली है।`, "यह पीट है।\n\nयह गीली है।"],
    [
      `NOTE a\r\n\r\na1/7\r\n${at(1)}<v One>A bog</v>\r\n\r\n${at(2)}A bog\r\nis<00:03.000><c> wet</c>`,
      "A bog is wet",
    ],
    [
      "1\n00:00:01,000 --> 00:00:02,000\nIt is\n \n2\n00:00:03,000 --> 00:00:04,000\nmeters deep",
      "It is meters deep",
    ],
    ["1\r\r\n00:00:01,000 --> 00:00:02,000\r\r\nPeat burns", "Peat burns"],
    ["00:01.000 --> 00:02.000\nif x<5 and y>3", "if x<5 and y>3"],
  ] as const)
    assert.equal(await read(`WEBVTT\n\n${cues}`, "text/vtt"), said);
});
