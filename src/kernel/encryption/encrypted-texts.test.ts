/** Encrypted columns during an upgrade, a conversion and a rotation. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { KeyMissing, keyIdOf, masterKeysFrom } from "#engines/encryption/keys.ts";
import { keyIdOfText, prefixFor } from "#engines/encryption/texts.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { text } from "../declare/column.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import { withoutHistory } from "../schema/difference.ts";
import { migrationsOf } from "../tables.ts";
import { countUnconverted, pageMax, textConversions } from "./conversion.ts";
import { damagedText, encryptedTexts, storeWithTextKeys } from "./encrypted-texts.ts";
import { activateKey } from "./tables.ts";

const tables = declareTables({
  diaries: table({
    columns: { id: text, text },
    key: ["id"],
    personal: ["text"],
    person: { inView: false },
    encrypted: ["text"],
  }),
});
type Tables = RowsOf<typeof tables>;
const diaryTexts = encryptedTexts(tables, "diaries");
const [first, second] = [Buffer.alloc(32, 1), Buffer.alloc(32, 2)];

/** A node whose key file has these keys. */
function nodeOn(shared: Store, masters: readonly Uint8Array[]) {
  const store = storeWithTextKeys(shared, masterKeysFrom(() => masters).texts);
  const insert = (rows: Tables["diaries"][]) =>
    store.write(({ database }) => tablesOf<Tables>(database).insertInto("diaries").values(rows).execute());
  const stored = async () =>
    (await store.read((db) => tablesOf<Tables>(db).selectFrom("diaries").selectAll().orderBy("id").execute()))
      .value;
  return {
    insert,
    stored,
    async write(id: string, text: string) {
      await insert([(await store.read((db) => diaryTexts.encrypt(db, id, { id, text }))).value]);
    },
    async texts() {
      const rows = await stored();
      return (await store.read((db) => diaryTexts.decrypt(db, rows))).value.map(({ text }) => text);
    },
    /** Each call starts like a new process, and converts one page. */
    convertPage: async () => textConversions(store, [{ tables }])[0]?.run(1),
  };
}

eachEngine("encrypted texts", (engine) => {
  const migrations = migrationsOf([withoutHistory("test", tables)]);

  test("old texts are converted, and a rotation that stops halfway is continued", async (t) => {
    const store = await engine.open(t, { clock: new ManualClock(), migrations });
    const node = nodeOn(store, [first, second]);
    const rows = Array.from({ length: pageMax + 5 }, (_each, at) => ({
      id: `${100 + at}`,
      text: at === 0 ? "" : `Día ${at}`,
    }));
    await node.insert(rows);
    for (const master of [first, second]) {
      const keyId = keyIdOf(master);
      const left = async () =>
        (await store.read((db) => countUnconverted(db, { table: "diaries", columns: ["text"] }, keyId)))
          .value;
      if (master === second) await store.write(({ database }) => activateKey(database, keyId, 1));
      for (const expected of [5, 0]) {
        await node.convertPage();
        assert.equal(await left(), expected);
        assert.deepEqual(
          await node.texts(),
          rows.map(({ text }) => text),
        );
      }
    }
    const behind = nodeOn(store, [first]);
    await assert.rejects(behind.texts(), KeyMissing);
    await assert.rejects(behind.write("200", "Not with the old key"), KeyMissing);
  });

  test("a text that was changed, moved or only looks encrypted spoils nothing else", async (t) => {
    const node = nodeOn(await engine.open(t, { clock: new ManualClock(), migrations }), [first]);
    await node.write("a", "Dear diary");
    const text = (await node.stored())[0]?.text ?? "";
    assert.equal(keyIdOfText(text), keyIdOf(first));
    await node.insert([
      { id: "b", text },
      { id: "c", text: text.slice(0, -4) },
      { id: "d", text: `${prefixFor("0".repeat(16))}typed by a prankster` },
      { id: "e", text: prefixFor(keyIdOf(first)) },
    ]);
    const before = await node.stored();
    await node.convertPage();
    assert.deepEqual(await node.stored(), before);
    await node.write("f", text);
    assert.deepEqual(await node.texts(), ["Dear diary", ...Array(4).fill(damagedText), text]);
  });
});
