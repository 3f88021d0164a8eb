import assert from "node:assert/strict";
import { test } from "node:test";
import pg from "pg";
import { Retries } from "./retries.ts";

const duplicate = Object.assign(new pg.DatabaseError("duplicate key", 0, "error"), { code: "23505" });

test("a command that lost the race for a key runs again, and one that always violates it still fails", async () => {
  let attempts = 0;
  assert.equal(
    await new Retries().run(async () => (++attempts === 1 ? Promise.reject(duplicate) : "saved")),
    "saved",
  );
  await assert.rejects(
    new Retries().run(() => Promise.reject(duplicate)),
    duplicate,
  );
});
