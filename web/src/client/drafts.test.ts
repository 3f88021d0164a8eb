/** Drafts on a shared computer: people hear of them before someone else signs in and they are deleted. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { countDrafts, openDraftsOf } from "./drafts.ts";

test("the drafts that are counted are those that someone else's sign-in deletes", () => {
  const storage = {
    "lyceum-draft:pat:submission:1": "{}",
    "lyceum-draft:pat:query:2": "{}",
    "lyceum-scheme": "dark",
    removeItem(key: string) {
      Reflect.deleteProperty(storage, key);
    },
  };
  Object.assign(globalThis, { removeEventListener() {} });
  Object.defineProperty(globalThis, "localStorage", { value: storage, configurable: true });
  Object.defineProperty(globalThis, "sessionStorage", { value: {}, configurable: true });
  openDraftsOf("pat");
  assert.equal(countDrafts(), 2);
  openDraftsOf("sam");
  openDraftsOf("pat");
  assert.equal(countDrafts(), 0);
});
