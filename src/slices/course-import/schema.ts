/** The API's types for imports of courses, and their limits. */

import { z } from "zod";
import { portableKinds } from "#contributions/portable.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { importStates } from "#kernel/imports/tables.ts";
import { jobField } from "#kernel/jobs/progress.ts";
import { idField } from "#slices/courses/api.ts";

export const packageBytesMax = 2 * 1024 ** 3;
/** Including questions. */
export const packageItemsMax = 10_000;
/** Each image changes three rows, and an item is added in one step. */
export const itemImagesMax = 120;
/**
 * The limits for one item's rows, such as the pictures of a problem sheet: their number, and their length in characters. All are
 * added in one step.
 */
export const itemRowsMax = 3_000;
export const itemRowsLengthMax = 4 * 1024 ** 2;
/** How long a preview can be applied. No row refers to its files yet, so the file store only keeps them for a day. */
export const previewMsMax = 20 * 3_600_000;
/** How long an import is kept and can be undone. */
export const importRetentionMs = 30 * 86_400_000;

export const importIdField = idField("the import");

export const CourseFormat = z
  .enum(["common_cartridge", "canvas", "moodle", "scorm"])
  .meta({ id: "CourseFormat" });
export type CourseFormat = z.output<typeof CourseFormat>;

export const ContentKind = z
  .enum([...portableKinds, "other"])
  .meta({ id: "CourseContentKind", description: "`other` is something that Lyceum has nothing like." });
export type ContentKind = z.output<typeof ContentKind>;

export const Fidelity = z.enum(["exact", "degraded", "refused"]).meta({
  id: "CourseImportFidelity",
  description: "The notes say what changes in a degraded item, or why it's refused.",
});
export type Fidelity = z.output<typeof Fidelity>;

export const LineStatus = z.enum(["new", "present", "added", "removed", "kept"]).meta({
  id: "CourseImportLineStatus",
  description:
    "`present`: the course already has it. `removed` and `kept` are what undoing the import did. A refused item stays `new`.",
});
export type LineStatus = z.output<typeof LineStatus>;

export const UndoState = z.enum(["running", "done"]).meta({ id: "CourseImportUndoState" });
export type UndoState = z.output<typeof UndoState>;

export const CourseImport = z
  .object({
    importId: z.string(),
    courseId: z.string(),
    fileName: z.string(),
    format: CourseFormat.nullable(),
    title: z.string().meta({ description: "The title of the course in the package." }),
    state: z.enum(importStates).meta({ id: "CourseImportState" }),
    problem: serverText
      .nullable()
      .meta({ description: "Why the package couldn't be read, or the import stopped." }),
    ignoredColumns: z.array(z.string()).meta({ description: "What belongs to no item and isn't imported." }),
    total: z.int(),
    exact: z.int(),
    degraded: z.int(),
    refused: z.int(),
    present: z.int().meta({ description: "How many the course already has, from an earlier import." }),
    kinds: z
      .array(
        z
          .object({
            kind: ContentKind,
            count: z.int(),
            hasNoDrafts: z.boolean().optional().meta({ description: "If true, `asDrafts` skips these." }),
            needsDates: z.boolean().optional().meta({ description: "If true, `withoutDates` skips these." }),
          })
          .meta({ id: "CourseImportKindCount" }),
      )
      .meta({ description: "What applying it adds." }),
    hasStudents: z.boolean().meta({ description: "Whether anyone would be notified of what is published." }),
    added: z.int(),
    skipped: z.int(),
    undo: UndoState.nullable().meta({ description: "Null unless someone has undone it." }),
    kept: z.int().meta({ description: "How many items stayed when it was undone." }),
    madeAt: z.int().meta({ description: "Milliseconds UTC." }),
    endedAt: z.int().nullable().meta({ description: "Milliseconds UTC." }),
    job: jobField,
  })
  .meta({ id: "CourseImport" });
export type CourseImport = z.output<typeof CourseImport>;

export const CourseImportLine = z
  .object({
    position: z.int(),
    kind: ContentKind,
    title: z.string(),
    place: z.string().meta({ description: "Its module, or the category of a question." }),
    outcome: Fidelity,
    notes: z.array(serverText),
    status: LineStatus,
    reason: serverText.nullable().meta({ description: "Why it wasn't added, or was kept." }),
    path: z.string().nullable().meta({ description: "Its page in the web app, while the course has it." }),
  })
  .meta({ id: "CourseImportLine" });
export type CourseImportLine = z.output<typeof CourseImportLine>;
