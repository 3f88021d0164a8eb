/** Writes the rows of an export as an Apache Parquet file. */
import { setImmediate } from "node:timers/promises";
import type { ColumnSource } from "hyparquet-writer";
import { batchesOf } from "#base/batches.ts";
import type { ExportedRow } from "./pseudonymize.ts";

/** Other work can run after each row group. */
const rowGroupSize = 4_000;

/** `metadata` goes into the file's footer. */
export async function parquetFile(
  rows: readonly ExportedRow[],
  featureNames: readonly string[],
  metadata: Readonly<Record<string, string>>,
): Promise<Uint8Array> {
  const { ByteWriter, ParquetWriter, schemaFromColumnData } = await import("hyparquet-writer");
  const writer = new ByteWriter();
  const file = new ParquetWriter({
    writer,
    schema: schemaFromColumnData({ columnData: columns([], featureNames) }),
    kvMetadata: Object.entries(metadata).map(([key, value]) => ({ key, value })),
  });
  for (const batch of batchesOf(rows, rowGroupSize)) {
    await file.write({
      columnData: columns(batch, featureNames),
      rowGroupSize,
    });
    await setImmediate();
  }
  await file.finish();
  return new Uint8Array(writer.getBuffer());
}

function columns(rows: readonly ExportedRow[], featureNames: readonly string[]): ColumnSource[] {
  return [
    { name: "student", type: "STRING", data: rows.map(({ student }) => student) },
    { name: "course", type: "STRING", data: rows.map(({ course }) => course) },
    { name: "key", type: "STRING", data: rows.map(({ key }) => key) },
    { name: "week", type: "TIMESTAMP", data: rows.map(({ week }) => new Date(week)) },
    { name: "sequence", type: "INT32", data: rows.map(({ sequence }) => sequence) },
    { name: "outcome", type: "INT32", data: rows.map(({ outcome }) => outcome) },
    // With a prefix, because a feature can be called `course` too.
    ...featureNames.map(
      (name, feature): ColumnSource => ({
        name: `feature_${name}`,
        type: "DOUBLE",
        data: rows.map(({ features }) => features[feature] ?? null),
      }),
    ),
  ];
}
