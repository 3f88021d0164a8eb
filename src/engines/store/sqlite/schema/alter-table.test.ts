/** Nodes of two releases run the same migrations, so our shortcut must leave what SQLite's own ALTER TABLE leaves. */
import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { contentOf } from "../rows.ts";
import { runStatements } from "./alter-table.ts";

const tables = `
  create table "notes" ("id" text primary key, "title" text unique, "text" text, "stars" integer, "old" text) strict;
  create index "notes_by_text" on "notes" ("text") where "stars" > 0;
  create unique index "notes_by_stars" on "notes" ("stars" desc, "id");
  create table "tags" ("note_id" text primary key references "notes" ("id")) strict`;

const statements = [
  `alter table "notes" add column "color" text default 'red; blue' not null`,
  `alter table "notes" add column "author" text not null`,
  `alter table "notes" add column "tag" text references "tags" ("note_id")`,
  `alter table "notes" add column "text" text`,
  `alter table "notes" drop column "old"`,
  `alter table "notes" drop column "text"`,
  `alter table "notes" drop column "id"`,
  `alter table "notes" rename column "id" to "key"`,
  `alter table "missing" drop column "old"`,
];
const together = [
  `alter table "notes" add column "new" text`,
  `update "notes" set "new" = "old"`,
  `alter table "notes" drop column "old"`,
  `alter table "notes" add column "old" integer`,
  `alter table "tags" add column "tag" text`,
];

function outcomeOf(rows: string, change: (database: DatabaseSync) => void) {
  using database = new DatabaseSync(":memory:", { enableForeignKeyConstraints: false });
  database.exec(`${tables}; ${rows}`);
  let problem = "";
  try {
    change(database);
  } catch (error) {
    problem = String(error);
  }
  const schema = database.prepare("select name, sql from sqlite_schema order by tbl_name, rowid").all();
  return { problem, schema, content: contentOf(database) };
}

for (const [kind, rows] of [
  ["an empty table", ""],
  ["a table with rows", "insert into notes values ('a', 'Title', 'Text', 3, 'Old')"],
] as const)
  test(`altering ${kind} gives the same schema, rows and errors as in SQLite`, () => {
    for (const migration of [together, ...statements.map((statement) => [statement])])
      assert.deepEqual(
        outcomeOf(rows, (database) => runStatements(database, migration)),
        outcomeOf(rows, (database) => database.exec(migration.join(";"))),
        migration.join(),
      );
  });
