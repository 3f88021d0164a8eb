/** A slice that never thinks of views shows no private row in one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sql } from "kysely";
import { z } from "zod";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { text } from "../declare/column.ts";
import { operationFor } from "../declare/operation.ts";
import { allow, signedIn } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";
import { withoutHistory } from "../schema/difference.ts";
import { migrationsOf } from "../tables.ts";
import { codeOf, openTestKernel, tokenOf } from "../testing.ts";
import { evenInView } from "./private-tables.ts";

const tables = declareTables({
  diaries: table({
    columns: { id: text },
    key: ["id"],
    personal: ["id"],
    person: { theirs: ["id"], shown: "Diary", isPrivate: true },
  }),
  likes: table({
    columns: { id: text },
    key: ["id"],
    personal: ["id"],
    person: { theirs: ["id"], shown: "Likes", inView: false },
  }),
});
type Tables = RowsOf<typeof tables>;

const operation = operationFor<Tables>();
const output = z.object({ count: z.int() });
const common = { summary: "Counts diaries.", input: z.strictObject({}), policy: signedIn };
const read = { ...common, kind: "read", output } as const;
const count = async (database: Database) => ({
  count: (await tablesOf<Tables>(database).selectFrom("diaries").select("id").execute()).length,
});

const countOnce = oncePerSnapshot(count);

const careless = [
  operation({ ...read, name: "diaries.inSharedLoader", handle: ({ db }) => countOnce(db) }),
  operation({ ...read, name: "diaries.inHandler", handle: ({ db }) => count(db) }),
  operation({
    ...read,
    name: "diaries.inRawSql",
    handle: async ({ db }) => ({ count: (await sql`select id from diaries`.execute(db)).rows.length }),
  }),
  operation({
    ...read,
    name: "diaries.inPolicy",
    policy: { claim: "anyone", decide: ({ database }) => count(database).then(() => allow) },
    handle: async () => ({ count: 0 }),
  }),
  operation({
    ...read,
    name: "diaries.inPrepare",
    prepare: (context) => context.read(count),
    handle: async ({ facts }) => facts,
  }),
  operation({
    ...common,
    name: "diaries.inStream",
    kind: "stream",
    chunks: { total: output },
    deadlineMs: 1_000,
    async *handle(context) {
      yield { total: await context.read(count) };
    },
  }),
];
const getTotal = operation({ ...read, name: "diaries.getTotal", handle: ({ db }) => count(evenInView(db)) });
const inCommand = operation({
  ...common,
  name: "diaries.inCommand",
  kind: "command",
  output,
  prepare: (context) => context.read(count),
  handle: async ({ facts }) => facts,
});
const review = operation({
  ...read,
  name: "diaries.review",
  whileLocked: "open",
  handle: ({ db }) => count(db),
});

const listLikes = operation({
  ...read,
  name: "diaries.listLikes",
  handle: async ({ db }) => ({ count: (await db.selectFrom("likes").select("id").execute()).length }),
});

const slice: Slice = {
  name: "diaries",
  grpcService: "DiaryService",
  summary: "Diaries.",
  operations: [...careless, getTotal, inCommand, review, listLikes],
  ...withoutHistory("diaries", tables),
};

eachEngine("private tables", (engine) => {
  test("a view or a locked session is refused wherever it reads one, even if the owner's read has put the rows in the cache", async (t) => {
    const store = await engine.open(t, { migrations: migrationsOf([slice]) });
    const { call, close } = await openTestKernel({ slices: [slice], store });
    await using _kernel = { [Symbol.asyncDispose]: close };
    const owner = { kind: "person", personId: "ada", sessionId: "one", roles: [], scope: "full" } as const;
    const viewer = tokenOf({ ...owner, view: { viewerId: "noor", courseId: null } });
    for (const { name } of [...careless, review, listLikes]) {
      assert.equal(codeOf(await call(tokenOf(owner), name, {})), "done", name);
      assert.equal(codeOf(await call(viewer, name, {})), "read_only_view", name);
    }
    assert.equal(codeOf(await call(viewer, getTotal.name, {})), "done");
    const locked = tokenOf({ ...owner, isLocked: true });
    for (const { name } of [...careless, inCommand])
      assert.equal(codeOf(await call(locked, name, {})), "private_data_locked", name);
    for (const { name } of [review, listLikes]) assert.equal(codeOf(await call(locked, name, {})), "done");
  });
});
