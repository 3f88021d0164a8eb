/** Queries that share a shape must still send exactly what Kysely would. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CompiledQuery, Kysely, sql } from "kysely";
import { handleOver } from "./handle.ts";
import { tablesOf } from "./port.ts";
import { dialect } from "./sqlite/dialect.ts";

type Tables = { notes: { id: string; text: string | null }; tags: { note_id: string; name: string } };
type Query = (db: Kysely<Tables>, word: string) => { execute(): Promise<unknown>; compile(): CompiledQuery };

const plain = new Kysely<Tables>({ dialect });
const notes = (db: Kysely<Tables>) => db.selectFrom("notes").select("id");
const tagged = (db: Kysely<Tables>, word: string) =>
  db.selectFrom("tags").select("note_id").where("name", "=", word);

const noted: readonly Query[] = [
  (db, word) =>
    notes(db)
      .where("id", "in", [...word])
      .where("text", "<>", word)
      .limit(word.length),
  (db, word) =>
    notes(db)
      .where("text", "=", word.length === 1 ? null : word)
      .where("id", "is not", null),
  (db, word) =>
    notes(db)
      .$if(word.length === 2, (query) => query.where("id", ">", word))
      .orderBy("id", "desc"),
  (db, word) => notes(db).where("id", "in", tagged(db, word)).where("text", "=", `${word}!`),
  // The values have another order in the SQL than in the calls.
  (db, word) =>
    notes(db)
      .where("text", "=", word)
      .leftJoin("tags", (join) => join.onRef("note_id", "=", "id").on("name", "=", `#${word}`)),
];
const others: readonly Query[] = [
  (db, word) =>
    notes(db)
      .where("id", "=", word)
      .where((each) => each.exists(tagged(db, word))),
  (db, word) => notes(db).innerJoin("tags", (join) => join.on(sql<boolean>`name = ${word}`)),
  (db, word) => db.selectFrom(tagged(db, word).as("found")).selectAll().union(tagged(db, "x")),
  (db, word) => db.deleteFrom("notes").where("id", "in", tagged(db, word)),
];

test("the SQL and its values are Kysely's, and a shape is compiled once", async () => {
  for (const query of [...noted, ...others]) {
    const sent: CompiledQuery[] = [];
    const db = handleOver(plain.getExecutor(), dialect.createIntrospector, async (compiled) => {
      sent.push(compiled);
      return { rows: [] };
    });
    for (const word of ["ab", "cd", "e", "fff"]) {
      await query(tablesOf(db), word).execute();
      const expected = query(plain, word).compile();
      assert.deepEqual([sent.at(-1)?.sql, sent.at(-1)?.parameters], [expected.sql, expected.parameters]);
    }
    assert.equal(sent[0]?.query === sent[1]?.query, noted.includes(query), String(query));
  }
});
