import assert from "node:assert/strict";
import { constants } from "node:sqlite";
import { test } from "node:test";
import { tablesOf } from "../port.ts";
import { Connection } from "./connection.ts";
import { Lease } from "./dialect.ts";

test("SQLite compiles a query with a limit only once", async (t) => {
  const connection = new Connection(":memory:", "write", 8);
  t.after(() => connection.close());
  connection.database.exec(
    "CREATE TABLE notes (id INTEGER PRIMARY KEY); INSERT INTO notes VALUES (1), (2), (3)",
  );
  let compilations = 0;
  connection.database.setAuthorizer((action) => {
    if (action === constants.SQLITE_SELECT) compilations++;
    return constants.SQLITE_OK;
  });
  const notes = tablesOf<{ notes: { id: number } }>(new Lease(connection).database)
    .selectFrom("notes")
    .select("id");
  for (const limit of [1, 2, 2]) assert.equal((await notes.limit(limit).execute()).length, limit);
  assert.equal(compilations, 1);
});
