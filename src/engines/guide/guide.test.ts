import assert from "node:assert/strict";
import { test } from "node:test";
import { passagesOf } from "../documents/passages/markdown.ts";
import { fillerIn } from "../text-analysis/filler.ts";
import { partsOf } from "../text-analysis/parts.ts";
import { isLikely, keyTermsOf } from "./key-terms.ts";
import { topicsOf } from "./topics.ts";

const courseOf = (files: readonly string[]) =>
  files.flatMap((file, at) =>
    passagesOf(file).map(({ place, heading, markdown = "" }) => ({
      sourceId: `${at}`,
      title: `0${at}learn obj`,
      place,
      heading,
      markdown,
    })),
  );
const topics = async (...files: string[]) => (await topicsOf(courseOf(files))).map(({ name }) => name);
const terms = async (...files: string[]) =>
  (await keyTermsOf(courseOf(files))).filter(isLikely).map(({ term }) => term);
const about = (subject: string, count = 4) =>
  Array.from(
    { length: count },
    (_, at) => `Survey ${at} shows how the ${subject} changed over many seasons.`,
  ).join(" ");
const delta = "A delta is a fan of sediment at the mouth of a river.";

test("topics have no numbers, and continuations, examples and welcomes aren't topics", async () => {
  const slides = [
    "Welcome",
    "1.1 Variance",
    "Variance (cont.)",
    "Example: Sleep",
    "Part 2: Introduction to outliers",
    "Do it yourself",
    "Summary",
  ];
  assert.deepEqual(await topics(slides.map((title) => `## ${title}\n\n${about("sample", 6)}`).join("\n\n")), [
    "Variance",
    "Outliers",
  ]);
});

test("a subject can start or end like a summary or exercises", async () => {
  const titles = ["Summary statistics", "Research questions", "Background radiation"];
  assert.deepEqual(
    await topics(titles.map((title) => `## ${title}\n\n${about(title)}`).join("\n\n")),
    titles,
  );
});

test("a long deck without sections is cut into runs of related slides", async () => {
  const subjects = ["Erosion", "Glaciers", "Deserts"];
  const slides = subjects.flatMap((subject) =>
    ["", " in winter", " in summer", " and people", " on maps", " over time"].map(
      (more) => `## ${subject}${more}\n\n${about(subject)}`,
    ),
  );
  assert.deepEqual(await topics(slides.join("\n\n")), subjects);
});

test("a topic without a sure title is named after its file", async () => {
  async function topicOf(title: string, headings: readonly string[]) {
    const slides = headings.map((heading, at) => ({
      sourceId: "deck",
      title,
      place: `slide=${at + 1}`,
      heading,
      markdown: at === 0 ? "Spring term" : about("coast", 2).replaceAll("Survey", `Map ${at}`),
    }));
    return (await topicsOf(slides)).map(({ name, isUnnamed }) => [name, isUnnamed]);
  }
  const jokes = ["Murder", "Time travel", "Armageddon"];
  assert.deepEqual(await topicOf("scan0042", ["Rocky coasts", ...jokes]), [["Rocky coasts", false]]);
  assert.deepEqual(await topicOf("L07-slides-coasts", ["ESPE mE", ...jokes]), [["Coasts", false]]);
  assert.deepEqual(await topicOf("scan0042", ["ESPE mE", ...jokes]), [["scan0042", true]]);
});

test("a heading that every file has is no topic, unless its text speaks of it", async () => {
  const subjects = ["Erosion", "Glaciers", "Deserts", "Coasts"];
  const files = subjects.map((subject) =>
    [`## ${subject}`, about(subject), "## Climate", about("climate"), "## Footnotes", about("land")].join(
      "\n\n",
    ),
  );
  assert.deepEqual(
    await topics(...files),
    subjects.flatMap((subject) => [subject, "Climate"]),
  );
});

test("a heading that every file has below such a heading is no topic either", async () => {
  const subjects = ["Erosion", "Glaciers", "Deserts", "Coasts"];
  const files = subjects.map((subject, at) =>
    [
      at === 0 ? "" : `## ${subject}`,
      about(subject, 30),
      "## Going deeper",
      "### Videos",
      about("video", 130),
    ].join("\n\n"),
  );
  assert.doesNotMatch((await topics(...files)).join(), /Videos|Going deeper/);
});

test("a heading that only counts, such as Misconception 1, names no topic", async () => {
  const parts = [1, 2, 3].map((number) => `## Misconception ${number}\n\n${about("misconception", 130)}`);
  assert.deepEqual(await topics(["# Erosion", ...parts].join("\n\n")), ["Erosion"]);
});

test("bare titles, exercises and empty files give nothing", async () => {
  const files = ["## Erosion\n\n## Glaciers\n\n## Deserts", `## Exercises\n\n${delta} ${about("delta")}`, ""];
  assert.deepEqual([await topics(...files), await terms(...files)], [[], []]);
});

test("objectives find their topic, also from another file", async () => {
  const chapter = `## Erosion\n\n${about("erosion")}\n\n## Glaciers\n\n${about("glacier")}`;
  const found = await topicsOf(courseOf([chapter, "## Learning objectives\n\n- Explain how glaciers move"]));
  assert.deepEqual(
    found.map(({ objectives }) => objectives.map(({ text }) => text)),
    [[], ["Explain how glaciers move"]],
  );
});

const definitions = {
  delta,
  levee: "A natural bank that floods build up beside the channel is called a levee.",
  meander: "In a **meander**, the outer bank wears away faster than the inner one.",
  braided: "A river is *braided* if its water runs through many shallow channels.",
  Erosion: "Unter Erosion versteht man die Abtragung von Gestein, z. B. durch Wasser oder Wind.",
  afluente: "Un afluente es un curso de agua que desemboca en otro río más grande.",
  التعرية: "التعرية هي عملية تفتيت الصخور ونقلها بفعل الماء والرياح.",
};
for (const [term, sentence] of Object.entries(definitions))
  test(`"${term}" is a key term, with its whole sentence`, async () => {
    assert.partialDeepStrictEqual(await keyTermsOf(courseOf([sentence])), [
      { term, definition: sentence, isCertain: false },
    ]);
  });

test("only a definition of a bold term is certain, not a remark or a label", async () => {
  const text = [
    delta.replace("delta", "**delta**"),
    "**Erosion** is a common problem for farmers everywhere.",
    ...["Proof", "Notation", "Solution"].map(
      (label) => `**${label}**: the rest of ${label.length} rivers follows from the map above.`,
    ),
  ].join("\n\n");
  const found = await keyTermsOf(courseOf([text]));
  assert(found.some(({ term }) => term === "Erosion"));
  assert.deepEqual(
    found.flatMap(({ term, isCertain }) => (isCertain ? term : [])),
    ["delta"],
  );
});

test("titles, example data, labels, anecdotes and lost figures give no card", async () => {
  for (const text of [
    "**Variance (cont.)**",
    "- `sleep`: numerical, continuous\n- `bedtime`: categorical, ordinal\n- `countries`: numerical, discrete",
    "**LO 1.** Identify variables as numerical and categorical.",
    "In 1936, **Landon** sought the presidential nomination of his party.",
    "The **surplus** is the shaded area between the curves D₀ and S₁.",
    "This is called a **census**.",
  ])
    assert.deepEqual(await terms(text), [], text);
});

test("a glossary has the best definition, and its term belongs where it's taught", async () => {
  const text = `## Coasts\n\n${delta}\n\n## Glossary\n\nDelta: land that a river builds up where it meets the sea.`;
  assert.partialDeepStrictEqual(await keyTermsOf(courseOf([text])), [
    { heading: "Coasts", definition: "Land that a river builds up where it meets the sea." },
  ]);
});

test("bold words that only open a paragraph are no terms", async () => {
  const paragraphs = [
    "**_Once again_** the river leaves its bed and floods the fields nearby.",
    "**_In recent years_** engineers have built higher walls along both banks.",
    "**_Farmers claim_** that the floods bring fresh soil to their fields.",
    delta.replace("A delta is", "**_A delta is_**"),
  ];
  assert.deepEqual(await terms(paragraphs.join("\n\n")), ["delta"]);
  assert.deepEqual(await terms(...paragraphs.slice(0, 1)), []);
});

test("a claim in an exercise defines nothing", async () => {
  for (const text of [
    `Is this statement true or false? ${delta}`,
    `True or false?\n\n- ${delta}`,
    `Which is correct?\n\n1. ${delta}\n1. Rivers flow uphill.`,
  ])
    assert.deepEqual(await keyTermsOf(courseOf([text])), [], text);
  assert.deepEqual(await terms(`What is a delta? ${delta}`), ["delta"]);
});

test("questions are no topic under any heading, and a topic's name has no attributes or labels", async () => {
  const titles = [
    "Erosion{-}",
    "Glaciers {.unnumbered #ice}",
    "Rule 1. Deserts",
    "GEO 101 Lesson 7.3 Coasts",
  ];
  const quiz = `## Concept items\n\nWhich is correct?\n\n1. ${about("delta")}\n1. ${about("levee")}`;
  assert.deepEqual(
    await topics([...titles.map((title) => `## ${title}\n\n${about("land")}`), quiz].join("\n\n")),
    ["Erosion", "Glaciers", "Deserts", "Coasts"],
  );
});

test("a definition loses its references to earlier examples", async () => {
  for (const text of [
    delta.replace("A", "As we saw on the Nile, a"),
    delta.replace(".", ", such as in the example of the sandbox."),
  ])
    assert.partialDeepStrictEqual(await keyTermsOf(courseOf([text])), [{ definition: delta }]);
});

test("a remark about a term gives no card", async () => {
  for (const text of [
    "The last stage, known as **deposition**, is the slowest and least visible of the three.",
    "After many years of floods, we have what is known as a **mature** valley.",
    "Flood control is not claiming that rivers can be tamed for good.",
    "Peer review means someone is looking over your field notes.",
  ])
    assert.deepEqual(await terms(text), [], text);
});

test("an abbreviation ends no sentence", () => {
  assert.equal(
    partsOf("Flüsse bzw. Bäche tragen z. B. Sand. La Sra. Ruiz mide el río. It rains, e.g. In May.").length,
    3,
  );
});

test("a table of example data isn't content, but a table of facts is", () => {
  const fillerRows = (...rows: string[]) => {
    const table = ["#|a|b|c", "---|---|---|---", ...rows].map((row) => `|${row}|`).join("\n");
    return fillerIn(partsOf(table), "").size;
  };
  assert.equal(fillerRows("1|male|5|3.2", "2|female|7|2.9", "3|female|6|3.8"), 3);
  assert.equal(fillerRows("1|Hydrogen|gas|1.008", "2|Helium|gas|4.003", "3|Lithium|solid|6.94"), 0);
  assert.equal(fillerRows("1990|5.3|26|9", "2000|6.1|22|9", "2010|7.0|20|8"), 0);
});
