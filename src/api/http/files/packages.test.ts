/** The files of packages. `web/test/content/scorm.test.ts` plays one in a browser. */
import assert from "node:assert/strict";
import { PassThrough, Readable } from "node:stream";
import { test } from "node:test";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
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

test("a caller who leaves before the first byte leaves no archive open", async (t) => {
  const { tokens, clock, close } = await openTestKernel({ slices: [] });
  t.after(close);
  const index: PackageIndex = [{ path: "lesson.js", start: 0, packedBytes: 9, bytes: 9, isDeflated: true }];
  const app = Fastify({ routerOptions: { maxParamLength: signedAddressMax } });
  t.after(() => app.close());
  const archive = new PassThrough();
  async function open(name: string) {
    if (name === "index") return Readable.from([JSON.stringify(index)]);
    app.server.closeAllConnections();
    await sleep(20);
    return archive;
  }
  addPackages(app, { blobs: { open }, tokens, clock, contentUrl: null });
  const path = await packagePath(tokens, { archiveSha256: "archive", indexSha256: "index" }, clock.now());
  const url = await app.listen({ host: "127.0.0.1", port: 0 });
  await assert.rejects(fetch(`${url}${path}lesson.js`));
  for (let tries = 0; tries < 500 && !archive.destroyed; tries++) await sleep(10);
  assert(archive.destroyed);
});
