/** The schools with a term's work that earlier releases have left. Every update of one must end with the same answers. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { gradedTermZip, gradeReadings, gradesFile } from "./graded-term/readings.ts";
import type { OpenSchool } from "./kept-school.ts";
import { differencesIn, intended, isOnlyNewCategory } from "./term/compare.ts";
import { type KeptTerm, termZip } from "./term/kept-term.ts";
import { readTerm } from "./term/read-term.ts";
import { differences } from "./term/tables.ts";

export interface TermOfRelease {
  readonly release: string;
  /** The release's commit. */
  readonly commit: string;
  readonly zip: string;
  /** Fails if the updated school answers differently than that release did, apart from intended changes. */
  compare(school: Pick<OpenSchool, "call">, kept: KeptTerm): Promise<void>;
}

/** No grade is among these. The score is now the best attempt's, and late days go where they can matter, whatever the points. */
const intendedSince04 = [
  "CS autograders.listTestScores scores, Echo, Dev: score was 4, is 10",
  ...["getStudentGrades cells", "listGradebookRows items.cells"].flatMap((read) => [
    `PHY grades.${read}, Sheet 1, cleo: lateDays was 2, is -`,
    `PHY grades.${read}, Sheet 1, eli: lateDays was -, is 2`,
    `PHY grades.${read}, Warm-up, ben: lateDays was 2, is -`,
  ]),
];

export const keptTerms: readonly TermOfRelease[] = [
  {
    release: "0.3",
    commit: "8e5043cb9885039ab15a1e349ff5f19023c004ca",
    zip: termZip,
    async compare(school, kept) {
      const expected = { facts: [], states: intended("states"), lists: intended("lists") };
      assert.deepEqual(differencesIn(await readTerm(school, kept)), expected);
    },
  },
  {
    release: "0.4",
    commit: "8d7df5f05a180cf2998fe73a2ac712149d42a10b",
    zip: gradedTermZip,
    async compare(school, kept) {
      const { facts } = await readTerm(school, kept, gradeReadings);
      const found = differences(readFileSync(gradesFile, "utf8"), facts);
      assert.deepEqual(
        found.filter((line) => !isOnlyNewCategory(line)),
        intendedSince04,
      );
    },
  },
];
