import assert from "node:assert/strict";
import { test } from "node:test";
import { openPages } from "./open-pages.ts";
import { imageOf } from "./pixels.ts";

test("a file that isn't the picture that it claims to be is refused", async () => {
  await assert.rejects(openPages(Buffer.from("II*\0 and nothing more"), "image/tiff"));
});

test("a copier's large TIFF page is read, and a picture that is too large isn't called damaged (long)", async () => {
  const large = () =>
    imageOf({ data: Uint8Array.of(255), width: 1, height: 1, channels: 1 }).resize(7_000, 9_900, {
      kernel: "nearest",
    });
  const stack = await openPages(await large().tiff({ compression: "deflate" }).toBuffer(), "image/tiff");
  assert.equal((await stack.draw(0)).height, 1_850);
  const photo = await openPages(await large().jpeg().toBuffer(), "image/jpeg");
  await assert.rejects(photo.draw(0), { name: "TooMuchInside", message: "page 1 is too large" });
});
