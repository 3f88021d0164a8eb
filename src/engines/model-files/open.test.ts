/** Downloads from a hub and copies from a folder, and what can go wrong with them. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { type TestContext } from "node:test";
import { setTimeout } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { resolveOnHub, stallMsMax } from "./hub.ts";
import { type ModelFilesOptions, openModelFiles, retryMs } from "./open.ts";
import type { FileState, ModelFiles, WantedFile } from "./port.ts";
import { startHubMirror } from "./testing/hub-mirror.ts";

const content = Buffer.concat([Buffer.from("GGUF"), seededRandom(1).bytes(39_996)]);
const source = { repository: "maker/model", fileName: "model.gguf" };
const hasEnded = ({ isReady, problem }: FileState) => isReady || problem !== null;
const isHalfDone = ({ bytesDone }: FileState) => bytesDone === content.length / 2;

async function setUp(t: TestContext, options: Partial<ModelFilesOptions> = {}) {
  const hub = await startHubMirror();
  await hub.add("maker/model/model.gguf", content);
  const root = await mkdtemp(join(tmpdir(), "lyceum-model-files-"));
  const [folder, sourceFolder] = [join(root, "models"), join(root, "source")];
  const clock = new ManualClock();
  const closing: (() => Promise<void>)[] = [];
  t.after(async () => {
    for (const close of [...closing, hub.close, () => rm(root, { recursive: true })]) await close();
  });
  function open() {
    const files = openModelFiles({
      clock,
      folder,
      sourceFolder,
      hub: hub.url,
      diskReserveBytes: 0,
      ...options,
    });
    closing.push(files.close);
    return files;
  }
  const files = open();
  const file = { ...(await files.resolve(source)), requestedAt: 1 };
  return { hub, clock, files, file, open, sourceFolder, stored: () => readdir(folder) };
}

async function syncUntil(files: ModelFiles, file: WantedFile, isReached = hasEnded): Promise<FileState> {
  for (;;) {
    const [state] = await files.sync([file]);
    if (state !== undefined && isReached(state)) return state;
    await setTimeout(2);
  }
}

test("a download that is cut continues where it was, even if the server ignores the range", async (t) => {
  const { hub, files, file } = await setUp(t);
  hub.faults.push("cut", "cut", "no range");
  assert.equal((await syncUntil(files, file)).isReady, true);
  assert.deepEqual(hub.offsets, [0, 20_000, 30_000]);
  assert.deepEqual(await readFile(files.pathOf(file.sha256) ?? ""), content);
});

test("a download continues after a stall, an outage and a restart", async (t) => {
  const { hub, clock, files, file, open } = await setUp(t);
  hub.faults.push("stall", 503, "stall");
  await syncUntil(files, file, isHalfDone);
  await setTimeout(5);
  clock.advance(stallMsMax);
  assert.match((await syncUntil(files, file)).problem ?? "", /isn't working right now/);
  clock.advance(retryMs);
  await syncUntil(files, file, ({ bytesDone }) => bytesDone === 30_000);
  await files.close();
  assert.equal(files.pathOf(file.sha256), null);
  assert.equal((await syncUntil(open(), file)).isReady, true);
  assert.deepEqual(hub.offsets, [0, 20_000, 20_000, 30_000]);
});

for (const fault of ["corrupt", "longer"] as const)
  test(`a file that arrives ${fault} is deleted, and waits until someone asks again`, async (t) => {
    const { hub, clock, files, file, stored } = await setUp(t);
    hub.faults.push(fault);
    assert.match((await syncUntil(files, file)).problem ?? "", /damaged/);
    clock.advance(retryMs);
    assert.deepEqual([(await syncUntil(files, file)).isReady, await stored()], [false, []]);
    assert.equal((await syncUntil(files, { ...file, requestedAt: 2 })).isReady, true);
  });

test("a file that is larger than the disk isn't started", async (t) => {
  const { hub, files, file, stored } = await setUp(t, { diskReserveBytes: Number.MAX_SAFE_INTEGER });
  assert.match((await syncUntil(files, file)).problem ?? "", /disk doesn't have 1 MB/);
  assert.deepEqual([hub.offsets, await stored()], [[], []]);
});

test("a file that is no longer wanted is stopped and deleted, after the grace period", async (t) => {
  const { hub, clock, files, file, stored } = await setUp(t, { graceMs: 1_000 });
  hub.faults.push("stall");
  await syncUntil(files, file, isHalfDone);
  await files.sync([]);
  assert.equal((await stored()).length, 1);
  clock.advance(1_000);
  await files.sync([]);
  assert.deepEqual(await stored(), []);
});

test("the model folder comes before the hub, and only GGUF files are taken", async (t) => {
  const { hub, files, file, sourceFolder } = await setUp(t);
  await mkdir(sourceFolder);
  await writeFile(join(sourceFolder, "model.gguf"), content);
  await writeFile(join(sourceFolder, "page.gguf"), "<html>Please sign in</html>");
  await hub.close();
  assert.equal((await files.resolve(source)).sha256, file.sha256);
  assert.equal((await syncUntil(files, file)).isReady, true);
  const page = await files.resolve({ repository: "", fileName: "page.gguf" });
  assert.match((await syncUntil(files, { ...page, requestedAt: 1 })).problem ?? "", /isn't a GGUF file/);
  await assert.rejects(
    files.resolve({ repository: "", fileName: "../other.gguf" }),
    /isn't in the model folder/,
  );
  await assert.rejects(files.resolve({ ...source, fileName: "other.gguf" }), /can't be reached/);
});

test("a mirror can redirect or answer directly, but must name a checksum", async (t) => {
  const sha256 = "a".repeat(64);
  const http = createServer(({ url = "" }, response) => {
    if (url.includes("old")) return response.writeHead(307, { location: url.replace("old", "new") }).end();
    if (url.includes("missing")) return response.writeHead(401).end();
    return response
      .writeHead(200, { etag: url.includes("new") ? `"${sha256}"` : '"5f3-a1"', "content-length": 9 })
      .end();
  });
  await once(http.listen(0, "127.0.0.1"), "listening");
  t.after(() => void http.close());
  const resolve = (repository: string) =>
    resolveOnHub(`http://127.0.0.1:${(http.address() as AddressInfo).port}/mirror`, {
      ...source,
      repository,
    });
  assert.partialDeepStrictEqual(await resolve("old/name"), { sha256, bytes: 9, revision: "main" });
  await assert.rejects(resolve("plain/server"), /no checksum/);
  await assert.rejects(resolve("missing/model"), /doesn't have this file/);
});
