/** An import and a SCORM package in the school for the authorization matrix, and an input for each operation on them. */
import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";
import { addSamplePackage } from "#slices/scorm/fixtures.ts";

type Inputs = Record<string, JsonObject>;

export async function courseImportInputs(
  kernel: TestKernel,
  { id, token }: BuiltPerson,
  courseId: string,
): Promise<Inputs> {
  const uploadId = await kernel.upload(`person:${id}`, "course.imscc", Buffer.from("A course"));
  const { importId } = await kernel.must<{ importId: string }>(token, "course-import.uploadCourseImport", {
    courseId,
    uploadId,
  });
  // Policies only need the row, and reading the file would start a process in every test with this school.
  await kernel.must(token, "course-import.cancelCourseImport", { importId });
  return {
    uploadCourseImport: { courseId, uploadId: "any" },
    getCourseImport: { importId },
    listCourseImports: { courseId },
    listCourseImportLines: { importId },
    applyCourseImport: { importId },
    cancelCourseImport: { importId },
    undoCourseImport: { importId },
    exportCourse: { courseId },
  };
}

export async function scormInputs(
  kernel: TestKernel,
  student: BuiltPerson,
  courseId: string,
): Promise<Inputs> {
  const packageId = await addSamplePackage(kernel.kernel, {
    courseId,
    title: "Lab safety",
    isPublished: true,
    number: 1,
  });
  const attempt = { packageId, part: 0, values: [{ name: "cmi.suspend_data", value: "page 2" }] };
  await kernel.must(student.token, "scorm.saveScormAttempt", attempt);
  return {
    getScormPackage: { packageId },
    updateScormPackage: { packageId, version: 1, pointsMax: 20 },
    openScormPackage: { packageId },
    getScormAttempt: { packageId, part: 0 },
    saveScormAttempt: attempt,
  };
}
