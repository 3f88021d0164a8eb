/** Imports and reads packages in tests. */
import { mkdtemp, open, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { JsonObject } from "#base/json.ts";
import type { BuiltCourse } from "#slices/courses/fixtures.ts";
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

/** The steps of an import by the instructor. Each waits for its job. */
export function importsInto({ test, people, course }: BuiltCourse) {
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
