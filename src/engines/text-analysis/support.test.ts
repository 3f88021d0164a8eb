import assert from "node:assert/strict";
import { test } from "node:test";
import { hasOtherAddress } from "./support.ts";

test("an address only counts as the source's if the source has all of it", () => {
  const isOther = (text: string) => hasOtherAddress(text, "See https://tides.example.com/tables.");
  const others = [
    "<https://tides.example.com@evil.example>",
    "https://tides.example.co",
    "<ftp://evil.example/x>",
  ];
  assert.deepEqual(others.filter(isOther), others);
  assert.deepEqual(["https://tides.example.com", "At https://tides.example.com/tables."].filter(isOther), []);
});
