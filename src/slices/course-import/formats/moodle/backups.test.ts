/** What different versions of Moodle write about restrictions, subsections, links and random questions. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Files, moodleFiles, tarOf } from "../../fixtures.ts";
import { readInProcess } from "../../testing/imports.ts";
import { linkTo } from "../found-item.ts";

async function read(files: Files) {
  const { items } = await readInProcess(await tarOf({ ...moodleFiles, ...files }));
  return { items, titled: (title: string) => items.find((each) => each.title === title) };
}

const edited = (path: string, from: string | RegExp, to: string) => ({
  [path]: String(moodleFiles[path]).replace(from, to),
});

test("what was restricted in Moodle 2.6 arrives as a draft", async () => {
  for (const rule of [
    "<availablefrom>4000000000</availablefrom>",
    "<availableuntil>1000000000</availableuntil>",
    "<groupmembersonly>1</groupmembersonly>",
    '<availability_info><availability id="1"><grademin>75</grademin></availability></availability_info>',
    '<availability_info><availability_field id="1"/></availability_info>',
  ]) {
    const { titled } = await read({ "page/module.xml": `<module>${rule}</module>` });
    assert.equal(titled("The page")?.isPublished, false, rule);
  }
  const { titled } = await read({
    "page/module.xml": "<module><availablefrom>0</availablefrom><groupingid>1</groupingid></module>",
    ...edited("section/section.xml", "</section>", "<groupingid>1</groupingid></section>"),
  });
  assert.deepEqual([titled("The page")?.isPublished, titled("Section 1")?.isPublished], [true, false]);
});

test("a subsection follows its section, and is no more open than that", async () => {
  const section = (id: number, parent = "") =>
    `<section><sectionid>${id}</sectionid><directory>${id}</directory><parentcmid>${parent}</parentcmid></section>`;
  const { items } = await read({
    ...edited(
      "moodle_backup.xml",
      /<\/activities>(.*)<\/sections>/s,
      `<activity><moduleid>5</moduleid><sectionid>9</sectionid><modulename>subsection</modulename></activity>
      </activities>$1${section(10)}${section(11, "5")}</sections>`,
    ),
    ...edited(
      "section/section.xml",
      "</section>",
      '<availabilityjson>{"type":"date"}</availabilityjson></section>',
    ),
    "10/section.xml": "<section><name>Waves</name><summary>Next</summary></section>",
    "11/section.xml": "<section><name>Solutions</name><summary>6:10</summary></section>",
  });
  assert.deepEqual(
    items.filter(({ kind }) => kind === "module").map(({ title, isPublished }) => [title, isPublished]),
    [
      ["Section 1", false],
      ["Section 1: Solutions", false],
      ["Waves", true],
    ],
  );
});

test("links to the files of another activity are repaired, but don't publish those of a hidden one", async () => {
  const address = "$@PLUGINFILEBYCONTEXT*1@$/mod_page/content/3/moon.png?forcedownload=1";
  const files = {
    ...edited("files.xml", "<filearea>", "<component>mod_page</component><filearea>"),
    "quiz/quiz.xml": String(moodleFiles["quiz/quiz.xml"]).replace(
      "<quiz>",
      () => `<quiz><intro><![CDATA[<a href="${address}">Moon</a>]]></intro>`,
    ),
  };
  const { titled } = await read(files);
  assert.equal(titled("The quiz")?.text, `[Moon](${linkTo(titled("moon.png")?.key ?? "")})`);
  assert.equal(titled("moon.png")?.isPublished, true);
  const hidden = await read({ ...files, "page/module.xml": "<module><visible>0</visible></module>" });
  assert.equal(hidden.titled("moon.png")?.isPublished, false);
});

const drawing = (...slots: string[]) => ({
  "quiz/quiz.xml": `<activity><quiz>${slots.map((slot) => `<question_instance>${slot}</question_instance>`).join("")}</quiz></activity>`,
});
const filtered = (condition: object) =>
  `<question_set_reference><filtercondition>${JSON.stringify(condition)}</filtercondition></question_set_reference>`;
const category = { values: [7], filteroptions: { includesubcategories: false } };
const tagged = edited(
  "questions.xml",
  "</question>",
  '<tags><tag id="4"><rawname>Moon</rawname></tag></tags></question>',
);

test("a random draw keeps its tags", async () => {
  for (const slot of [
    "<questioncategoryid>7</questioncategoryid><tags><tag><tagname>moon</tagname></tag></tags>",
    filtered({ questioncategoryid: "7", tags: ["4,moon"] }),
    filtered({ filter: { category, qtagids: { jointype: 2, values: ["4"] } } }),
  ])
    assert.partialDeepStrictEqual((await read({ ...tagged, ...drawing(slot) })).titled("The quiz"), {
      isPublished: true,
      settings: { parts: [{ slots: [{ draw: { pool: { category: ["Tides"], tags: ["moon"] } } }] }] },
    });
});

test("a quiz is a draft if its draws can pick other questions than in Moodle, or lack some", async () => {
  const withSubcategory = edited(
    "questions.xml",
    /<question_bank_entry id="2">/,
    '</question_bank_entries></question_category><question_category id="8"><name>Exam</name><parent>7</parent><question_bank_entries>$&',
  );
  const draw = filtered({ filter: { category } });
  for (const [files, note] of [
    [{ ...withSubcategory, ...drawing(draw) }, /can pick other questions/],
    [
      { ...tagged, ...drawing(filtered({ filter: { category, qtagids: { jointype: 0, values: [4] } } })) },
      /can pick other/,
    ],
    [drawing(draw, draw, draw), /^1 of its questions is left out/],
  ] as const) {
    const quiz = (await read(files)).titled("The quiz");
    assert.match(String(quiz?.notes), note);
    assert.equal(quiz?.isPublished, false);
  }
  const withAll = drawing(filtered({ questioncategoryid: 7, includingsubcategories: "1" }));
  assert.deepEqual((await read({ ...withSubcategory, ...withAll })).titled("The quiz")?.notes, []);
});

test("a question that was deleted or a draft isn't drawn, but a quiz that names it keeps it", async () => {
  for (const files of [
    edited("questions.xml", "<questions>", "<status>hidden</status><questions>"),
    edited("questions.xml", "<questions>", "<status>draft</status><questions>"),
    edited("questions.xml", "<qtype>", "<hidden>1</hidden><qtype>"),
  ]) {
    const { titled } = await read(files);
    assert.deepEqual(titled("truefalse")?.settings.category, ["Hidden in Moodle"]);
    assert.deepEqual(titled("The quiz")?.notes, []);
  }
});

test("a quiz keeps the attempt that counts, which Moodle numbers from 1", async () => {
  // The constants in Moodle's mod/quiz/lib.php, from QUIZ_GRADEHIGHEST to QUIZ_ATTEMPTLAST.
  for (const [number, gradeMethod] of Object.entries({
    1: "highest",
    2: "average",
    3: "first",
    4: "latest",
  })) {
    const { titled } = await read(
      edited("quiz/quiz.xml", "<quiz>", `<quiz><grademethod>${number}</grademethod>`),
    );
    assert.partialDeepStrictEqual(titled("The quiz")?.settings, { gradeMethod });
  }
});
