/** What the document reader says about good, broken, locked and malicious files. Each is opened by a real process. */

import assert from "node:assert/strict";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Unavailable } from "#engines/errors.ts";
import type { IndexEntry } from "#engines/text-index/port.ts";
import { createDocumentReader, type ReaderLimits } from "./document-reader.ts";
import { UnreadableFile } from "./port.ts";
import { bombPdf, lockedPdf, printedPdf, samplePdf } from "./sample-pdfs.ts";

async function inspect(t: TestContext, content: Uint8Array | string, limits: Partial<ReaderLimits> = {}) {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-inspect-"));
  t.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "file");
  await writeFile(path, content);
  return createDocumentReader({ limits }).inspectPdf(path, "ada");
}

const isUnreadable = (code: UnreadableFile["code"]) => (error: unknown) =>
  error instanceof UnreadableFile && error.code === code;

test("a PDF gives its pages, also one of more than 20 MB", async (t) => {
  assert.deepEqual(await inspect(t, samplePdf(3)), { pages: 3 });
  assert.deepEqual(await inspect(t, samplePdf(25, 1024 ** 2)), { pages: 25 });
});

test("a PDF that breaks off, or is none, is called broken", async (t) => {
  const whole = samplePdf(40, 20_000);
  await assert.rejects(inspect(t, whole.subarray(0, whole.byteLength >> 1)), isUnreadable("file_broken"));
  await assert.rejects(inspect(t, "%PDF-1.7\nnothing more\n"), isUnreadable("file_broken"));
  await assert.rejects(inspect(t, "a letter"), isUnreadable("file_broken"));
});

test("a PDF with a password is called locked, one without content empty", async (t) => {
  await assert.rejects(inspect(t, lockedPdf()), isUnreadable("file_locked"));
  await assert.rejects(inspect(t, samplePdf(0)), isUnreadable("file_empty"));
  await assert.rejects(inspect(t, ""), isUnreadable("file_empty"));
});

test("the text around a plot with over a million points is read, but not text under a box (long)", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-plot-"));
  t.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "file");
  const plot = `100 300 m ${"110 320 l 120 300 l ".repeat(750_000)} S`;
  const box = "1 g 50 130 m 350 130 l 350 160 l 50 160 l h f 0 g";
  await writeFile(
    path,
    printedPdf([[plot, [60, 700, "The answer is 42."], box, [60, 600, "Noise looks like this."]]]),
  );
  const bodies: string[] = [];
  await createDocumentReader().readPassages(path, "application/pdf", {
    purpose: "text",
    onPassages: async (some) => bodies.push(...some.map(({ body }) => body)) > 0,
  });
  assert.deepEqual(bodies, ["Noise looks like this."]);
});

test("a PDF over a limit is refused, and its process is gone", async (t) => {
  await assert.rejects(inspect(t, samplePdf(3), { pagesMax: 2 }), /has 3 pages\. The limit is 2/);
  await assert.rejects(inspect(t, samplePdf(3), { durationMsMax: 0 }), /took too long/);
  await assert.rejects(inspect(t, samplePdf(3), { residentBytesMax: 1_000_000 }), /too much memory/);
  assert.deepEqual(await readersOf(process.pid), []);
});

test("a small file that unpacks to gigabytes is stopped", async (t) => {
  const bomb = bombPdf(512 * 1024 ** 2);
  assert.ok(bomb.byteLength < 100_000, `${bomb.byteLength} bytes`);
  await assert.rejects(
    inspect(t, bomb, { residentBytesMax: 256 * 1024 ** 2 }),
    isUnreadable("file_too_complex"),
  );
});

test("the text of a PDF comes in passages with page and heading, and stops when nobody wants it", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-inspect-"));
  t.after(() => rm(folder, { recursive: true }));
  const passages: IndexEntry[] = [];
  const read = (path: string, wantsMore = true) =>
    createDocumentReader().readPassages(path, "application/pdf", {
      purpose: "text",
      async onPassages(some) {
        passages.push(...some);
        return wantsMore;
      },
    });
  const real = fileURLToPath(import.meta.resolve("../../app/demo/content/sky/02-light-as-a-messenger.pdf"));
  assert.partialDeepStrictEqual(await read(real), {
    hasScans: false,
    isCut: false,
    remarks: { hasHiddenText: false },
  });
  assert.deepEqual([...new Set(passages.map(({ place }) => place))].slice(0, 2), ["page=1", "page=2"]);
  assert(passages.some(({ heading, body }) => /^Light.* › /.test(heading) && /brightness/i.test(body)));
  const locked = join(folder, "locked");
  await writeFile(locked, lockedPdf());
  await assert.rejects(read(locked), isUnreadable("file_locked"));
  assert.equal((await read(real, false)).isCut, true);
  assert.deepEqual(await readersOf(process.pid), []);
});

test("files wait for their turn, and beyond the limit whoever sent one is told", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-inspect-"));
  t.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "file");
  await writeFile(path, samplePdf(1));
  const documents = createDocumentReader({ limits: { processesMax: 1, waitingMax: 1 } });
  const outcomes = await Promise.allSettled([1, 2, 3].map(() => documents.inspectPdf(path, "ada")));
  assert.deepEqual(
    outcomes.map((each) =>
      each.status === "fulfilled" ? each.value.pages : each.reason instanceof Unavailable,
    ),
    [1, 1, true],
  );
  assert.deepEqual(await documents.inspectPdf(path, "ada"), { pages: 1 });
});

/** The readers that `pid` runs, if the system tells us. Other test files can have children of their own. */
async function readersOf(pid: number): Promise<string[]> {
  if (process.platform !== "linux") return [];
  const tasks = await readdir(`/proc/${pid}/task`);
  const lists = tasks.map((task) => readFile(`/proc/${pid}/task/${task}/children`, "utf8"));
  const children = (await Promise.all(lists)).join(" ").split(" ").filter(Boolean);
  const commands = children.map((child) => readFile(`/proc/${child}/cmdline`, "utf8").catch(() => ""));
  return (await Promise.all(commands)).filter((command) => command.includes("pdf-process"));
}
