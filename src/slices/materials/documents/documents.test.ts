/** Office documents on both engines, from the upload to reading and searching them. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { mock, test } from "node:test";
import { fileURLToPath } from "node:url";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { wordDocument } from "#engines/documents/sample-documents.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import type { Persona } from "../../courses/fixtures.ts";
import { eachCourse } from "../../courses/testing.ts";
import { buildMaterial } from "../fixtures.ts";
import { materialsSlice } from "../slice.ts";
import type { MaterialsTables } from "../tables.ts";
import { documentHolder } from "./documents.ts";
import { keepDocuments } from "./keep-documents.ts";

interface Document {
  readonly state: string;
  readonly format: string;
  readonly problem: string | null;
  readonly html: { readonly sha256: string; readonly bytes: number } | null;
}

const file = fileURLToPath(import.meta.resolve("../../../app/demo/content/sky/05-writing-your-report.docx"));
const damaged = await wordDocument(null);
/** How long a read first waits while its answer is pending. */
const firstPauseMs = 100;

eachCourse("office documents", [materialsSlice], (built) => {
  const call = (who: Persona, operation: string, input: JsonObject) =>
    built().test.call(built().people[who].token, `materials.${operation}`, input);
  const document = async (who: Persona, input: JsonObject) => {
    const result = await call(who, "getMaterialDocument", input);
    return "failure" in result ? result.failure.code : (result.output as unknown as Document);
  };

  /** Asks like a program does right after the upload, and runs the jobs once the call has paused. */
  async function askBeforeJobsRun(materialId: string): Promise<Document> {
    const { test: school, people } = built();
    const paused = Promise.withResolvers<void>();
    const after = school.clock.after.bind(school.clock);
    const spy = mock.method(school.clock, "after", (delayMs: number, action: () => void) => {
      if (delayMs === firstPauseMs) paused.resolve();
      return after(delayMs, action);
    });
    const answer = school.kernel.call({
      operation: "materials.getMaterialDocument",
      input: { materialId },
      token: people.student.token,
      idempotencyKey: null,
      atLeast: null,
      requestId: "early",
      origin: { transport: "http", address: null, agent: null },
    });
    await Promise.race([paused.promise, answer]);
    spy.mock.restore();
    await school.kernel.settle();
    school.clock.advance(firstPauseMs);
    return (await answer).output as unknown as Document;
  }

  test("one is read in the background, for whoever may open it, and once for the same content", async () => {
    const bytes = await readFile(file);
    const material = await buildMaterial(built(), { published: true, fileName: "report.docx", bytes });
    const { materialId } = material;
    const waiting = (await document("student", { materialId })) as Document;
    assert.deepEqual([waiting.state, waiting.html], ["waiting", null]);
    const ready = await askBeforeJobsRun(materialId);
    assert.deepEqual([ready.state, ready.format], ["ready", "docx"]);
    const chunks: Buffer[] = [];
    const { blobs } = built().test.kernel.services;
    for await (const chunk of await blobs.open(ready.html?.sha256 ?? "")) chunks.push(chunk as Buffer);
    assert.match(Buffer.concat(chunks).toString(), /<h1>What goes in<\/h1>/);
    assert.equal(await document("outsider", { materialId }), "not_found");

    const again = await buildMaterial(built(), { fileName: "copy.docx", bytes });
    const same = (await document("instructor", { materialId: again.materialId })) as Document;
    assert.equal(same.html?.sha256, ready.html?.sha256, "no second reading");
    assert.equal(await document("student", { materialId: again.materialId }), "not_found", "a draft");
  });

  test("one that cannot be read says so; a file of another kind is none", async () => {
    const { materialId, revision } = await buildMaterial(built(), {
      fileName: "broken.docx",
      bytes: damaged,
    });
    await built().test.kernel.settle();
    const failed = (await document("instructor", { materialId, revision })) as Document;
    assert.equal(failed.state, "failed");
    assert.match(failed.problem ?? "", /damaged/);
    const text = await buildMaterial(built());
    assert.equal(await document("instructor", { materialId: text.materialId }), "not_a_document");
  });

  onSqlite().test(
    "after an upgrade, it can be read until it's replaced, and if the new reader fails",
    async () => {
      const { kernel, clock } = built().test;
      const upload = async (bytes: Uint8Array) => {
        const { materialId } = await buildMaterial(built(), { published: true, fileName: "old.docx", bytes });
        return { materialId };
      };
      const sound = await upload(await readFile(file));
      const broken = await upload(damaged);
      await kernel.settle();
      const htmlOf = async (input: JsonObject) =>
        ((await document("student", input)) as Document).html?.sha256;
      const current = await htmlOf(sound);
      const old = await storeBytes(
        kernel.services,
        "system:test",
        Buffer.from("<p>From an older reader</p>"),
      );
      const steps = stepsOf<MaterialsTables>({ store: kernel.store, clock, random: seededRandom(7) });
      await steps.write(async ({ tx, blobs }) => {
        const outdated = await tx
          .updateTable("material_documents")
          .set({
            state: "ready",
            problem: "",
            html_sha256: old.sha256,
            html_bytes: old.bytes,
            reader_version: 1,
          })
          .where("html_sha256", "in", [current ?? "", ""])
          .returning("sha256")
          .execute();
        for (const { sha256 } of outdated) await blobs.hold(old, documentHolder(sha256));
      });

      await keepDocuments.run({ ...steps, now: clock.now() } as never);
      assert.deepEqual([await htmlOf(sound), await htmlOf(broken)], [old.sha256, old.sha256]);
      await kernel.settle();
      assert.deepEqual([await htmlOf(sound), await htmlOf(broken)], [current, old.sha256]);
    },
  );

  test("what belongs to no file any more is forgotten, what nobody has read yet is", async () => {
    const { kernel, clock } = built().test;
    const rows = () =>
      kernel.store
        .read((database) =>
          tablesOf<MaterialsTables>(database)
            .selectFrom("material_documents")
            .select(["sha256", "state"])
            .execute(),
        )
        .then(({ value }) => value);
    const [before] = await rows();
    await kernel.store.write(async ({ database }) => {
      const db = tablesOf<MaterialsTables>(database);
      await db.deleteFrom("material_documents").execute();
      const gone = { sha256: "0".repeat(64), state: "failed", format: "docx", problem: "Gone." } as const;
      const more = { html_sha256: "", html_bytes: 0, is_cut: false, reader_version: 1, asked_at: 0 } as const;
      await db
        .insertInto("material_documents")
        .values({ ...gone, ...more })
        .execute();
    });
    clock.advance(10 * 60_000);
    // The schedule requests it, and the resulting job runs after that.
    await kernel.settle();
    await kernel.settle();
    const after = await rows();
    assert(after.some(({ sha256, state }) => sha256 === before?.sha256 && state !== "waiting"));
    assert(!after.some(({ sha256 }) => sha256.startsWith("0000")));
  });
});
