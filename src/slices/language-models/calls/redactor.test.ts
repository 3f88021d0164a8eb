import assert from "node:assert/strict";
import test from "node:test";
import { Redactor } from "./redactor.ts";

const names = ["Zoë O'Brien", "Will Long", "Jonas Weber", "Minh Do", "Eva Müller", "王 小明", "ليلى حداد"];
const cases = {
  "jweber, Mueller and Muller": "[NAME], [NAME] and [NAME]",
  "ZOE and jonas asked O'Brien's sister": "[NAME] and [NAME] asked [NAME]'[NAME]'s sister",
  "jonas_weber2.py, /home/jonasweber": "[NAME]_[NAME]2.py, /home/[NAME]",
  "WeberJonas.py, labByJonas, isLongList": "[NAME].py, [NAME], isLongList",
  "Will it take long? Do ask Will, or will long.": "Will it take long? Do ask [NAME], or [NAME] [NAME].",
  "我和王小明、Jonas一起 وليلى": "我和[NAME]、[NAME]一起 و[NAME]",
  "My name is Sam Stranger, ask Mrs. Other": "My name is [NAME], ask Mrs. [NAME]",
  "Write to j.w+1@mail.school.example.": "Write to [EMAIL].",
  "+43 660 1234567, (555) 010-4477, 0171/2345678, my phone is 5550104477":
    "[PHONE], [PHONE], [PHONE], my phone is [PHONE]",
  "221B Baker Street, 4 elm road, Lindenstraße 12a": "[ADDRESS], [ADDRESS], [ADDRESS]",
};

test("names and addresses are removed, and can be put back", () => {
  for (const [text, expected] of Object.entries(cases)) {
    const redactor = new Redactor(names);
    const hidden = redactor.redact(text);
    assert.equal(hidden.replaceAll(/_\d+\]/g, "]"), expected);
    assert.equal(redactor.restore(hidden), text);
  }
});

test("a word of the question stays in an answer, unless it's written as a name", () => {
  const redactor = new Redactor(["Miles Stone", "Jonas Weber"], "Jonas walks 8 km. How many miles is that?");
  assert.equal(
    redactor.blank("5 miles, says jonas. Miles or miles stone"),
    "5 miles, says […]. […] or […] […]",
  );
});

test("math, code, dates and citations stay as they are", () => {
  const text =
    "O(n), 299792458 m/s, 0.012345678901, 0101 1100 1010, x+123456789, 2026-10-21, a @ b, @property [1]";
  assert.equal(new Redactor(names).redact(text), text);
});

test("a placeholder can't be used to ask for someone else's name", () => {
  assert.equal(new Redactor(names).restore("[NAME_1]"), "[NAME_1]");
});

test("a pile of accents, which would block the node for seconds, is shortened", () => {
  assert.equal(new Redactor(names).blank(`x${"\u0301\u0316".repeat(500)}`).length, 31);
});
