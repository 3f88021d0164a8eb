/** Packages for tests. */

import { tablesOf } from "#engines/store/port.ts";
import { heldBlobs } from "#kernel/files/blob-holds.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { newActivity } from "#slices/activities/api.ts";
import { holdFiles } from "./package/packages.ts";
import { packageRows } from "./policy.ts";
import type { Part } from "./schema.ts";
import { packageSubject } from "./subjects.ts";
import type { ScormTables } from "./tables.ts";

export const samplePart: Part = {
  title: "Lesson",
  address: "index.html",
  isSco: true,
  launchData: "",
  passingScore: null,
};

/** What a part reports, from names without `cmi.`. */
export const valuesOf = (values: Record<string, string>) =>
  Object.entries(values).map(([name, value]) => ({ name: `cmi.${name}`, value }));

/** A manifest with one part, which starts at `index.html`. */
export function sampleManifest(title: string, version: "1.2" | "2004 4th Edition" = "1.2"): string {
  return `<manifest xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
    <metadata><schema>ADL SCORM</schema><schemaversion>${version}</schemaversion></metadata>
    <organizations><organization identifier="o"><title>${title}</title>
      <item identifier="i" identifierref="r"><title>${title}</title></item>
    </organization></organizations>
    <resources><resource identifier="r" type="webcontent" adlcp:scormtype="sco" href="index.html"/></resources>
  </manifest>`;
}

/** Adds a package without files in it. An import would start two processes. `number` makes its id. */
export async function addSamplePackage(
  { store, services }: Kernel,
  sample: {
    readonly courseId: string;
    readonly title: string;
    readonly isPublished: boolean;
    readonly number: number;
    /** Work is ordered by the time in its id. Default: before all other work. */
    readonly createdAt?: number | undefined;
    readonly parts?: readonly Part[];
  },
): Promise<string> {
  const time = sample.createdAt?.toString(16).padStart(12, "0") ?? "019000000000";
  const id = `${time.slice(0, 8)}-${time.slice(8)}-7000-8000-${String(sample.number).padStart(12, "0")}`;
  const { sha256, bytes } = await storeBytes(services, "system:test", Buffer.from("[]"));
  const row = newActivity(
    { actor: { kind: "system", name: "test" }, now: 0 },
    {
      id,
      kind: packageSubject.kind,
      course_id: sample.courseId,
      title: sample.title,
      description: "",
      standard: "scorm_12" as const,
      graded: true,
      parts: [...(sample.parts ?? [samplePart])],
      points_max_hundredths: 1_000,
      published: sample.isPublished,
      file_name: "lesson.zip",
      media_type: "application/zip",
      bytes,
      sha256,
      index_sha256: sha256,
      index_bytes: bytes,
    },
  );
  await store.write(async ({ database }) => {
    await holdFiles({ blobs: heldBlobs(database, 0) }, row);
    await packageRows.insert(tablesOf<ScormTables>(database), row);
  });
  return id;
}
