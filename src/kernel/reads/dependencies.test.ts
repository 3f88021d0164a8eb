/** Which rows a query depends on. Naming too few would leave pages outdated. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Kysely, sql } from "kysely";
import type { Dependency } from "#engines/store/change-history.ts";
import { keyNumber } from "#engines/store/changes.ts";
import { type Migration, tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import { Tracer } from "./dependency-tracer.ts";

type Tables = { posts: { id: string; user_id: string }; users: { id: string; name: string } };
type Db = Kysely<Tables>;

const migration: Migration = {
  name: "test/0001-posts",
  up: (schema) =>
    Object.entries({ posts: "user_id", users: "name" }).map(([table, other]) =>
      schema
        .createTable(table)
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn(other, "text"),
    ),
};
const posts = (db: Db) => db.selectFrom("posts").select("posts.id");
const post = (db: Db) => posts(db).where("posts.id", "=", "p");
const users = (db: Db) => db.selectFrom("users").select("users.id");
const userById = prepared<Tables>()((db, p: Parameter<{ id: string }>) =>
  users(db).where("id", "=", p("id")),
);

const cases: readonly (readonly [string, (db: Db) => { execute(): Promise<unknown> }])[] = [
  ["posts.id=p and posts.user_id=u,posts.user_id=v", (db) => post(db).where("user_id", "in", ["u", "v"])],
  ["users.id=v", (db) => ({ execute: () => userById(db, { id: "v" }) })],
  ["posts", (db) => posts(db).where((eb) => eb("id", "=", "p").or("user_id", "=", "u"))],
  ["posts", (db) => posts(db).where((eb) => eb.not(eb("id", "=", "p")))],
  ["posts.id=p; users.id=u", (db) => post(db).innerJoin("users as by", "by.id", "user_id")],
  ["posts.id=p; users.id=u", (db) => post(db).leftJoin(users(db).as("by"), "by.id", "user_id")],
  ["posts.id=p; users", (db) => post(db).leftJoin(users(db).limit(1).as("by"), "by.id", "user_id")],
  ["posts; users", (db) => posts(db).leftJoin("users", (join) => join.on("posts.id", "=", "p"))],
  ["posts.user_id=u; users.id=u", (db) => posts(db).where("user_id", "in", users(db).where("id", "=", "u"))],
  [
    "posts.id=p; users.id=u",
    (db) =>
      post(db).where((eb) =>
        eb.exists(eb.selectFrom("users").select("name").whereRef("users.id", "=", "posts.user_id")),
      ),
  ],
  [
    "posts; users",
    (db) =>
      posts(db).where((eb) =>
        eb.not(eb.exists(eb.selectFrom("users").select("name").where("user_id", "=", "u"))),
      ),
  ],
  ["posts.id=p; users", (db) => post(db).union(users(db))],
  [
    "posts.id=p; users",
    (db) =>
      post(db).innerJoin(users(db).select(db.fn.countAll().over().as("all")).as("by"), "by.id", "user_id"),
  ],
  [
    "posts.id=p; users.id=u,users.id=p",
    (db) =>
      post(db).innerJoin("users", (join) =>
        join.on((eb) => eb("users.id", "=", eb.fn.coalesce("user_id", "posts.id"))),
      ),
  ],
  // No index begins with the user, and the tracer makes no scan.
  [
    "posts.user_id=u; users",
    (db) => posts(db).where("user_id", "=", "u").innerJoin("users", "users.id", "posts.id"),
  ],
  ["posts.id=", (db) => posts(db).where("id", "=", "")],
  ["*", (db) => post(db).where(sql<boolean>`exists (select 1 from users)`)],
];

eachEngine("dependencies", (engine) => {
  test("conditions and joins narrow them, and everything else doesn't", async (t) => {
    const store = await engine.open(t, { migrations: [migration] });
    await store.write(({ database }) =>
      tablesOf<Tables>(database).insertInto("posts").values({ id: "p", user_id: "u" }).execute(),
    );
    const tracer = new Tracer();
    for (const [expected, query] of cases) {
      const found: Dependency[] = [];
      await store.read((database) =>
        tracer.trace(database, found, (traced) => query(tablesOf(traced)).execute()),
      );
      const keys = expected
        .split("; ")
        .map((each) => each.split(" and ").map((list) => list.split(",").map(keyNumber)));
      assert.deepEqual(
        found.map((each) => each.keys),
        keys,
        String(query),
      );
    }
  });
});
