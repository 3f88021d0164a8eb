/** Uploaded files get the titles that their documents give themselves. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { eachCourse } from "../../courses/testing.ts";
import { languageModelsSlice } from "../../language-models/slice.ts";
import { png, sendFile } from "../fixtures.ts";
import type { Material } from "../schema.ts";
import { materialsSlice } from "../slice.ts";

const demoFile = (name: string) =>
  readFile(new URL(`../../../app/demo/content/sky/${name}`, import.meta.url));

eachCourse("titles of uploads", [languageModelsSlice, materialsSlice], (built) => {
  async function titleFor(fileName: string, content: string | Uint8Array): Promise<string> {
    const { course, people, test } = built();
    const uploadId = await sendFile(built(), people.instructor, fileName, Buffer.from(content));
    const input = { courseId: course.courseId, title: "From the name", titleFromDocument: true, uploadId };
    return (await test.must<Material>(people.instructor.token, "materials.courseMaterialUpload", input))
      .title;
  }

  test("the first heading is the title, unless there is none or another material has it", async () => {
    assert.equal(await titleFor("05-02.md", "# Loops: `for`\n\n## Goals\n\nRepeat.\n"), "Loops: for");
    assert.equal(await titleFor("05-03.md", "# Loops: `for`\n\nAgain.\n"), "From the name");
    assert.equal(await titleFor("notes.md", "Hello.\n\n# Later\n\nText.\n"), "From the name");
    assert.equal(await titleFor("count.py", "# A comment\nprint(1)\n"), "From the name");
    assert.equal(await titleFor("dot.png", png), "From the name");
    assert.equal(await titleFor("long.md", `# ${"א".repeat(300)}\n\nText.\n`), "א".repeat(200));
    const pdf = await demoFile("02-light-as-a-messenger.pdf");
    assert.equal(await titleFor("scan0042.pdf", pdf), "Light as a messenger");
  });
});
