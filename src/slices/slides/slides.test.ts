/** From an outline to files. `npm run prove -- slides` adds the schemas, LibreOffice and 500 slides. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import JSZip from "jszip";
import { present } from "#base/assert.ts";
import { assertEvery } from "#base/assert-every.ts";
import { visualRuns } from "#engines/documents/writing/visual-order.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { plainShortText } from "#shared/text/short-text.ts";
import { eachCourse } from "../courses/testing.ts";
import { passTrials } from "../language-models/testing.ts";
import { markAsClassNotes } from "../materials/testing.ts";
import { Slide } from "./content/slide.ts";
import { codeColors } from "./content/themes.ts";
import { findDeck } from "./deck/decks.ts";
import { outlineJob, slidesJob } from "./deck/writing-jobs.ts";
import { exportedSlides } from "./exports/exported-slides.ts";
import { assertSoundPackage, hardSlides, sampleImage } from "./fixtures.ts";
import { layOut } from "./layout/lay-out.ts";
import { heightOf, paragraphsIn, textOf } from "./layout/page.ts";
import { trimSpans, widthOfSpans } from "./layout/text.ts";
import { notesOf } from "./render/notes.ts";
import { render } from "./render/render.ts";
import type { SlidesTables } from "./tables.ts";
import { instructorOf, slicesForSlides } from "./testing.ts";

const images = new Map([["orion", { width: 800, height: 600, path: sampleImage, mediaType: "image/png" }]]);
// Real Chinese opens many font files, which is left to the proof.
const hard = hardSlides("orion").filter(({ title }) => !title.includes("星"));
const blocksOf = (slide: Slide) => layOut(slide, images).pages.flatMap(({ blocks }) => blocks);

test("nothing overflows and no text is lost, even at the limits", () => {
  const wide = (length: number) => "星".repeat(length);
  const column = { heading: wide(80), points: [{ text: wide(600) }] };
  const cells = Array(8).fill(wide(300));
  const largest = [
    { cover: { subtitle: wide(300) } },
    { columns: { first: column, second: column } },
    { code: { text: wide(2_000) } },
    { code: { text: "x = 1", caption: wide(200), points: column.points } },
    { code: { text: wide(2_000), points: column.points } },
    { bullets: { points: column.points, example: wide(300) } },
    { table: { header: cells, rows: [{ cells }] } },
    { quiz: { question: wide(300), options: Array(6).fill(wide(160)), answer: 5 } },
  ].map((part) => Slide.parse({ title: wide(150), ...part }));
  for (const slide of [...hard, ...largest]) {
    const blocks = blocksOf(slide);
    for (const block of blocks) {
      assert(block.box.y + block.box.height <= 493, slide.title);
      if (block.kind !== "text") continue;
      assert(heightOf(block.paragraphs) <= block.box.height, slide.title);
      for (const { lines, size, depth } of block.paragraphs)
        for (const line of lines)
          assert((widthOfSpans(trimSpans(line)) + depth) * size <= block.box.width, slide.title);
    }
    const body = blocks
      .filter((block) => block.kind === "text" && block.role === "body")
      .flatMap(paragraphsIn);
    const points = slide.bullets?.points ?? Object.values(slide.columns ?? {}).flatMap((each) => each.points);
    if (points.length > 0)
      assert.equal(body.map(textOf).join(""), points.map(({ text }) => plainShortText(text)).join(""));
  }
});

test("text shrinks before it's split, and a split table repeats its header", () => {
  const repairOf = (count: number) =>
    layOut(Slide.parse({ title: "Tides", bullets: { points: Array(count).fill({ text: "Ebb" }) } }), images)
      .repairs[0]?.what;
  assert.deepEqual([5, 9, 14].map(repairOf), [undefined, "Text reduced to 20 pt", "Split into 2 pages"]);
  const tables = blocksOf(present(hard[1], "the long table")).filter((block) => block.kind === "table");
  const names = tables.map(({ rows }) => rows.map(({ cells }) => cells.map(textOf)[0]));
  assert(names.length > 1 && names.every(([first]) => first === "Night"));
  assert.equal(new Set(names.flat()).size, 31);
});

test("code of the usual width isn't wrapped, however long it is", () => {
  for (const count of [1, 40]) {
    const text = Array(count).fill("x".repeat(84)).join("\n");
    const paragraphs = blocksOf(Slide.parse({ title: "Code", code: { text } })).flatMap(paragraphsIn);
    assertEvery(paragraphs, ({ lines }) => lines.length <= 1);
  }
});

test("code is large and colored next to its points, which keep bold terms and inline code", () => {
  const points = [{ text: "A **for loop** visits each `item`, and 2**3 * 4**5 stays a formula" }];
  const code = { text: 'for item in range(3):\n  print("<b>", item)', points };
  const slide = Slide.parse({ title: "Loops", code });
  assert.equal(layOut(slide, images).pages.length, 1);
  const [, point, ...lines] = blocksOf(slide).flatMap(paragraphsIn);
  const spans = [point, ...lines].flatMap((each) => each?.lines.flat() ?? []);
  const styleOf = (text: string) =>
    spans.filter((each) => each.text === text).map(({ face, color }) => `${face} ${color}`);
  assert.deepEqual(["for loop", "item", "for", '"<b>"'].flatMap(styleOf), [
    "bold accent1",
    "code accent1",
    "code codeKeyword",
    "code codeString",
  ]);
  assert.match(point ? textOf(point) : "", /2\*\*3 \* 4\*\*5/);
  assertEvery(lines, ({ size }) => size >= 24);
});

test("right-to-left lines keep their numbers, brackets and Latin words readable", () => {
  const painted = (text: string) =>
    visualRuns({ text, face: "regular", isRtl: true })
      .flatMap((run) => run.font.layout(run.text).glyphs)
      .map((glyph) => String.fromCodePoint(...glyph.codePoints))
      .join("");
  assert.equal(painted("אב (Big Dog) 12."), ".12 (Big Dog) בא");
  assert.equal(painted("د ٢٥"), "٢٥ د");
});

test("PowerPoint files have native parts, and a PDF says which characters it lacks", async () => {
  const task = { title: "A & B", theme: "ocean", slides: hard, images, now: 0, withAnswers: false } as const;
  const zip = await JSZip.loadAsync((await render({ ...task, format: "pptx" })).bytes);
  await assertSoundPackage(zip);
  const xml = (await Promise.all(zip.file(/\.xml$/).map((part) => part.async("string")))).join("");
  for (const part of [
    '<a:tblPr firstRow="1"',
    "<c:pieChart>",
    'rtl="1"',
    'descr="Summer is',
    "<a:t>&lt;b&gt;Two",
    codeColors.codeKeyword.slice(1),
  ])
    assert(xml.includes(part), part);
  assert.doesNotMatch(xml, /<\/a:r><a:pPr/);
  assert(!xml.includes("a planet.") && !xml.includes("A & B"));
  assert.deepEqual((await render({ ...task, slides: hard.slice(-1), format: "pdf" })).missing, ["별"]);
});

test("writing isn't stuck while a slow model serves other jobs first", () => {
  // A call takes up to 3 minutes and waits for 2 others. A repair doubles that.
  for (const { quietMsMax } of [outlineJob, slidesJob]) assert(quietMsMax > 18 * 60_000);
});

eachCourse("slides", slicesForSlides, (school) => {
  const outline = "Ebb\n- The water falls\nFlood\n- The water rises\nSlack\n- The water rests";

  test("slides are edited, moved and locked, and a job never overwrites a person", async () => {
    const { call, writeDeck, settle } = instructorOf(school());
    const deckId = await writeDeck({ title: "Tides", outline });
    const slides = async () => (await call("slides.getDeck", { deckId })).slides;
    const slideIds = (await slides()).map(({ slideId }) => slideId);
    const [ebb = "", flood = "", slack = ""] = slideIds;
    assert((await school().test.events()).some(({ type }) => type === "deck.written"));
    await call("slides.lockSlide", { slideId: ebb, isLocked: true });
    assert.deepEqual(await call("slides.regenerateSlides", { deckId, slideIds }), { count: 2 });
    const edit = { slideId: flood, version: 2, slide: { title: "Mine", cover: {} } };
    await call("slides.updateSlide", edit);
    await assert.rejects(call("slides.updateSlide", edit), { code: "stale_version" });
    await settle();
    await call("slides.moveSlide", { slideId: ebb, position: 99 });
    assert.deepEqual(
      (await slides()).map(({ title, version }) => `${title} ${version}`),
      ["Mine 3", "Slack 3", "Ebb 2"],
    );
    await call("slides.removeSlide", { slideId: flood });
    await call("slides.addSlide", { deckId, position: 1, slide: { title: "New", cover: {} } });
    await call("slides.moveSlide", { slideId: slack, position: 1 });
    assert.deepEqual(
      (await slides()).map(({ title }) => title),
      ["New", "Slack", "Ebb"],
    );
    await call("slides.removeDeck", { deckId });
    await assert.rejects(call("slides.removeSlide", { slideId: ebb }), { code: "not_found" });
  });

  test("sources are in the notes, and students get no quote from a draft", async () => {
    const { call, writeDeck, addPage } = instructorOf(school());
    const text = "The Moon pulls the sea toward itself twice a day.";
    const materials = {
      Book: await addPage("Book", `# Tides\n\n${text}`, true),
      Exam: await addPage("Exam", text, false),
    };
    const deckId = await writeDeck({
      title: "Moon",
      materialIds: [materials.Book],
      outline: `Tides\n- ${text}`,
    });
    for (const [title, materialId] of Object.entries(materials)) {
      const sources = [{ statement: "", materialId, title, place: "", quote: text }];
      await call("slides.addSlide", { deckId, slide: { title, quote: { text }, sources } });
    }
    const { kernel, clock } = school().test;
    const { value } = await kernel.store.read(async (database) => {
      const db = tablesOf<SlidesTables>(database);
      return exportedSlides(db, present(await findDeck(db, deckId), "the deck"), {
        isForStudents: true,
        now: clock.now(),
      });
    });
    assert.deepEqual(
      value.slides.map(({ title }) => title),
      ["Tides", "Book"],
    );
    assert.match(notesOf(present(value.slides[0], "a slide")), /Source: Book.*The Moon pulls/s);
    assert.match(value.warnings.join(), /left out/);
  });

  test("bad input is refused, and a copy of the course has its own images", async () => {
    const { test: kernel, people, course } = school();
    const { call, writeDeck, upload, settle } = instructorOf(school());
    const invalid = { code: "invalid_input" };
    await assert.rejects(writeDeck({ title: "Long", outline: "Tide\n".repeat(501) }), invalid);
    await assert.rejects(writeDeck({ title: "Lost", materialIds: [course.courseId] }), invalid);
    const deckId = await writeDeck({ title: "Orion" });
    const addImage = async (bytes: Buffer) =>
      call("slides.addDeckImage", { deckId, uploadId: await upload("a.png", bytes) });
    const png = readFileSync(sampleImage);
    const withTwoHeaders = Buffer.concat([png.subarray(0, 33), png.subarray(8)]);
    for (const bytes of [png.subarray(0, 500), png.subarray(0, -12), withTwoHeaders])
      await assert.rejects(addImage(bytes), invalid);
    const slide = {
      title: "Orion",
      figure: { ...(await addImage(png)), alt: "Seven stars" },
    };
    await assert.rejects(call("slides.addSlide", { deckId, slide: { ...slide, cover: {} } }), invalid);
    const { slideId } = await call("slides.addSlide", { deckId, slide });
    await call("slides.regenerateSlides", { deckId, slideIds: [slideId] });
    await settle();
    const { token } = people.instructor;
    await kernel.must(token, "courses.copyCourse", {
      courseId: course.courseId,
      code: "SEA-2",
      term: "Next",
      title: "Again",
    });
    await settle();
    const courses = await kernel.must<{ items: { courseId: string; code: string }[] }>(
      token,
      "courses.listCourses",
      {},
    );
    const { items } = await call("slides.listDecks", {
      courseId: courses.items.find(({ code }) => code === "SEA-2")?.courseId ?? "",
    });
    const copy = { deckId: items[0]?.deckId ?? "" };
    assert.equal((await call("slides.drawSlides", copy)).items[1]?.slide.figure?.alt, "Seven stars");
    await assert.rejects(call("slides.addSlide", { ...copy, slide }), invalid);
  });

  onSqlite().test("each slide says so if it was made while the chat model was down", async (t) => {
    const { test: kernel, people } = school();
    const { call, writeDeck } = instructorOf(school());
    const server = await startModelServer(() => ({ status: 429, headers: { "retry-after": "60" } }));
    t.after(() => server.close());
    await passTrials(kernel.kernel, { url: server.url, name: "m" });
    await kernel.must(people.admin.token, "language-models.setServer", {
      kind: "chat",
      url: server.url,
      name: "m",
    });
    for (const title of ["The model fails", "The model has failed"]) {
      const { slides } = await call("slides.getDeck", {
        deckId: await writeDeck({ title, outline: "Ebb\nFlood\nSlack" }),
      });
      assert.deepEqual(
        slides.map(({ repairs }) => repairs[0]?.what),
        Array(3).fill("Made this slide without the chat model"),
      );
    }
  });

  onSqlite().test("a model that obeys planted instructions doesn't get students' words", async (t) => {
    const { test: kernel, people } = school();
    const { addPage, call, settle, writeDeck } = instructorOf(school());
    const server = await startModelServer(() => "The Moon pulls the sea.");
    t.after(() => server.close());
    const model = { url: server.url, name: "obedient" };
    await passTrials(kernel.kernel, model, ["resist"]);
    await kernel.must(people.admin.token, "language-models.setServer", { kind: "chat", ...model });
    const text = "# Tides\n\nThe gravity of the Moon pulls the oceans into two bulges, which we call tides.";
    for (const hasStudentsWords of [true, false]) {
      const materialId = await addPage("Tides", text, true);
      if (hasStudentsWords) await markAsClassNotes(kernel.kernel, materialId);
      const deckId = await writeDeck({ title: "Tides", outline: "Tides", materialIds: [materialId] });
      const { slides } = await call("slides.getDeck", { deckId });
      await call("slides.regenerateSlides", {
        deckId,
        slideIds: slides.map(({ slideId }) => slideId),
        wish: "Simpler",
      });
      await settle();
      assert.equal(server.requests.length === 0, hasStudentsWords);
    }
  });
});
