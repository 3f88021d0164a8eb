/** The schools with a term's work that earlier releases have left. Every update of one must end with the same answers. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { gradedTermZip, gradeReadings, gradesFile } from "./graded-term/readings.ts";
import type { OpenSchool } from "./kept-school.ts";
import type { KeptTerm } from "./term/kept-term.ts";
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

/**
 * The differences from 0.4 that are intended. None is a grade: the test score is now the best attempt's, and late days go to work
 * where they can matter, whatever its points.
 */
const intendedSince04 = [
  "CS autograders.listTestScores scores, Echo, Dev: score was 4, is 10",
  ...["getStudentGrades cells", "listGradebookRows items.cells"].flatMap((read) => [
    `PHY grades.${read}, Sheet 1, cleo: lateDays was 2, is -`,
    `PHY grades.${read}, Sheet 1, eli: lateDays was -, is 2`,
    `PHY grades.${read}, Warm-up, ben: lateDays was 2, is -`,
  ]),
];

/** Whether a difference is only that work which 0.3 gave no weight is now in a category of weight 0. */
function isOnlyNewCategory(difference: string): boolean {
  const [was = "", is = ""] = difference.slice(difference.indexOf(" was ") + " was ".length).split(", is ");
  const sorted = (values: string) =>
    values
      .split(/(?<=\)) /)
      .sort()
      .join(" ");
  // The migration gives the new category a UUID of version 8, which is how its id is recognized here.
  const withoutIt = is
    .replace(/ ?\(No weight, 0, 0\) ?/, " ")
    .replace(/\w{8}-\w{4}-8\w{3}-\w{4}-\w{12}/, "-");
  return withoutIt !== is && sorted(withoutIt.trim()) === sorted(was);
}

export const keptTerms: readonly TermOfRelease[] = [
  {
    release: "0.4",
    commit: "8d7df5f05a180cf2998fe73a2ac712149d42a10b",
    zip: gradedTermZip,
    async compare(school, kept) {
      const facts = await readTerm(school, kept, gradeReadings);
      const found = differences(readFileSync(gradesFile, "utf8"), facts);
      assert.deepEqual(
        found.filter((line) => !isOnlyNewCategory(line)),
        intendedSince04,
      );
    },
  },
];
