/** An import of questions in the school for the authorization matrix. */
import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";

/** Adds an import, and returns an input for each operation that imports or exports. */
export async function itemFileInputs(
  kernel: TestKernel,
  instructor: BuiltPerson,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const uploadId = await kernel.upload(
    `person:${instructor.id}`,
    "cells.gift",
    Buffer.from("Cells divide.{T}"),
  );
  const { importId } = await kernel.must<{ importId: string }>(
    instructor.token,
    "question-bank.uploadItemImport",
    {
      courseId,
      uploadId,
    },
  );
  // Policies only need the row, and reading the file would start a process in every test with this school.
  await kernel.must(instructor.token, "question-bank.cancelItemImport", { importId });
  return {
    uploadItemImport: { courseId, uploadId: "any" },
    getItemImport: { importId },
    listItemImports: { courseId },
    listItemImportLines: { importId },
    getItemImportReport: { importId },
    applyItemImport: { importId },
    cancelItemImport: { importId },
    getItemImportTemplate: { courseId },
    checkItemExport: { courseId, format: "gift" },
    exportItems: { courseId, format: "gift", skipRefused: true },
    exportItemPackage: { courseId, format: "qti_3", skipRefused: true },
  };
}
