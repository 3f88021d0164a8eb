import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { matching } from "./match.ts";

const entries = [
  { name: "Quizzes", context: "Work · SKY-101 Measuring the Sky" },
  { name: "Measuring the Sky", context: "SKY-101" },
  { name: "Inês Duarte", context: "" },
  { name: "天文学入門", context: "" },
];
const found = (typed: string) => matching(entries, typed).map(({ name }) => name);

test("names are found by the beginnings of words, and their context only narrows them down", () => {
  assert.deepEqual(found("sky meas"), ["Measuring the Sky"]);
  assert.deepEqual(found("sky qui"), ["Quizzes"]);
  assert.deepEqual(found("INES"), ["Inês Duarte"]);
  assert.deepEqual(found("入門"), ["天文学入門"]);
  assert.deepEqual(found("easuring"), []);
});

test("a curve, an extension and attendance are found in all five languages", () => {
  const typed = {
    en: ["Curve", "extension", "attendance"],
    de: ["Kurve", "Verlängerung", "Anwesenheit"],
    es: ["curva", "prorroga", "asistencia"],
    fr: ["harmoniser", "prolongation", "présence"],
    ar: ["منحنى", "تمديد", "حضور"],
  };
  for (const [language, words] of Object.entries(typed)) {
    const actions = globSync(`${import.meta.dirname}/../../../features/*/${language}/labels.json`)
      .flatMap((file) => Object.entries<string>(JSON.parse(readFileSync(file, "utf8"))))
      .flatMap(([key, name]) => (key.startsWith("action.") ? { key, name, context: "" } : []));
    assert.deepEqual(
      words.map((word) => matching(actions, word)[0]?.key),
      ["action.curve", "action.extensions", "action.takeAttendance"],
    );
  }
});
