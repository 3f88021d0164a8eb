/** A deck teaches the lesson of its sections, with their figures. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { passagesOf } from "#engines/documents/passages/markdown.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { writeOutline } from "./write-outline.ts";
import { writeSlide } from "./write-slide.ts";

const chapter = `# Price controls
## Price ceilings
A **price ceiling** is a legal maximum that keeps a price from rising. Many cities have a price ceiling for rents.
A price ceiling is popular with voters who rent. Landlords oppose a price ceiling in most elections.

The price ceiling stays put while demand shifts from D₀ to D₁. The diagram has the price ceiling as a dashed line.
So, below the equilibrium, people demand more flats than are supplied, and there is a shortage.

![Supply and demand for flats](image:document-1)

Figure 3.2 Rent control leaves tenants without flats.

## Price floors
A **price floor** is a legal minimum that keeps a price from falling. Many countries have a price floor for wheat.

![A field](https://example.org/field.jpg)

## Summary
Below the equilibrium, a ceiling causes a shortage, because people demand more than is supplied.`;
const passages = passagesOf(chapter).map(({ body, markdown = body, ...rest }) => ({
  ...rest,
  sourceId: "m",
  text: body,
  markdown,
}));
const writer = { chat: null, passages, prompt: "", signal: new AbortController().signal };
const deck = { title: "Prices", slideCount: 6 };

const server = await startModelServer();
after(() => server.close());
function strongModel(slides: object[]) {
  server.reply = () => JSON.stringify({ slides, summary: ["Controls keep a price from rising or falling"] });
  return { ...writer, chat: server.model(), isStrong: true };
}

test("a section's slide has its term and its lesson, its figure follows, and no text points to the figure", async () => {
  const { outline } = await writeOutline(writer, deck);
  const [, , concept, shown] = outline;
  assert.match(concept?.brief ?? "", /\*\*Price ceiling\*\*: a legal maximum.*causes a shortage/s);
  assert.deepEqual(
    outline.flatMap(({ figure }) => figure?.pictureId ?? []),
    ["document-1"],
  );
  assert(concept !== undefined && shown?.figure !== undefined);
  const { bullets, notes } = (await writeSlide(writer, concept)).slide;
  assert.doesNotMatch(JSON.stringify([outline, bullets, notes]), /D₀|diagram|Figure 3/);
  const { slide } = await writeSlide(writer, { ...shown, figure: { ...shown.figure, imageId: "copy" } });
  assert.deepEqual(slide.figure, {
    imageId: "copy",
    alt: "Supply and demand for flats",
    caption: "Rent control leaves tenants without flats.",
  });
});

test("a strong model writes the outline, but can't invent a figure, and what it adds gets a warning", async () => {
  const points = ["A ceiling causes a **shortage**", "Demand shifts to D₁", "Vienna froze its rents in 1917"];
  const model = strongModel([
    { section: 1, title: "Ceilings cause shortages", points, shows: "figure" },
    { section: 2, title: "Floors", points: ["A floor is a legal minimum"], shows: "figure" },
  ]);
  const { outline } = await writeOutline(model, { ...deck, slideCount: 7 });
  assert.deepEqual(
    outline.slice(2).map(({ title, kind }) => `${title}: ${kind}`),
    [
      "Ceilings cause shortages: bullets",
      "Ceilings cause shortages: figure",
      "Floors: bullets",
      "Summary: bullets",
    ],
  );
  const { slide, repairs } = await writeSlide(model, outline[2] ?? assert.fail());
  assert.deepEqual(
    slide.bullets?.points.map(({ text }) => text),
    [points[0], points[2]],
  );
  assert.match(repairs[0]?.why ?? "", /check it: “Vienna/);
});

test("if the model's plan is of no use, code plans the deck and says so", async () => {
  const { outline, repairs } = await writeOutline(
    strongModel([{ section: 9, title: "Cats", points: ["Purr"], shows: "nothing" }]),
    deck,
  );
  assert.deepEqual(outline, (await writeOutline(writer, deck)).outline);
  assert.equal(repairs[0]?.what, "Made the outline without the chat model");
});
