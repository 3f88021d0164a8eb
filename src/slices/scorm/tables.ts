/** The tables of the scorm slice. */

import { z } from "zod";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { Part, ScormValue, type Standard, Status } from "./schema.ts";

const EarlierResult = z.object({ status: Status, score: z.number().nullable(), until: z.number() });

export const scormTables = declareTables({
  /** What a package has beyond its activity.  Its file is the ZIP archive as it was uploaded. */
  scorm_packages: table({
    columns: {
      id: text,
      course_id: text,
      description: text,
      standard: text.as<Standard>(),
      parts: json(z.array(Part)),
      ...fileColumns,
      /** A second file, with the `PackageIndex` of the archive. */
      index_sha256: text,
      index_bytes: integer,
    },
    key: ["id"],
    indexes: { scorm_packages_by_course: ["course_id", "id"] },
    personal: [],
  }),

  /** How far a student is in one part of a package. */
  scorm_attempts: table({
    columns: {
      id: text,
      course_id: text,
      package_id: text,
      student_id: text,
      part: integer,
      /** The `ScormValue`s that the part has set, so that it can resume. */
      data: json(z.array(ScormValue)),
      /** The best so far. Starting over doesn't lower it. */
      status: text.as<Status>(),
      /** The best so far, from 0 to 10,000. Null if the part has reported none. */
      score: integer.orNull,
      finished_at: integer.orNull,
      updated_at: integer,
      /** Set if an earlier try earned full points without a score. */
      is_final: flag.withDefault(false),
      /** The best results after it was finished, each until it was improved. A late improvement can lose points. */
      earlier_results: json(z.array(EarlierResult)).withDefault([]),
    },
    key: ["id"],
    unique: { scorm_attempts_by_student: ["course_id", "student_id", "package_id", "part"] },
    indexes: { scorm_attempts_by_package: ["course_id", "package_id"] },
    distributedBy: "course_id",
    personal: ["student_id", "data", "status", "score", "earlier_results"],
    person: { theirs: ["student_id"], shown: "Progress in SCORM packages", inView: true },
  }),
});

export type ScormTables = RowsOf<typeof scormTables>;
export type ScormPackagesTable = ScormTables["scorm_packages"] & ActivityRow;

/** Declares an operation with these tables. */
export const operation = operationFor<ScormTables>();
