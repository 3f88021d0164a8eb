/**
 * Citus is experimental, so only `npm run prove -- thorough` holds our tables to its rules. Their keys are checked here, and their
 * queries wherever a test runs one (`requireCitusRules`). The other tests here show that those rules find what they should.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Compilable, sql } from "kysely";
import { slices } from "#app/slices.ts";
import { isThorough } from "#base/thorough.ts";
import { tablesOf } from "#engines/store/port.ts";
import { distributeTables } from "#engines/store/postgres/distribute.ts";
import { keyProblem, queryProblems } from "#engines/store/testing/citus-rules.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { distributionOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";

type AnyTables = Record<string, Record<string, string>>;

if (isThorough)
  test("every key of a distributed table has its distribution column, and no foreign key refers to one", async (t) => {
    const { kernel, close } = await openTestKernel({ slices });
    t.after(close);
    const distribution = distributionOf(slices);
    await kernel.store.read(async (database) => {
      const rowsOf = async <Row>(query: ReturnType<typeof sql<Row>>) =>
        (await query.execute(tablesOf(database))).rows;
      for (const [table, column] of distribution) {
        const required = await rowsOf(
          sql`select 1 from pragma_table_info(${table}) where name = ${column} and "notnull"`,
        );
        assert.equal(required.length, 1, `${table} needs the column ${column}, without nulls`);
        const keys = await rowsOf(sql<{ origin: string; columns: string }>`
        select origin, (select group_concat(name) from pragma_index_info(list.name)) as columns
        from pragma_index_list(${table}) list where "unique"`);
        // `lyceum database distribute` adds the column to a primary key that is only a generated id.
        for (const { columns } of keys.filter((key) => key.origin !== "pk" || key.columns !== "id"))
          assert.equal(keyProblem(table, columns.split(","), distribution), null);
      }
      const references = await rowsOf(sql<{ child: string; parent: string }>`
      select child.name as child, reference."table" as parent
      from sqlite_schema child, pragma_foreign_key_list(child.name) reference where child.type = 'table'`);
      assert.deepEqual(
        references.filter(({ child, parent }) => distribution.has(child) || distribution.has(parent)),
        [],
      );
    });
  });

test("the rules for queries refuse what Citus refuses, and allow the rest", async (t) => {
  const { kernel, close } = await openTestKernel({ slices: [] });
  t.after(close);
  const { value: db } = await kernel.store.read(async (database) => tablesOf<AnyTables>(database));
  const distribution = new Map([
    ["votes", "poll_id"],
    ["views", "poll_id"],
  ]);
  const votes = db.selectFrom("votes").selectAll();
  const insert = db.insertInto("votes").values({ id: "a", poll_id: "b" });
  const having = (outer: string, inner: string, column: string) =>
    db
      .selectFrom(outer)
      .selectAll()
      .where(({ exists, selectFrom }) =>
        exists(selectFrom(inner).selectAll().whereRef(`${inner}.${column}`, "=", `${outer}.${column}`)),
      );
  const cases: [Compilable, RegExp][] = [
    [db.updateTable("votes").set({ poll_id: "a" }), /can't be updated/],
    [insert.onConflict((conflict) => conflict.column("id").doNothing()), /must include poll_id/],
    [
      insert.onConflict((conflict) => conflict.column("poll_id").doUpdateSet({ poll_id: "b" })),
      /can't be updated/,
    ],
    [db.insertInto("votes").values({ id: db.selectFrom("polls").select("id") }), /subquery among its values/],
    [votes.innerJoin("views", "views.id", "votes.id"), /must compare votes.poll_id = views.poll_id/],
    [having("votes", "views", "id"), /must compare/],
    [having("polls", "votes", "poll_id"), /can't refer to the outer polls/],
    [having("votes", "polls", "poll_id"), /can't refer to the outer votes/],
    [
      votes.innerJoin("polls", "polls.id", "votes.id").where("votes.id", "in", votes),
      /can't have a subquery on a distributed/,
    ],
    [
      having("polls", "people", "id").innerJoin("votes", "votes.id", "polls.id"),
      /can't refer to the outer polls/,
    ],
    [having("votes", "views", "poll_id"), /^$/],
    [
      votes.innerJoin("views", "views.poll_id", "votes.poll_id").innerJoin("polls", "polls.id", "votes.id"),
      /^$/,
    ],
    [votes.where("id", "in", db.selectFrom("views").select("id")), /^$/],
  ];
  for (const [query, expected] of cases) {
    const compiled = query.compile();
    assert.match(queryProblems(compiled.query, distribution).join(), expected, compiled.sql);
  }
});

test("a database without Citus is left alone", async (t) => {
  const database = await createTestDatabase();
  t.after(() => database.drop());
  await assert.rejects(
    distributeTables({
      url: database.url,
      distribution: distributionOf(slices),
      onTable: () => assert.fail(),
    }),
    /doesn't have Citus/,
  );
});
