/** What Canvas and other systems write about hidden content and question banks. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { canvasFiles, type Files, macZipOf, zipOf } from "../../fixtures.ts";
import { readInProcess } from "../../testing/imports.ts";

async function read(files: Files) {
  const { items, refusal } = await readInProcess(await zipOf({ ...canvasFiles, ...files }));
  return { items, refusal, titled: (title: string) => items.find((each) => each.title === title) };
}

const withManifest = (from: string | RegExp, to: string) => ({
  "imsmanifest.xml": String(canvasFiles["imsmanifest.xml"]).replace(from, to),
});

test("what a cartridge has only for instructors, or hides, arrives as a draft", async () => {
  const role = (name: string) => `<intendedEndUserRole><value>${name}</value></intendedEndUserRole>`;
  const page = '<file href="wiki_content/tides.html"/>';
  for (const [files, isPublished] of [
    [withManifest(page, `<metadata>${role("Instructor")}</metadata>$&`), false],
    [withManifest(page, `<metadata>${role("Instructor")}${role("Learner")}</metadata>$&`), true],
    [withManifest("><title>Tides<", ' isvisible="false"$&'), false],
  ] as const)
    assert.equal((await read(files)).titled("Tides")?.isPublished, isPublished);
});

test("a folder in a hidden module is hidden too", async () => {
  const { titled } = await read(
    withManifest(
      /><title>Week 1<\/title>(\s*<item .*?<\/item>)/s,
      ' isvisible="false"><title>Week 1</title><item identifier="keys"><title>Keys</title>$1</item>',
    ),
  );
  assert.equal(titled("Week 1: Keys")?.isPublished, false);
});

test("pages and discussions that Canvas opens later, or only for some students, arrive as drafts", async () => {
  for (const [name, value] of [
    ["unlock_at", "2090-01-01T00:00:00"],
    ["only_visible_to_overrides", "true"],
  ]) {
    const { titled } = await read({
      ...withManifest('<file href="topic.xml"/>', '$&<file href="topic_meta.xml"/>'),
      "topic_meta.xml": `<topicMeta><assignment><${name}>${value}</${name}></assignment></topicMeta>`,
      "wiki_content/tides.html": `<head><meta name="${name}" content="${value}"/></head><body>6:10</body>`,
    });
    assert.deepEqual([titled("Tides")?.isPublished, titled("Your coast")?.isPublished], [false, false], name);
  }
});

test("Blackboard's and Brightspace's own formats are refused with what to do", async () => {
  for (const resource of [
    '<resource type="resource/x-bb-document"/>',
    '<resource xmlns:d2l_2p0="http://desire2learn.com/xsd/d2lcp_v2p0" d2l_2p0:material_type="contentmodule"/>',
  ])
    assert.match(
      String((await read(withManifest("<resources>", `$&${resource}`))).refusal),
      /as Common Cartridge/,
    );
});

const quizWith = (content: string) => ({
  "quiz/assessment_qti.xml": `<questestinterop><assessment><section>${content}</section></assessment></questestinterop>`,
});
const drawOf = (count: string) =>
  `<section><selection_ordering><selection><sourcebank_ref>bank</sourcebank_ref><selection_number>${count}</selection_number></selection></selection_ordering></section>`;
const bankPath = "non_cc_assessments/bank.xml.qti";
const bank = String(canvasFiles[bankPath]);

test("a New Quiz gets single questions from a bank, or all of them", async () => {
  const [, ident] = /<item ident="(\w+)"/.exec(bank) ?? [];
  const one = await read(
    quizWith(`<bankentry_item sourcebank_ref="bank" item_ref="${ident}" points_possible="2.5"/>`),
  );
  assert.partialDeepStrictEqual(one.titled("Tide quiz")?.settings.parts, [
    { slots: [{ itemId: one.titled("Spring tides?")?.key, points: 2.5 }] },
  ]);
  const all = await read(quizWith(drawOf("")));
  assert.partialDeepStrictEqual(all.titled("Tide quiz")?.settings.parts, [
    { slots: [{ draw: { count: 2 } }] },
  ]);
});

test("a quiz is a draft if a draw lacks questions that it had in Canvas", async () => {
  const asInCanvas = await read(quizWith(drawOf("5")));
  assert.deepEqual(asInCanvas.titled("Tide quiz")?.notes, []);
  const { titled } = await read({
    ...quizWith(drawOf("5")),
    [bankPath]: bank.replace("</objectbank>", '<item ident="damaged"/>$&'),
  });
  assert.match(String(titled("Tide quiz")?.notes), /^1 of its questions is left out/);
  assert.equal(titled("Tide quiz")?.isPublished, false);
});

test("the answer fields that an instructor left empty in Canvas don't cost a question", async () => {
  const label = (ident: string, text: string) =>
    `<response_label ident="${ident}"><material><mattext>${text}</mattext></material></response_label>`;
  const { titled } = await read(
    quizWith(`<item ident="gap" title="Cause"><itemmetadata><qtimetadata><qtimetadatafield>
      <fieldlabel>question_type</fieldlabel><fieldentry>fill_in_multiple_blanks_question</fieldentry>
    </qtimetadatafield></qtimetadata></itemmetadata>
    <presentation><material><mattext>The [body] pulls.</mattext></material><response_lid ident="response_body">
      <material><mattext>body</mattext></material><render_choice>${label("1", "Moon")}${label("2", "")}</render_choice>
    </response_lid></presentation>
    <resprocessing><outcomes><decvar maxvalue="100" varname="SCORE"/></outcomes><respcondition>
      <conditionvar><varequal respident="response_body">1</varequal></conditionvar><setvar varname="SCORE" action="Add">100</setvar>
    </respcondition></resprocessing></item>`),
  );
  assert.partialDeepStrictEqual(titled("Cause")?.settings.content, {
    gaps: [{ answers: [{ text: "Moon" }] }],
  });
});

test("files are found in their base folder, however the archive spells their names", async () => {
  const manifest = `<manifest xml:base="course/"><resources xml:base="es">
    <resource identifier="r" type="webcontent" xml:base="unit/" href="lección"><file href="lección.html"/></resource>
    </resources></manifest>`;
  const zip = await macZipOf({
    "imsmanifest.xml": manifest,
    "course/es/unit/lección.html": "<p>Peat is wet.</p>",
  });
  assert.equal((await readInProcess(zip)).items.at(-1)?.text.trim(), "Peat is wet.");
});
