import assert from "node:assert/strict";
import { test } from "node:test";
import { z } from "zod";
import { queryReader } from "./query-input.ts";

const read = queryReader(
  z.object({
    isOn: z.boolean().default(true),
    count: z.number().nullable().optional(),
    name: z.string().optional(),
    flags: z.array(z.boolean()).optional(),
    place: z.object({ page: z.int() }).optional(),
  }),
);

test("each parameter gets the type of its field", () => {
  assert.deepEqual(read({ isOn: "false", count: "-1.5", name: "true", place: '{"page":3}' }), {
    isOn: false,
    count: -1.5,
    name: "true",
    place: { page: 3 },
  });
  assert.deepEqual(read({ isOn: "true", count: "null", name: "null" }), {
    isOn: true,
    count: null,
    name: "null",
  });
});

test("a list has one entry for each time that its parameter is sent", () => {
  assert.deepEqual(read({ flags: "false" }), { flags: [false] });
  assert.deepEqual(read({ flags: ["true", "false"] }), { flags: [true, false] });
});

test("what doesn't fit stays as it was sent, so that the schema can explain it", () => {
  const sent = { isOn: "no", count: "1e3", place: "{", unknown: "1" };
  assert.deepEqual(read(sent), sent);
});

test("a single value that is sent twice is refused", () => {
  assert.throws(() => read({ name: ["a", "b"] }), /more than once/);
});
