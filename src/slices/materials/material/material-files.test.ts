/** A material holds a file as long as one of its rows has it, and no longer. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { BlobTables } from "#kernel/files/blob-holds.ts";
import { languageModelsSlice } from "#slices/language-models/slice.ts";
import { eachCourse } from "../../courses/testing.ts";
import { buildMaterial, sendFile } from "../fixtures.ts";
import { type Caption, type Material, revisionsMax } from "../schema.ts";
import { materialsSlice } from "../slice.ts";

const video = new URL("../../../app/demo/content/sky/08-a-shadow-through-the-day.webm", import.meta.url);

eachCourse("the files of a material", [languageModelsSlice, materialsSlice], (built) => {
  const must = <Output>(operation: string, input: JsonObject) =>
    built().test.must<Output>(built().people.instructor.token, `materials.${operation}`, input);
  const send = (name: string, text: string) =>
    sendFile(built(), built().people.instructor, name, Buffer.from(text));

  async function countHeld(materialId: string): Promise<number> {
    const { value } = await built().test.kernel.store.read((database) =>
      tablesOf<BlobTables>(database)
        .selectFrom("blob_holders")
        .selectAll()
        .where("holder", "=", `materials:${materialId}`)
        .execute(),
    );
    return value.length;
  }

  test("a file that two captions share is released with the second", async () => {
    const { materialId } = await buildMaterial(built(), { fileName: "a.webm", bytes: await readFile(video) });
    const add = async (language: string) => {
      const uploadId = await send("a.vtt", "WEBVTT\n\n00:01.000 --> 00:02.000\nNoon.\n");
      return must<Caption>("addCaptions", { materialId, language, label: language, uploadId });
    };
    for (const { captionId } of [await add("en-GB"), await add("en-US")]) {
      assert.equal(await countHeld(materialId), 2);
      await must("removeCaptions", { materialId, captionId });
    }
    assert.equal(await countHeld(materialId), 1);
  });

  test("captions are gone while the material isn't a recording", async () => {
    const { materialId } = await buildMaterial(built(), { fileName: "a.webm", bytes: await readFile(video) });
    const { captionId } = await must<Caption>("addCaptions", {
      ...{ materialId, language: "en", label: "English" },
      uploadId: await send("a.vtt", "WEBVTT\n\n00:01.000 --> 00:02.000\nThe solution.\n"),
    });
    const uploadId = await send("b.md", "# Exercise\n");
    const text = await must<Material>("replaceMaterialFile", { materialId, version: 1, uploadId });
    assert.deepEqual(text.captions, []);
    await assert.rejects(must("getCaptions", { materialId, captionId }), { code: "not_found" });
    const { version } = text;
    const back = await must<Material>("restoreMaterialRevision", { materialId, version, revision: 1 });
    assert.equal(back.captions.length, 1);
  });

  test("a replaced file is released with the last revision that has it", async () => {
    let material = await buildMaterial(built());
    const { materialId } = material;
    const revise = async (operation: string, input: JsonObject) => {
      material = await must<Material>(operation, { materialId, version: material.version, ...input });
    };
    await revise("replaceMaterialFile", { uploadId: await send("b.md", "# Second\n") });
    await revise("restoreMaterialRevision", { revision: 1 });
    while (material.revision < revisionsMax + 1) await revise("restoreMaterialRevision", { revision: 2 });
    assert.equal(await countHeld(materialId), 2, "revision 1 is gone, but revision 3 has the same file");
    for (const revision of [10, 11]) await revise("restoreMaterialRevision", { revision });
    assert.equal(await countHeld(materialId), 1);
  });
});
