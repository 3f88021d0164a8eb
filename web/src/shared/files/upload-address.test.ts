/** Which node an address belongs to. An interrupted upload only continues at the node that has its first part. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isAtNode } from "./upload-address.ts";

test("an address without an origin is at the node that served the page", () => {
  Object.assign(globalThis, { location: { origin: "https://lyceum.example" } });
  assert(isAtNode("/api/v1/uploads/1"));
  assert(isAtNode("https://lyceum.example/api/v1/uploads/1"));
  assert(!isAtNode("https://lyceum.example:8443/api/v1/uploads/1"));
});
