/** Tables can be written and read again without changes, whatever they contain. */
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { seededRandom } from "#base/random.ts";
import { openCsvFile } from "./csv-file.ts";
import { csvText } from "./csv-text.ts";

/** `npm run prove -- properties` tries 10,000 and more. */
const cases = Number(process.env.PROPERTY_CASES ?? 500);

const pieces = [
  ..."abcÄñ王9 ,;\t|'\"=+-@\r\n．＝",
  ...["sep=;", '""', "', '", "\r\n", "1,250", "8.5", "name", "e-mail", ";;;;", ",,,,", "\t\t\t"],
];

test("a table that is written is read as it was", async () => {
  for (let seed = 0; seed < cases; seed++) {
    const random = seededRandom(seed);
    const below = (limit: number) => (random.bytes(1)[0] ?? 0) % limit;
    const text = () => Array.from({ length: below(7) }, () => pieces[below(pieces.length)]).join("");
    const width = 2 + below(6);
    const titles = ["the first title", ...Array.from({ length: width - 1 }, text)];
    const rows = Array.from({ length: below(5) }, (_, at) => [`${at}`, ...titles.slice(1).map(text)]);
    const separator = ([",", ";", "\t"] as const)[below(3)] ?? ",";
    const above = [`sep=${separator}\r\n`, "Biology, Autumn 2026; all groups\r\n\r\n", ""][below(3)] ?? "";
    const written = csvText([titles, ...rows], { separator, bom: above === "" && below(2) === 0 });
    const file = await openCsvFile(async () => Readable.from([Buffer.from(above + written)]), {
      knownTitles: ([first]) => (first === "the first title" ? 1 : 0),
    });
    const read: (readonly string[])[] = [];
    for await (const { fields, problem } of file.rows) {
      assert.equal(problem, null, `seed ${seed}`);
      read.push(fields);
    }
    assert.deepEqual([file.titles, ...read], [titles, ...rows], `seed ${seed}: ${JSON.stringify(written)}`);
  }
});

test("a cell that begins like a formula is text to a spreadsheet", () => {
  assert.equal(csvText([["=1+1", "a,b", "-2", -2]], { bom: true }), "\uFEFF'=1+1,\"a,b\",'-2,-2\r\n");
});
