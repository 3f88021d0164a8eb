/** One mailbox is one account, and names sort the same on every engine. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { cleanLine } from "#base/folding.ts";
import { displayNameOf, foldEmail, nameKey, searchKey } from "./names.ts";

test("spellings of one address fold to one", () => {
  for (const email of [" Ada@School.Example ", "ADA@SCHOOL.EXAMPLE", "ａｄａ@school.example"])
    assert.equal(foldEmail(email), "ada@school.example");
  assert.notEqual(foldEmail("ada.l@school.example"), foldEmail("adal@school.example"));
});

test("names keep their script and lose stray blanks", () => {
  assert.equal(cleanLine("  Zoe\u0308   Ångström\t"), "Zoë Ångström");
  assert.equal(cleanLine("王 小明"), "王 小明");
});

test("sort keys put people where readers look, whatever the collation", () => {
  const names = ["zoë", "Élise", "Ada", "ada b", "Emil", "Łukasz", "王小明", "Ádám", "محمد"];
  const sorted = names.toSorted((a, b) => (nameKey(a) < nameKey(b) ? -1 : 1));
  assert.deepEqual(sorted, ["Ada", "ada b", "Ádám", "Élise", "Emil", "Łukasz", "zoë", "محمد", "王小明"]);
  assert.match(nameKey("王".repeat(200)), /^[0-9a-f]{1,480}$/, "short enough for a cursor");
});

test("a registrar's name is shown in the order in which people say it", () => {
  const shown = {
    "Bello, Aisha": "Aisha Bello",
    "Bello,Aisha": "Aisha Bello",
    "García Márquez, Gabriel José": "Gabriel José García Márquez",
    "King, Martin Luther, Jr.": "Martin Luther King, Jr.",
    "King, Jr., Martin Luther": "Martin Luther King, Jr.",
    "Martin Luther King, Jr.": "Martin Luther King, Jr.",
    "Rahman, Md": "Md Rahman",
    "Sukarno, .": "Sukarno",
    "Sukarno, FNU": "Sukarno",
    "王, 小明": "王小明",
    "بلو، عائشة": "عائشة بلو",
  };
  for (const [written, name] of Object.entries(shown)) assert.equal(displayNameOf(written), name);
  for (const name of ["Sukarno", "Nguyễn Tấn Dũng", "山田 太郎", ","])
    assert.equal(displayNameOf(name), name);
  assert(nameKey("Li, Wei") < nameKey("Li Chen, An"));
});

test("a search key holds name and address without marks and case", () => {
  assert.equal(searchKey("Zoë Ångström", "zoe@school.example"), "zoe angstrom zoe@school.example");
});
