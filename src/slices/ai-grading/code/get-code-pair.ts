import { extname } from "node:path/posix";
import { z } from "zod";
import type { Looking } from "#contributions/subject.ts";
import { readSources } from "#engines/code-similarity/code-similarity.ts";
import { tablesOf } from "#engines/store/port.ts";
import {
  assignmentIdField,
  isStaffOfAssignment,
  loadAttempt,
  submissionIdField,
} from "#slices/assignments/api.ts";
import { operation } from "../tables.ts";
import { comparisonOf, loadCurrentPairs } from "./comparisons.ts";
import { ComparedSubmission, shareField } from "./get-code-similarity.ts";

const MatchingPart = z
  .object({
    part: z.int().meta({ description: "From 1. The other program has a part with the same number." }),
    firstLine: z.int(),
    lastLine: z.int(),
  })
  .meta({ id: "MatchingPart" });

const ComparedProgram = ComparedSubmission.extend({
  files: z
    .array(
      z
        .object({
          path: z.string().meta({ description: "Only a number and the ending while names are hidden." }),
          language: z.string(),
          text: z.string().meta({ description: "Of a notebook, its code cells." }),
          parts: z.array(MatchingPart),
        })
        .meta({ id: "ComparedFile" }),
    )
    .meta({ description: "The files that have a matching part." }),
}).meta({ id: "ComparedProgram" });

const Input = z.strictObject({
  assignmentId: assignmentIdField,
  submissionId: submissionIdField,
  otherId: submissionIdField,
});

async function loadPair(
  looking: Looking,
  assignment: Parameters<typeof loadCurrentPairs>[1],
  { submissionId, otherId }: z.output<typeof Input>,
) {
  const { pairs = [] } = (await comparisonOf(tablesOf(looking.database), assignment.id))?.report ?? {};
  const asked = pairs.filter(
    ({ one, other }) => one.submissionId === submissionId && other.submissionId === otherId,
  );
  return (await loadCurrentPairs(looking, assignment, asked))[0];
}

export const getCodePair = operation({
  name: "ai-grading.getCodePair",
  summary: "Returns the code of a pair from `getCodeSimilarity`, with the lines that match.",
  kind: "read",
  input: Input,
  output: z.object({
    pair: z
      .object({ one: ComparedProgram, other: ComparedProgram, share: shareField })
      .meta({ id: "ComparedPrograms" })
      .nullable()
      .meta({ description: "Null if the report doesn't have this pair, or one of the two has changed." }),
  }),
  policy: isStaffOfAssignment,
  /** Returns the sources of both, by the submission's id and attempt. */
  async prepare({ input, found: { row }, read, files, slices, now }) {
    const pair = await read((database) => loadPair({ database, slices, now }, row, input));
    const sources = new Map<string, Awaited<ReturnType<typeof readSources>>>();
    for (const { submissionId, attempt } of pair ? [pair.one, pair.other] : []) {
      const work = await read((db) => loadAttempt(db, submissionId, attempt));
      sources.set(`${submissionId} ${attempt}`, await readSources(files, work?.files ?? []));
    }
    return sources;
  },
  async handle({ input, found: { row }, facts, db, slices, now }) {
    const pair = await loadPair({ database: db, slices, now }, row, input);
    if (pair === undefined) return { pair: null };
    const programOf = ({ submissionId, name, attempt }: typeof pair.one, side: 0 | 1) => ({
      submissionId,
      name,
      files: (facts.get(`${submissionId} ${attempt}`) ?? []).flatMap((source, at) => {
        const parts = pair.matches.flatMap((match, index) => {
          const [file, firstLine, lastLine] = match[side];
          return file === at ? { part: index + 1, firstLine, lastLine } : [];
        });
        // Files and folders are often named after their student.
        const path = row.hides_names ? `${at + 1}${extname(source.path).toLowerCase()}` : source.path;
        return parts.length === 0 ? [] : { ...source, path, parts };
      }),
    });
    return { pair: { one: programOf(pair.one, 0), other: programOf(pair.other, 1), share: pair.share } };
  },
});
