/** Imports and reads packages in tests. */

import { mkdtemp, open, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import type { JsonObject } from "#base/json.ts";
import { zipStream } from "#engines/blobs/zip-stream.ts";
import { type Archive, textEntry } from "#kernel/files/archive.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { type OwnItem, ownItemsPath } from "../formats/cartridge/own-format.ts";
import type { FoundItem } from "../formats/found-item.ts";
import { readPackage } from "../formats/read-package.ts";
import type { CourseImport } from "../schema.ts";

/** What the reader finds, without a process of its own. */
export async function readInProcess(bytes: Buffer): Promise<{ items: FoundItem[]; refusal: string | null }> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-package-"));
  await writeFile(join(folder, "package"), bytes);
  const file = await open(join(folder, "package"));
  try {
    const chunks = await Array.fromAsync(readPackage(file.fd));
    const items = chunks.flatMap((chunk) => (chunk.kind === "items" ? chunk.items : []));
    return { items, refusal: chunks.find((chunk) => chunk.kind === "refused")?.reason ?? null };
  } finally {
    await file.close().catch(() => {});
    await rm(folder, { recursive: true });
  }
}

interface Importing {
  readonly test: TestKernel;
  readonly people: { readonly instructor: { readonly id: string; readonly token: string } };
  readonly course: { readonly courseId: string };
}

/** The steps of an import by the instructor. Each waits for its job. */
export function importsInto({ test, people, course }: Importing) {
  const { token, id } = people.instructor;
  async function run(name: string, input: JsonObject): Promise<CourseImport> {
    const { importId } = await test.must<CourseImport>(token, `course-import.${name}`, input);
    await test.kernel.settle();
    return test.must(token, "course-import.getCourseImport", { importId });
  }
  return {
    preview: async (bytes: Buffer) =>
      run("uploadCourseImport", {
        courseId: course.courseId,
        uploadId: await test.upload(`person:${id}`, "course", bytes),
      }),
    apply: ({ importId }: CourseImport, choices: JsonObject = {}) =>
      run("applyCourseImport", { importId, ...choices }),
    undo: ({ importId }: CourseImport) => run("undoCourseImport", { importId }),
  };
}

/** The file that exporting a course downloads. `change` can rewrite its items, as anyone could. */
export async function exportedFile(
  school: TestKernel,
  token: string,
  courseId: string,
  change: (items: OwnItem[]) => void = () => {},
): Promise<Buffer> {
  const { entries } = await school.must<Archive>(token, "course-import.exportCourse", { courseId });
  const changed = entries.map((entry) => {
    if (entry.path !== ownItemsPath) return entry;
    const { items } = JSON.parse(entry.text ?? "");
    change(items);
    return textEntry(entry.path, JSON.stringify({ items }), entry.modifiedAt);
  });
  return buffer(zipStream(school.kernel.services.blobs, changed).stream);
}
