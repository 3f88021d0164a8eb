/** Which sources of an answer someone may read. Search decides, except for practice problems and own records, which are in no index. */

import { hash } from "node:crypto";
import { practiceProblems } from "#contributions/practice.ts";
import { gather } from "#kernel/contributions/point.ts";
import { type Passage, stillReadable } from "#slices/search/api.ts";
import { problemKind } from "../pipeline/tools.ts";
import { readableRecords } from "./record-sources.ts";
import type { SourceVersion } from "./schema.ts";
import type { Reading } from "./turns.ts";

/** The problems that the reader can work on, as passages, so that they are cited and checked like any other. */
export async function problemPassages(reading: Reading, courseId: string): Promise<Passage[]> {
  const problems = await gather(practiceProblems.of(reading.slices), ({ openTo }) =>
    openTo(reading, courseId),
  );
  return problems
    .filter(({ text }) => text.trim() !== "")
    .map(({ id, sheetTitle, label, text }) => ({
      id,
      kind: problemKind,
      sourceId: id,
      version: hash("sha256", text, "base64url"),
      title: sheetTitle,
      heading: label,
      place: "",
      text,
      markdown: text,
      score: 0,
      cosine: null,
    }));
}

/** Those of these sources from one course that are unchanged, and that the reader may still read. */
export async function readableSources<Source extends SourceVersion>(
  reading: Reading,
  courseId: string,
  sources: readonly Source[],
): Promise<Source[]> {
  const indexed = await stillReadable({ ...reading, read: (work) => work(reading.database) }, sources);
  const readable = [...indexed, ...(await readableRecords(reading, courseId, sources))];
  const problems = sources.filter(({ kind }) => kind === problemKind);
  if (problems.length === 0) return readable;
  const versions = new Map(
    (await problemPassages(reading, courseId)).map(({ id, version }) => [id, version]),
  );
  return [...readable, ...problems.filter(({ sourceId, version }) => versions.get(sourceId) === version)];
}
