import assert from "node:assert/strict";
import test, { after, before, describe } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { openTestTransport, type TestTransport } from "./test-transport.ts";

describe("operations with files over HTTP", () => {
  const bytes = Buffer.from("A text that was submitted.\n");
  let transport: TestTransport;
  let ada: Record<string, string>;
  let noteId: string;

  before(async () => {
    transport = await openTestTransport();
    ada = await transport.as("ada");
    const begun = await transport.send("/api/v1/uploads", {
      method: "POST",
      headers: {
        ...ada,
        "tus-resumable": "1.0.0",
        "upload-length": String(bytes.length),
        "upload-metadata": `filename ${Buffer.from("essay.txt").toString("base64")}`,
      },
    });
    assert.equal(begun.status, 201, begun.text);
    const place = new URL(begun.headers.get("location") ?? "", transport.url).pathname;
    const sent = await transport.send(place, {
      method: "PATCH",
      body: bytes,
      headers: {
        ...ada,
        "tus-resumable": "1.0.0",
        "upload-offset": "0",
        "content-type": "application/offset+octet-stream",
      },
    });
    assert.equal(sent.status, 204, sent.text);
    const head = await transport.send(place, {
      method: "HEAD",
      headers: { ...ada, "tus-resumable": "1.0.0" },
    });
    assert.deepEqual(
      [head.status, head.headers.get("upload-metadata")],
      [200, null],
      "the name isn't repeated",
    );
    const uploadId = place.split("/").at(-1);
    const made = await transport.post("/api/v1/notes/attach-file", { title: "essay", uploadId }, ada);
    assert.equal(made.status, 200, made.text);
    noteId = String(made.body.id);
  });
  after(() => transport.close());

  test("a read that returns a file leads to its bytes", async () => {
    const answer = await transport.get(`/api/v1/notes/get-note-file?id=${noteId}`, ada);
    assert.equal(answer.status, 303);
    const file = await transport.get(answer.headers.get("location") ?? "");
    assert.equal(file.text, bytes.toString());
    assert.match(file.headers.get("content-disposition") ?? "", /essay\.txt/);
  });

  test("a large body counts from its last byte, however long it then takes to find its sender", async (t) => {
    const clock = new ManualClock();
    const own = await openTestTransport({ clock });
    t.after(() => own.close());
    const { kernel } = own.kernel;
    t.mock.method(kernel, "screenBody", async () => {
      clock.advance(1_000);
      return sentAt;
    });
    const call = t.mock.method(kernel, "call");
    const sentAt = clock.now();
    await own.post("/api/v1/notes/make-note", { title: "x".repeat(5_000) }, await own.as("ada"));
    assert.deepEqual([call.mock.calls[0]?.arguments[0].receivedAt, clock.now()], [sentAt, sentAt + 1_000]);
  });

  test("a moment may be sent as ISO 8601, and seconds are refused", async () => {
    const echoed = async (at: string) => {
      const { status, body } = await transport.get(`/api/v1/notes/echo?at=${encodeURIComponent(at)}`);
      return status === 200 ? JSON.parse(String(body.json)).at : body.detail;
    };
    assert.equal(await echoed("2026-12-01T18:00:00+01:00"), Date.parse("2026-12-01T17:00:00Z"));
    assert.equal(await echoed("2026-12-01"), Date.parse("2026-12-01T23:59:59.999Z"));
    assert.equal(await echoed("1800000000000"), 1_800_000_000_000);
    assert.match(await echoed("1800000000"), /at: This is before the year 2000/);
    assert.match(await echoed("tomorrow"), /Must be a time, such as/);
  });

  test("who prefers JSON gets the address and what the file is", async () => {
    const { body } = await transport.get(`/api/v1/notes/get-note-file?id=${noteId}`, {
      ...ada,
      accept: "application/json, */*;q=0.5",
    });
    assert.deepEqual(
      { ...body, url: undefined, sha256: undefined },
      {
        fileName: "essay.txt",
        mediaType: body.mediaType,
        bytes: bytes.length,
        url: undefined,
        sha256: undefined,
      },
    );
    assert.equal((await transport.get(String(body.url))).text, bytes.toString());
  });

  test("a read that returns a text answers with it, and with 304 to whoever holds it", async () => {
    const at = "/api/v1/notes/export-notes";
    const answer = await transport.get(at, ada);
    assert.equal(answer.status, 200, answer.text);
    assert.match(answer.text, /^essay$/m);
    assert.equal(answer.headers.get("content-type"), "text/plain; charset=utf-8");
    const tag = answer.headers.get("etag") ?? "";
    assert.equal((await transport.get(at, { ...ada, "if-none-match": tag })).status, 304);
    const { body } = await transport.get(at, { ...ada, accept: "application/json" });
    assert.deepEqual(body, { fileName: "notes.txt", mediaType: "text/plain", text: answer.text });
  });

  test("an archive is behind an address of its own, made for who asked, while it is sent", async () => {
    const asked = await transport.get("/api/v1/notes/download-notes", { ...ada, accept: "application/json" });
    assert.equal((asked.body.entries as unknown[]).length, 2);
    const zip = await fetch(transport.url + String(asked.body.url));
    const got = Buffer.from(await zip.arrayBuffer());
    assert.deepEqual(
      [zip.status, zip.headers.get("content-type"), zip.headers.get("content-length")],
      [200, "application/zip", String(got.length)],
    );
    assert.match(zip.headers.get("content-disposition") ?? "", /^attachment; filename="notes.zip"/);
    assert.ok(got.includes(bytes) && got.includes("0/essay.txt") && got.includes("which.csv"));
    const head = await fetch(transport.url + String(asked.body.url), { method: "HEAD" });
    assert.equal(head.headers.get("content-length"), String(got.length));
    const redirected = await transport.get("/api/v1/notes/download-notes", ada);
    assert.equal(redirected.status, 303);
    assert.equal((await transport.get(`${String(asked.body.url)}x`)).status, 404);
    assert.equal((await transport.get("/api/v1/notes/download-notes")).status, 401);
  });

  test("each file inside an answer has its address beside it, the same one the next time", async () => {
    const first = await transport.get("/api/v1/notes/list-notes", ada);
    const items = first.body.items as { file: { url: string } }[];
    assert.equal((await transport.get(items[0]?.file.url ?? "")).text, bytes.toString());
    const again = await transport.get("/api/v1/notes/list-notes", {
      ...ada,
      "if-none-match": first.headers.get("etag") ?? "",
    });
    assert.equal(again.status, 304);
  });

  test("a file is refused to everyone else, and an upload is nobody else's", async () => {
    const eve = await transport.as("eve");
    assert.equal((await transport.get(`/api/v1/notes/get-note-file?id=${noteId}`, eve)).status, 404);
    assert.equal((await transport.get("/files/made-up")).status, 404);
    const begin = { method: "POST", headers: { "tus-resumable": "1.0.0", "upload-length": "5" } };
    assert.equal((await transport.send("/api/v1/uploads", begin)).status, 401);
  });
});
