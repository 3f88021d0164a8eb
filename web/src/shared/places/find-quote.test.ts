import assert from "node:assert/strict";
import { test } from "node:test";
import { placeAddress, readQuote } from "../../../../src/shared/place-address.ts";
import { findQuote, wordsOf } from "./find-quote.ts";

function highlighted(page: string, quote: string): string | null {
  const words = wordsOf(page);
  const span = findQuote(
    words.map(({ key }) => key),
    readQuote(placeAddress("", "page=1", quote).slice(1)),
  );
  return span && page.slice(words[span[0]]?.from, words[span[1]]?.to);
}

test("a quote is found despite hyphens, ligatures and the heads of a table", () => {
  assert.equal(
    highlighted("A loop. A loop re- peats its ﬁrst line. More.", "A loop repeats its first line."),
    "A loop re- peats its ﬁrst line",
  );
  assert.equal(
    highlighted("Planet Moons Mercury 0 Venus 0 Earth 1 Mars 2", "Planet: Mars; Moons: 2"),
    "Mars 2",
  );
  assert.equal(highlighted("地球の大きさは影で測る。", "影で測る"), "影で測る");
});

test("a long quote is highlighted from end to end, and one that is gone not at all", () => {
  const long = Array.from({ length: 200 }, (_, at) => `word${at}`).join(" ");
  assert.equal(highlighted(`Before ${long} after`, long), long);
  assert.equal(highlighted("The exam is in the hall.", "The Moon pulls on the oceans."), null);
});
