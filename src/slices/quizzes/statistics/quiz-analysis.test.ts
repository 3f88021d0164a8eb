/** The statistics of a class of 12. The expected numbers were calculated separately, with Python's `statistics`. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { ItemContent, ItemResponse } from "#slices/question-bank/api.ts";
import { analyzeQuiz } from "./quiz-analysis.ts";

/** What each student chose. The key is always "a", but in the last question it should be "b". */
const sheets = "aaaab aaaab aaabb aaaab abaab aabab aacbb bacaa abbca cbaba bcbba bbcca".split(" ");
const weights = [100, 200, 100, 300, 100];
const options = [..."abc"].map((id) => ({ id, text: id, credit: Number(id === "a") }));
const content = ItemContent.parse({ type: "single_choice", text: "Which?", options });

const asChoice = { content, responseTo: (id: string): object => ({ optionIds: [id] }) };

function analyze(chosen: readonly string[], corrections = {}, { content, responseTo } = asChoice) {
  const attempts = chosen.map((sheet) => {
    const answers = weights.map((weight, at) => ({
      slot_id: `${at}`,
      item_id: `${at}`,
      points_max_hundredths: weight,
      fraction: sheet[at] === "?" ? null : Number(sheet[at] === "a"),
      manual_hundredths: null,
      response: sheet[at] === undefined ? null : ItemResponse.parse(responseTo(sheet[at])),
    }));
    const points_hundredths = answers.reduce(
      (sum, each) => sum + (each.fraction ?? 0) * each.points_max_hundredths,
      0,
    );
    return {
      started_at: 0,
      submitted_at: 1,
      points_hundredths,
      points_max_hundredths: 800,
      ungraded: answers.filter(({ fraction }) => fraction === null).length,
      answers,
    };
  });
  return analyzeQuiz(
    {
      parts: [],
      corrections,
      grade_method: "first",
      points_max_hundredths: 800,
    },
    weights.map((_, at) => ({ itemId: `${at}`, title: "", content })),
    attempts,
  );
}

const rounded = (values: readonly (number | null)[]) => values.map((value) => value?.toFixed(6)).join(" ");

test("the measures agree with an independent calculation", () => {
  const { mean, median, deviation, reliability, items } = analyze(sheets);
  assert.equal(rounded([mean, median, deviation, reliability]), "4.250000 4.500000 2.378884 0.301205");
  assert.equal(
    rounded(items.map(({ facility }) => facility)),
    "0.666667 0.583333 0.500000 0.500000 0.416667",
  );
  assert.equal(
    rounded(items.map(({ discrimination }) => discrimination)),
    "0.371884 0.450758 0.279553 0.535303 -0.778847",
  );
  assert.equal(rounded([analyze(sheets, { 4: "dropped" }).reliability]), "0.626826");
});

test("only the question with the wrong key is named, with the option that is probably correct", () => {
  assert.deepEqual(
    analyze(sheets).items.map(({ findings }) => findings),
    [[], [], [], [], [{ kind: "other_key", choice: "b", isSuspicious: true }]],
  );
});

test("a text with one gap is analyzed like a choice or a short answer", () => {
  const withGap = (gap: object) =>
    analyze(
      sheets,
      {},
      {
        content: ItemContent.parse({ type: "gap_text", text: "It's [[1]].", gaps: [{ id: "1", ...gap }] }),
        responseTo: (value) => ({ parts: [{ id: "1", value }] }),
      },
    ).items[4];
  const dropdown = withGap({ kind: "dropdown", options });
  assert.deepEqual(dropdown, { ...analyze(sheets).items[4], type: "gap_text" });
  const typed = withGap({ kind: "text", answers: [{ text: "a" }] });
  assert.deepEqual(typed?.findings, [{ kind: "common_answer", choice: "b", isSuspicious: true }]);
});

test("a question that most students didn't reach isn't blamed on its key", () => {
  const { items } = analyze(sheets.map((sheet) => sheet.slice(0, 4)));
  assert.deepEqual(items[4]?.findings, [{ kind: "skipped", choice: "", isSuspicious: true }]);
});

test("blank answers don't stand for a class whose other answers aren't graded yet", () => {
  const early = analyze(sheets.map((sheet, at) => sheet.slice(0, 4) + (at === 0 ? "" : "?")));
  assert.partialDeepStrictEqual(early, { ungraded: 11, mean: null, median: null, reliability: null });
  assertEvery(early.distribution, (count) => count === 0);
  assert.partialDeepStrictEqual(early.items[4], { answers: 1, ungraded: 11, facility: null });
  assert.deepEqual(early.items[0], analyze(sheets, { 4: "dropped" }).items[0]);
  const oneLate = analyze([...sheets, "aaaa?"]);
  assert.equal(rounded([oneLate.mean, oneLate.items[4]?.facility ?? null]), "4.250000 0.416667");
});

test("nothing is claimed about too few students, or about students who all did the same", () => {
  for (const chosen of [[], sheets.slice(0, 9), sheets.map(() => "aaaaa")]) {
    const { reliability, items } = analyze(chosen);
    assert.equal(reliability, null);
    assertEvery(items, ({ discrimination, findings }) => discrimination === null && findings.length === 0);
  }
});
