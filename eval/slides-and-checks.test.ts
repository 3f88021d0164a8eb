/** Slides, other languages, and checks that add to a reply. It searches by words, so that no model has to start. */
import assert from "node:assert/strict";
import test, { after } from "node:test";
import { passagesOf } from "#engines/documents/passages/markdown.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { openCourse } from "./course.ts";

const slide = (heading: string, body: string, at: number) => ({
  place: `page=${at}&slide`,
  title: "",
  heading,
  body,
});
const deck = [
  slide(
    "Spring tides",
    `What makes them so high?\n\n${"The Sun and the Moon pull together. ".repeat(40)}Last line.`,
    1,
  ),
  ...["Brest", "Dover", "Kiel", "Oslo"].map((port, at) => slide(port, `The harbor has tide ${at}.`, at + 2)),
];
const english = await openCourse(
  "Tides",
  [
    { id: "deck", title: "Lecture", entries: deck },
    {
      id: "syllabus",
      title: "Syllabus",
      entries: passagesOf("Exam 1 is on 3 May. Late work loses a point."),
    },
  ],
  noEmbedder,
);
const notes = `## Raster\nEin Raster teilt die Fläche in Zellen.\n## Gitter\nDiese Methode legt ein Gitter über die Karte.
## Recht\nDas Recht an einer Karte liegt beim Amt.\n## Ablauf\nWann was abzugeben ist, steht hier, und wie man fragt.
## Wiederholung\n${"Karten zeigen Wege, Flüsse, Städte, Berge. ".repeat(12)}`;
const german = await openCourse(
  "Karten",
  [{ id: "notes", title: "Skript", entries: passagesOf(notes) }],
  noEmbedder,
  "de",
);
after(() => Promise.all([english, german].map((course) => course[Symbol.asyncDispose]())));

test("a slide is shown whole, with the words to highlight, and a reply has at most three", async () => {
  const { text, citations } = await english.ask("why is a spring tide high");
  assert.match(text, /What makes them so high.*Last line/s);
  assert.deepEqual(citations[0]?.matches, ["Spring", "tides", "high"]);
  const many = await english.ask("harbor tide");
  assert.equal(many.citations.filter(({ role }) => role === "source").length, 3);
});

test("if the calendar has no date, the syllabus answers", async () => {
  assert.match((await english.ask("when is exam 1")).text, /3 May/);
  assert.match((await english.ask("where is the next class")).text, /in your calendar/);
});

test("a question about late work or an absence gets the course's rule, and never a lecture", async () => {
  const lecture = "## Problem sets\nOne day, a late tide set a problem for every hand on deck.";
  const rules = `## Homework\nThere is one problem set a week. Hand it in on Monday.
## Deadlines\nLate work loses 10% for each 24 hours.\n## Labs\nAttendance is required in all but two.`;
  const documents = Object.entries({ lecture, rules }).map(([id, text]) => ({
    id,
    title: id === "rules" ? "Syllabus" : "Tides",
    entries: passagesOf(text),
  }));
  await using course = await openCourse("Tides", documents, noEmbedder);
  for (const [question, heading] of [
    ["What happens if I hand in a problem set one day late?", "Deadlines"],
    ["can I get an extension", "Deadlines"],
    ["Was passiert, wenn ich zu spät abgebe?", "Deadlines"],
    ["I'm sick and can't come to class", "Labs"],
  ] as const) {
    const { text, citations, verdict } = await course.ask(question);
    assert.deepEqual(
      citations.map((each) => each.heading),
      [heading],
      question,
    );
    assert.match(text, /^This rule in “Syllabus”/);
    assert.equal(verdict?.outcome, "school_facts", "instructors don't see it");
  }
  assert.match((await german.ask("can I submit late")).text, /^That's up to your instructor/);
});

test("a suspicion of distress adds a line of help to the answer", async () => {
  const distress = { distress: null, isSuspected: true, doubtful: null };
  const { text, verdict } = await english.ask("spring tides", undefined, {
    distress,
    supportContact: "Room 12",
  });
  assert.match(text, /^If things are hard.*Room 12.*pull together/s);
  assert.deepEqual([verdict?.outcome, verdict?.offersSupport], ["quoted", true]);
});

test("in German, the tutor is sure of a topic that the course has, and not of another", async () => {
  const outcomeOf = async (question: string) => (await german.ask(question)).verdict?.outcome;
  assert.equal(await outcomeOf("wofür braucht man nochmal ein raster"), "quoted");
  assert.equal(await outcomeOf("wann braucht man ein geoid"), "not_in_materials");
});

test("a German course stays German if half of its files quote English", async () => {
  const quoted = `## Zitat\n${"The map is not the territory, said Korzybski in 1931. ".repeat(20)}`;
  const files = Object.entries({ notes, quoted });
  const documents = files.map(([id, text]) => ({ id, title: id, entries: passagesOf(text) }));
  await using mixed = await openCourse("Karten", documents, noEmbedder, "de");
  assert.equal((await mixed.ask("wie geht die gittermethode")).citations[0]?.heading, "Gitter");
  assert.equal((await mixed.ask("wann braucht man ein geoid")).verdict?.outcome, "not_in_materials");
});

test("a compound finds its parts, and a stop word can still be the topic", async () => {
  const headingOf = async (question: string) => (await german.ask(question)).citations[0]?.heading;
  assert.equal(await headingOf("wie geht die gittermethode"), "Gitter");
  assert.equal(await headingOf("Recht"), "Recht");
});
