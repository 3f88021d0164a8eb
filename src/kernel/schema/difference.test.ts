import assert from "node:assert/strict";
import { test } from "node:test";
import { tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { integer, real, text, textList } from "../declare/column.ts";
import { type Table, table } from "../declare/table.ts";
import { differenceOf, withoutHistory } from "./difference.ts";
import { migration } from "./migration.ts";

const required = { id: text, code: text };
const kites = table({
  columns: { ...required, color: text.orNull },
  key: ["id"],
  unique: { kites_by_code: ["code"] },
  indexes: { kites_by_look: ["color"] },
  personal: [],
});
const spools = table({ columns: required, key: ["id"], personal: [] });
const { migrations } = withoutHistory("kites", { kites, spools });

test("changes that would break a node of the last release are refused", () => {
  const unsafe: [Partial<Table>, RegExp][] = [
    [{ columns: { ...kites.columns, size: integer } }, /don't write kites.size/],
    [{ columns: { ...kites.columns, code: integer } }, /kites.code can't change/],
    [{ columns: { ...kites.columns, code: text.orNull } }, /kites.code can't change/],
    [{ columns: { id: text, color: text.orNull } }, /write kites.code/],
    [{ columns: { ...kites.columns, code: textList } }, /kites.code can't change/],
    [{ key: ["color"] }, /kites.color is in the key/],
    [{ key: ["id", "code"] }, /key of kites/],
    [{ unique: {} }, /rely on the unique index/],
    [{ unique: { ...kites.unique, kites_by_color: ["color"] } }, /may break the unique index/],
  ];
  for (const [change, problem] of unsafe)
    assert.match(
      differenceOf({ kites: { ...kites, ...change }, spools }, migrations).problems.join(),
      problem,
    );
});

eachEngine("generated migrations", (engine) => {
  test("the difference updates a table with rows, and leaves no difference", async (t) => {
    const columns = { ...required, span: real.orNull, maker: text.withDefault("O'Hara") };
    const next = {
      kites: { ...kites, columns, indexes: { kites_by_look: ["span"] }, leavesRoom: true as const },
      tails: spools,
    };
    const { changes, problems } = differenceOf(next, migrations);
    assert.deepEqual(problems, []);
    const all = [...migrations, migration("kites/0002-makers", changes)];
    assert.deepEqual(differenceOf(next, all), { changes: [], problems: [] });

    const store = await engine.open(t);
    const db = tablesOf<Record<string, Record<string, unknown>>>;
    const add = (name: string, id: string) =>
      store.write(({ database }) => db(database).insertInto(name).values({ id, code: "x" }).execute());
    await store.migrate(migrations);
    await add("kites", "a");
    await store.migrate(all);
    const { value } = await store.read((database) =>
      db(database).selectFrom("kites").selectAll().executeTakeFirst(),
    );
    assert.deepEqual({ ...value }, { id: "a", code: "x", span: null, maker: "O'Hara" });
    await add("tails", "a");
    await assert.rejects(add("spools", "a"));
  });
});
