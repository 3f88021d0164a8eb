/** Which node the page calls when its own one answers, but can't help. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { askAlso, atNode, fetchFromNodes } from "./nodes.ts";

test("a page leaves a node that isn't ready, but not one that is only busy", async (t) => {
  const ready = new Set(["/readyz", "http://c/readyz"]);
  t.mock.method(globalThis, "fetch", async (url: string) => {
    if (url.startsWith("http://down")) throw new TypeError("fetch failed");
    return new Response(null, { status: ready.has(url) ? 200 : 503 });
  });
  askAlso(["http://down", "http://b", "http://c"]);
  const nodeAfterCall = async () => {
    assert.equal((await fetchFromNodes("/call", {})).status, 503);
    return atNode("");
  };
  assert.equal(await nodeAfterCall(), "");
  ready.delete("/readyz");
  assert.equal(await nodeAfterCall(), "http://c");
  ready.clear();
  assert.equal(await nodeAfterCall(), "http://c", "no other node is better");
  // Other test files share this module, and expect it to be at the first node.
  ready.add("/readyz");
  assert.equal(await nodeAfterCall(), "");
  askAlso([]);
});
