import assert from "node:assert/strict";
import { test } from "node:test";
import { findingsOf, fingerprintsOf } from "./findings.ts";
import { textsInCode } from "./texts-in-code.ts";

/** Test code is written with # in place of the dollar sign of a template. */
const textsIn = (code: string) => textsInCode("example.ts", code.replaceAll("#", "$"));

test("sentences and marked texts are collected, but not what is written for programmers", () => {
  const code = `
    operation({
      summary: "Adds a term.",
      input: z.string().min(1, "Enter a name.").meta({ description: "The name of the term." }),
      handle() {
        assert(row, "The row exists.");
        db.select("course_id as courseId");
        link(translatable("All terms"));
        throw invalidField("name", \`“#{term.title}” has #{courses.length} courses.\`);
      },
    });`;
  assert.deepEqual(textsIn(code), ["Enter a name.", "All terms", "“{{termTitle}}” has {{count}} courses."]);
});

test("a choice of words gives a whole sentence for each case", () => {
  const code = `
    const verb = isOne ? "is" : "are";
    refuse(\`#{isOne ? "This file" : "These files"} #{verb} in #{folder}.\`);`;
  assert.deepEqual(textsIn(code), ["This file is in {{folder}}.", "These files are in {{folder}}."]);
});

test("the check finds missing, broken and unused texts, and missing plural forms", () => {
  const english = {
    save: "Save",
    hello: "Hello {{name}}",
    files_one: "1 file",
    files_other: "{{count}} files",
  };
  const translated = {
    hello: "Hola {{nombre}}",
    files_one: "1 archivo",
    files_other: "{{count}} archivos",
    old: "x",
  };
  assert.deepEqual(
    findingsOf("es", { english, translated }, {}).map(({ key, state }) => `${key} ${state}`),
    ["save missing", "hello broken", "files missing", "old unused"],
  );
});

test("only the form `other` needs the count, also if that has a format", () => {
  const english = {
    files_one: "{{count, number}} file in {{countries}}",
    files_other: "{{count, number}} files in {{countries}}",
  };
  const statesOf = (files_one: string, files_other: string) =>
    findingsOf("de", { english, translated: { files_one, files_other } }, {}).map(({ state }) => state);
  const other = "{{count, number}} Dateien in {{countries}}";
  assert.deepEqual(statesOf("Eine Datei in {{countries}}", other), []);
  assert.deepEqual(statesOf("Eine Datei", other), ["broken"]);
  assert.deepEqual(statesOf("Eine Datei in {{countries}}", "Dateien in {{countries}}"), ["broken"]);
});

test("a changed English text makes its translation outdated, not broken, until that changes too", () => {
  const translated = { hello: "Hallo {{name}}" };
  const marks = fingerprintsOf({ hello: "Hello {{name}}" }, translated);
  const english = { hello: "Welcome, {{person}}" };
  assert.deepEqual(findingsOf("de", { english, translated }, marks), [
    { key: "hello", state: "outdated", detail: english.hello },
  ]);
  assert.deepEqual(findingsOf("de", { english, translated: { hello: "Willkommen, {{person}}" } }, marks), []);
});
