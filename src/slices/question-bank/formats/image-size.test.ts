import assert from "node:assert/strict";
import { test } from "node:test";
import { sizeOfImage } from "./image-size.ts";

const sizeOf = (file: string) => sizeOfImage(Buffer.from(file, "latin1"));

test("only whole headers of the formats that pages show are measured", () => {
  assert.deepEqual(sizeOf("GIF89a\x03\0\x02\0"), { width: 3, height: 2 });
  assert.equal(sizeOf("GIF89a"), null);
  assert.equal(sizeOf("\xff\xd8\xff\xe0"), null);
  assert.equal(sizeOf('<svg width="3" height="2"></svg>'), null);
  assert.equal(sizeOf("icns\0\0\0\x20ic07\0\0\0\0"), null, "an icon whose entry has no length");
});
