/** Interrupted uploads can only be seen and canceled by the people who started them. */
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { fixturePassword } from "../fixtures.ts";
import { openSchool } from "../testing.ts";

eachEngine("uploads", (engine) => {
  test("unfinished uploads are listed and cancelled by their owner only", async (t) => {
    const { must, call, school, kernel } = await openSchool(t, engine);
    const tokenOf = async ({ email }: { readonly email: string }) =>
      (await must<{ token: string }>(null, "identity.signIn", { email, password: fixturePassword })).token;
    const student = await tokenOf(school.student);
    const other = await tokenOf(school.otherStudent);
    const { blobs } = kernel.services;
    const owner = `person:${school.student.id}`;
    const { id } = await blobs.beginUpload({ owner, fileName: "essay.pdf", bytesExpected: 9 });
    await assert.rejects(
      blobs.appendToUpload(
        id,
        0,
        (async function* () {
          yield Buffer.from("%PDF");
          throw new Error("the line broke");
        })(),
      ),
    );
    const whole = await blobs.beginUpload({ owner, fileName: "whole.txt", bytesExpected: 2 });
    await blobs.appendToUpload(whole.id, 0, Readable.from([Buffer.from("ok")]));

    const list = (token: string) => must<{ items: readonly object[] }>(token, "identity.listUploads", {});
    const [listed, ...more] = (await list(student)).items;
    assert.partialDeepStrictEqual(listed, { id, fileName: "essay.pdf", bytes: 9, bytesReceived: 4 });
    assert.deepEqual(more, []);
    assert.deepEqual((await list(other)).items, []);

    const refused = await call(other, "identity.cancelUpload", { uploadId: id });
    assert.equal("failure" in refused && refused.failure.kind, "not_found");
    await must(student, "identity.cancelUpload", { uploadId: id });
    assert.deepEqual((await list(student)).items, []);
    assert.equal(await blobs.upload(id), null);
  });
});
