/** What the check before final grades reports. */
import { z } from "zod";
import { pathField } from "#contributions/subject.ts";

/** In the order in which they are listed. */
export const FindingKind = z
  .enum([
    "anonymous",
    "not_regraded",
    "missed_exam",
    "droppable",
    "unknown_letter",
    "unusual_class",
    "unusual_section",
    "unusual_grade",
    "above_max",
    "to_grade",
    "in_progress",
    "empty",
    "zero",
    "missing",
    "unreleased",
    "not_counted",
    "regrade",
    "draft",
    "weights",
    "empty_category",
    "no_letters",
    "below_letters",
  ])
  .meta({ id: "FinalGradeFindingKind" });
export type FindingKind = z.output<typeof FindingKind>;

const studentsNamedMax = 10;

const NamedStudent = z
  .object({
    name: z.string(),
    points: z.number().optional().meta({ description: "Their grade, if that is what is unusual." }),
    usualPercent: z
      .number()
      .optional()
      .meta({ description: "What their other grades and their classmates' lead you to expect." }),
    letter: z.string().optional().meta({ description: "The override that isn't a letter of the course." }),
  })
  .meta({ id: "FinalGradeFindingStudent" });
export type NamedStudent = z.output<typeof NamedStudent>;

export const Finding = z
  .object({
    kind: FindingKind,
    title: z.string().meta({ description: "Of the work or category. Empty if it's about the whole course." }),
    path: pathField,
    count: z.int().meta({ description: "The students or regrade requests that it concerns, or 0." }),
    students: z.array(NamedStudent).meta({ description: `The first ${studentsNamedMax}.` }),
    pointsMax: z.number().optional(),
    within: z.string().optional().meta({ description: "The name of the section or category." }),
    percent: z.number().optional().meta({
      description:
        "The sum of the weights, the lowest cutoff, or how far grades are from the others, in percentage points.",
    }),
  })
  .meta({ id: "FinalGradeFinding" });
export type Finding = z.output<typeof Finding>;

/** A finding about these students, or about none. */
export function finding(
  kind: FindingKind,
  title: string,
  path: string,
  students: readonly NamedStudent[] = [],
): Finding {
  return { kind, title, path, count: students.length, students: students.slice(0, studentsNamedMax) };
}
