import assert from "node:assert/strict";
import { test } from "node:test";
import { namelessEnding } from "./nameless-ending.ts";

test("a file without its name has an ending that opens it, and never one that is a name", () => {
  for (const [fileName, type, ending] of [
    ["Talk.MOV", "video/quicktime", ".mov"],
    ["essay.doc", "application/x-cfb", ".doc"],
    ["essay.bello", "application/pdf", ".pdf"],
    ["notes.bello", "text/plain", ".txt"],
    ["data.bello", "application/octet-stream", ""],
  ] as const)
    assert.equal(namelessEnding(fileName, type), ending, fileName);
});
