/** The files of packages. `web/test/content/scorm.test.ts` plays one in a browser. */
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { deflateRawSync } from "node:zlib";
import Fastify from "fastify";
import { type PackageIndex, packagePath } from "#kernel/files/served-package.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { signedAddressMax } from "./files.ts";
import { addPackages } from "./packages.ts";

test("a range of a compressed file is unpacked from its start, so one caller's ranges take turns", async (t) => {
  const { tokens, clock, close } = await openTestKernel({ slices: [] });
  t.after(close);
  const content = `${"-".repeat(200_000)}end`;
  const packed = deflateRawSync(content);
  const index: PackageIndex = [
    { path: "film.mp4", start: 0, packedBytes: packed.length, bytes: content.length, isDeflated: true },
  ];
  const reading = { now: 0, most: 0 };
  async function* readArchive() {
    reading.most = Math.max(reading.most, ++reading.now);
    for (let turn = 0; turn < 20; turn++) await setImmediate();
    reading.now -= 1;
    yield packed;
  }
  const open = async (name: string) =>
    Readable.from(name === "index" ? [JSON.stringify(index)] : readArchive());
  const app = Fastify({ routerOptions: { maxParamLength: signedAddressMax } });
  t.after(() => app.close());
  addPackages(app, { blobs: { open }, tokens, clock, contentUrl: null });
  const path = await packagePath(tokens, { archiveSha256: "archive", indexSha256: "index" }, clock.now());
  const get = async (range: string) =>
    (await app.inject({ url: `${path}film.mp4`, headers: { range } })).body;

  const ends = await Promise.all(Array.from({ length: 10 }, () => get("bytes=-3")));
  assert.deepEqual(new Set(ends), new Set(["end"]));
  assert.equal(reading.most, 1);
  assert.equal(await get("bytes=1-"), content.slice(1));
});
