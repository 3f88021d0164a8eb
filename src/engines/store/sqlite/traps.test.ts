/**
 * How SQLite's sessions behave in the Node version that we pin. Each of these cases would lose or change rows on a
 * replica without an error. Each test names the guard that protects us. If Node changes one of them, these tests fail
 * first.
 */
import assert from "node:assert/strict";
import { constants, DatabaseSync } from "node:sqlite";
import { test } from "node:test";

const abort = constants.SQLITE_CHANGESET_ABORT;

function memory(schema: string, foreignKeys = true): DatabaseSync {
  const database = new DatabaseSync(":memory:", { enableForeignKeyConstraints: foreignKeys });
  database.exec(schema);
  return database;
}

/** The changeset of `statements`. */
function captured(database: DatabaseSync, statements: string): Uint8Array {
  const session = database.createSession({ db: "main" });
  database.exec(statements);
  const changeset = session.changeset();
  session.close();
  return changeset;
}

const table = "CREATE TABLE t (id TEXT NOT NULL PRIMARY KEY, a INTEGER, b TEXT) STRICT;";

test("1: a table without a primary key, and a row with NULL in it, are not captured (guard: lint, STRICT)", () => {
  const database = memory("CREATE TABLE n (a INTEGER); CREATE TABLE k (id TEXT PRIMARY KEY, a INTEGER);");
  assert.equal(captured(database, "INSERT INTO n VALUES (1)").length, 0);
  assert.equal(captured(database, "INSERT INTO k VALUES (NULL, 1)").length, 0);
  assert.ok(captured(database, "INSERT INTO k VALUES ('x', 1)").length > 0);
  const strict = memory("CREATE TABLE s (id TEXT PRIMARY KEY, a INTEGER) STRICT");
  assert.throws(() => strict.exec("INSERT INTO s VALUES (NULL, 1)"), /NOT NULL/);
});

test("2: applying to a missing or narrower table says true and drops the rows (guard: schema version, filter)", () => {
  const changeset = captured(memory(table), "INSERT INTO t VALUES ('x', 1, 'y')");
  const without = memory("");
  const seen: string[] = [];
  const filter = (name: string) => {
    seen.push(name);
    return true;
  };
  assert.equal(without.applyChangeset(changeset, { filter, onConflict: () => abort }), true);
  assert.deepEqual(seen, ["t"], "the filter sees the table, so an unknown one can be noticed");
  const narrow = memory("CREATE TABLE t (id TEXT NOT NULL PRIMARY KEY, a INTEGER) STRICT;");
  assert.equal(narrow.applyChangeset(changeset, { onConflict: () => abort }), true);
  assert.equal(narrow.prepare("SELECT count(*) AS n FROM t").get()?.n, 0);
});

test("3: a conflict says false without an error, damage may even say true (guard: === true, crc)", () => {
  const changeset = captured(memory(table), "INSERT INTO t VALUES ('x', 1, 'y')");
  const taken = memory(`${table} INSERT INTO t VALUES ('x', 9, 'z');`);
  taken.exec("BEGIN");
  assert.equal(taken.applyChangeset(changeset, { onConflict: () => abort }), false);
  assert.equal(taken.isTransaction, true, "the transaction around it stays open");
  const damaged = Uint8Array.from(changeset);
  const last = damaged.length - 1;
  damaged[last] = (damaged[last] ?? 0) ^ 1;
  const misled = memory(table);
  assert.equal(misled.applyChangeset(damaged, { onConflict: () => abort }), true);
  assert.notEqual(misled.prepare("SELECT b FROM t").get()?.b, "y");
});

test("3: a callback that throws escapes from applying and leaves the transaction open (guard: callbacks only note)", () => {
  const changeset = captured(memory(table), "INSERT INTO t VALUES ('x', 1, 'y')");
  const taken = memory(`${table} INSERT INTO t VALUES ('x', 9, 'z');`);
  taken.exec("BEGIN");
  const onConflict = () => {
    throw new Error("from the callback");
  };
  assert.throws(() => taken.applyChangeset(changeset, { onConflict }), /from the callback/);
  assert.equal(taken.isTransaction, true);
});

test("4: triggers fire again where a changeset is applied (guard: lint)", () => {
  const schema = `${table} CREATE TABLE log (id INTEGER NOT NULL PRIMARY KEY, what TEXT) STRICT;
    CREATE TRIGGER on_insert AFTER INSERT ON t BEGIN INSERT INTO log (what) VALUES (new.id); END;`;
  const changeset = captured(memory(schema), "INSERT INTO t VALUES ('x', 1, 'y')");
  assert.equal(memory(schema).applyChangeset(changeset, { onConflict: () => abort }), false);
});

test("5: cascades break applying when foreign keys are on, not when they are off (guard: lint, apply connection)", () => {
  const schema = `CREATE TABLE p (id TEXT NOT NULL PRIMARY KEY) STRICT;
    CREATE TABLE c (id TEXT NOT NULL PRIMARY KEY, p TEXT REFERENCES p ON DELETE CASCADE) STRICT;
    INSERT INTO p VALUES ('p'); INSERT INTO c VALUES ('c', 'p');`;
  const changeset = captured(memory(schema), "DELETE FROM p");
  assert.equal(memory(schema, true).applyChangeset(changeset, { onConflict: () => abort }), false);
  const off = memory(schema, false);
  assert.equal(off.applyChangeset(changeset, { onConflict: () => abort }), true);
  assert.equal(off.prepare("SELECT count(*) AS n FROM c").get()?.n, 0);
  const inside = memory("BEGIN");
  inside.exec("PRAGMA foreign_keys = OFF");
  assert.equal(
    inside.prepare("PRAGMA foreign_keys").get()?.foreign_keys,
    1,
    "it cannot be changed inside a transaction",
  );
});

test("6: the shadow tables of a virtual table are captured and cannot be applied (guard: lint)", () => {
  const schema = "CREATE VIRTUAL TABLE f USING fts5(words);";
  const changeset = captured(memory(schema), "INSERT INTO f VALUES ('some words')");
  assert.ok(changeset.length > 0);
  let applied: unknown = "it threw";
  try {
    applied = memory(schema).applyChangeset(changeset, { onConflict: () => abort });
  } catch {}
  assert.notEqual(applied, true);
});

test("7: a filter that answers true means apply, whatever the documentation says (guard: it always answers true)", () => {
  const changeset = captured(memory(table), "INSERT INTO t VALUES ('x', 1, 'y')");
  for (const [answer, rows] of [
    [true, 1],
    [false, 0],
  ] as const) {
    const database = memory(table);
    database.applyChangeset(changeset, { filter: () => answer, onConflict: () => abort });
    assert.equal(database.prepare("SELECT count(*) AS n FROM t").get()?.n, rows);
  }
});

test("8: DDL is not captured, and rows of a table made in the same session are lost (guard: migrations are alone)", () => {
  const changeset = captured(memory(""), `${table} INSERT INTO t VALUES ('x', 1, 'y')`);
  const replica = memory("");
  assert.equal(replica.applyChangeset(changeset, { onConflict: () => abort }), true);
  assert.equal(replica.prepare("SELECT count(*) AS n FROM sqlite_schema").get()?.n, 0);
});

test("9: AUTOINCREMENT's counter differs on a replica, so that an id could be given twice (guard: lint)", () => {
  const schema = "CREATE TABLE i (id INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT, a TEXT) STRICT;";
  const leader = memory(schema);
  const replica = memory(schema);
  const changeset = captured(
    leader,
    "INSERT INTO i (a) VALUES ('1'), ('2'), ('3'); DELETE FROM i WHERE id = 3",
  );
  replica.applyChangeset(changeset, { onConflict: () => abort });
  const next = (database: DatabaseSync) =>
    database.prepare("INSERT INTO i (a) VALUES ('n') RETURNING id").get()?.id;
  assert.notEqual(next(leader), next(replica));
});

test("10: attached files stay out of a session of main (derived tables may live there)", () => {
  const database = memory(
    `${table} ATTACH ':memory:' AS side; CREATE TABLE side.s (id TEXT NOT NULL PRIMARY KEY);`,
  );
  assert.equal(captured(database, "INSERT INTO side.s VALUES ('x')").length, 0);
});

test("11: INSERT OR ROLLBACK ends the whole transaction (guard: isTransaction after every command)", () => {
  const database = memory(`${table} INSERT INTO t VALUES ('x', 1, 'y'); BEGIN; SAVEPOINT command;`);
  assert.throws(() => database.exec("INSERT OR ROLLBACK INTO t VALUES ('x', 2, 'z')"));
  assert.equal(database.isTransaction, false);
});

test("12: a changeset notices that it meets another row than it was made on (guard: changesets, no patchsets)", () => {
  const leader = memory(`${table} INSERT INTO t VALUES ('x', 1, 'y');`);
  const session = leader.createSession({ db: "main" });
  leader.exec("UPDATE t SET a = 2");
  const diverged = () => memory(`${table} INSERT INTO t VALUES ('x', 7, 'y');`);
  assert.equal(diverged().applyChangeset(session.changeset(), { onConflict: () => abort }), false);
  assert.equal(diverged().applyChangeset(session.patchset(), { onConflict: () => abort }), true);
  session.close();
});

test("13: an integer beyond 2^53 is an error when read, not another number", () => {
  const database = memory(
    "CREATE TABLE b (id INTEGER NOT NULL PRIMARY KEY) STRICT; INSERT INTO b VALUES (9007199254740993);",
  );
  assert.throws(() => database.prepare("SELECT id FROM b").get(), RangeError);
});

test("what a savepoint or the transaction undid is not in the changeset", () => {
  const database = memory(table);
  const undone = captured(
    database,
    "BEGIN; SAVEPOINT s; INSERT INTO t VALUES ('x', 1, 'y'); ROLLBACK TO s; RELEASE s; INSERT INTO t VALUES ('k', 1, 'y'); COMMIT",
  );
  const replica = memory(table);
  assert.equal(replica.applyChangeset(undone, { onConflict: () => abort }), true);
  assert.deepEqual(
    replica
      .prepare("SELECT id FROM t")
      .all()
      .map(({ id }) => id),
    ["k"],
  );
});

test("a session that outlives its transaction or its database does no harm", () => {
  const database = memory(table);
  database.exec("BEGIN");
  const session = database.createSession({ db: "main" });
  database.exec("INSERT INTO t VALUES ('x', 1, 'y'); ROLLBACK");
  session.close();
  const orphan = database.createSession({ db: "main" });
  database.close();
  assert.throws(() => orphan.changeset());
});

test("an error in a filter doesn't hide the error of the next failing statement, as it did in Node 24", () => {
  const changeset = captured(memory(table), "INSERT INTO t VALUES ('x', 1, 'y')");
  const database = memory(table);
  const filter = () => {
    throw new Error("from the filter");
  };
  assert.throws(() => database.applyChangeset(changeset, { filter, onConflict: () => abort }));
  const wrong = database.prepare("INSERT INTO t VALUES ('x', 'no integer', 'y')");
  assert.throws(() => wrong.run(), /cannot store TEXT value in INTEGER column/);
});
