/** A file whose author is hidden is downloaded without the name in its properties. */
import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { openParts } from "#engines/documents/documents/parts.ts";
import { archiveOf } from "#engines/documents/sample-documents.ts";
import { type StoredFile, sentArchive, sentFile } from "#kernel/files/anonymous-files.ts";
import { addWork, built, call, courseId, inNewCourses } from "../work/solutions-course.ts";

inNewCourses();

const name = "Aisha Bello";
const notes = await archiveOf({
  "[Content_Types].xml": "<Types/>",
  "word/document.xml": "<p>Tides</p>",
  "word/embeddings/equation.bin": "x = 1",
  "docProps/core.xml": `<core><creator>${name}</creator></core>`,
});
const upload = (fileName: string) => built.test.upload(`person:${built.people.student.id}`, fileName, notes);
const download = async (file: StoredFile) =>
  buffer(await (await sentFile(built.test.kernel.services, file)).open());
const isNamed = async (file: Buffer) =>
  (await (await openParts(file)).text("docProps/core.xml"))?.includes(name);

test("classmates get an anonymous post's file without its properties, or not at all", async () => {
  const attach = async (fileName: string) =>
    (await call("forum.addAttachment", { courseId, uploadId: await upload(fileName) }, "student"))
      .attachmentId;
  const [attachmentId, archiveId] = [await attach("notes.docx"), await attach("notes.zip")];
  const post = { courseId, title: "Lost", body: "Why?", visibility: "class", anonymous: true };
  await call("forum.createThread", { ...post, attachmentIds: [attachmentId, archiveId] }, "student");
  assert.equal(
    await isNamed(await download(await call("forum.getAttachment", { attachmentId }, "classmate"))),
    false,
  );
  assert.deepEqual(await download(await call("forum.getAttachment", { attachmentId })), notes);
  await assert.rejects(
    call("forum.getAttachment", { attachmentId: archiveId }, "classmate"),
    /only instructors/,
  );
});

test("so do anonymous graders, with all of its content, and also in the ZIP file", async () => {
  const assignmentId = await addWork({ isAnonymous: true });
  const submitted = { assignmentId, uploadId: await upload("notes.docx") };
  const { submissionId } = await call("assignments.submitAssignment", submitted, "student");
  const copy = await download(await call("assignments.downloadSubmission", { submissionId }));
  assert.equal(await isNamed(copy), false);
  assert.equal(await (await openParts(copy)).text("word/embeddings/equation.bin"), "x = 1");
  const { entries } = await call("assignments.downloadSubmissions", { assignmentId });
  const zip = await openParts(await buffer(sentArchive(built.test.kernel.services, entries).stream));
  assert.deepEqual(await zip.bytes(entries[1]?.path ?? ""), copy);
  assert.deepEqual(
    await download(await call("assignments.downloadSubmission", { submissionId }, "student")),
    notes,
  );
});
