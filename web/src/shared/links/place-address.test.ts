import assert from "node:assert/strict";
import { test } from "node:test";
import { addressOf } from "./place-address.ts";

test("a page that was found by its written text opens as text", () => {
  const result = { kind: "material", path: "/notes" } as const;
  const found = { place: "page=3", excerpt: [{ text: "gain", isHit: true }] };
  assert.equal(addressOf(result, found), "/notes#page=3&quote=gain");
  assert.equal(
    addressOf(result, { ...found, pageText: { isByModel: true } }),
    "/notes#page=3&text=&quote=gain",
  );
});
