/**
 * Finds grades that may be mistakes, such as 8.5 for 85, or a section whose grader gave points out of 10 instead of 100.
 * A grade is compared with the student's other grades, and that gap with the gaps of their classmates. So neither a weak
 * student nor a hard exam is unusual. All shares and gaps are parts of a column's maximum, where 1 is all of it.
 */
import { mean, median, sampleVariance } from "simple-statistics";

export interface GradedStudent {
  readonly studentId: string;
  readonly sectionIds: readonly string[];
  /** By column. */
  readonly shares: ReadonlyMap<string, number>;
}

/** `gap` is negative if the grades are lower than expected. */
export type Unusual = { readonly columnId: string; readonly gap: number } & (
  | { readonly of: "class" }
  | { readonly of: "section"; readonly sectionId: string }
  | { readonly of: "student"; readonly studentId: string; readonly usual: number }
);

/** With fewer values, one mistake would move their median. */
const valuesMin = 3;
/** Smaller gaps are everyday differences, however rare they are in this course. */
const gapMin = { student: 0.3, section: 0.2, class: 0.5 };
/** The usual limit for an outlier, in standard deviations. For a section, in standard errors (Welch's t). */
const deviationsMin = 3;

interface Gap {
  readonly student: GradedStudent;
  readonly usual: number;
  readonly gap: number;
}

const gapsOf = (some: readonly Gap[]) => some.map(({ gap }) => gap);

/** Everything unusual, column by column. Within a column, the students with the largest gaps come first. */
export function unusualGrades(columnIds: readonly string[], students: readonly GradedStudent[]): Unusual[] {
  const all = students.flatMap(({ shares }) => [...shares.values()]);
  if (all.length === 0) return [];
  const typical = median(all);
  const usualOf = new Map(
    students.map((each) => [
      each,
      each.shares.size < valuesMin ? typical : median([...each.shares.values()]),
    ]),
  );
  return columnIds.flatMap((columnId) => {
    const gaps = [...usualOf].flatMap(([student, usual]) => {
      const share = student.shares.get(columnId);
      return share === undefined ? [] : { student, usual, gap: share - usual };
    });
    return unusualIn(columnId, gaps);
  });
}

function unusualIn(columnId: string, gaps: readonly Gap[]): Unusual[] {
  const ofClass = gaps.length < valuesMin ? 0 : median(gapsOf(gaps));
  if (Math.abs(ofClass) >= gapMin.class) return [{ of: "class", columnId, gap: ofClass }];
  const sections = unusualSections(gaps);
  // If a whole section is off, that is one finding, and its students are compared with each other.
  const expected = ({ sectionIds }: GradedStudent) =>
    sections.find(({ sectionId }) => sectionIds.includes(sectionId))?.median ?? ofClass;
  const students = outliers(gaps.map((each) => ({ ...each, gap: each.gap - expected(each.student) })));
  return [
    ...sections.map(({ sectionId, gap }) => ({ of: "section", columnId, sectionId, gap }) as const),
    ...students.map(
      ({ student: { studentId }, usual, gap }) =>
        ({ of: "student", columnId, studentId, usual, gap }) as const,
    ),
  ];
}

function unusualSections(gaps: readonly Gap[]) {
  return [...new Set(gaps.flatMap(({ student }) => student.sectionIds))].flatMap((sectionId) => {
    const isInside = ({ student }: Gap) => student.sectionIds.includes(sectionId);
    const [own, others] = [gapsOf(gaps.filter(isInside)), gapsOf(gaps.filter((each) => !isInside(each)))];
    if (Math.min(own.length, others.length) < valuesMin) return [];
    const gap = median(own) - median(others);
    const error = Math.sqrt(sampleVariance(own) / own.length + sampleVariance(others) / others.length);
    const isUnusual = Math.abs(gap) >= Math.max(gapMin.section, deviationsMin * error);
    return isUnusual ? { sectionId, gap, median: median(own) } : [];
  });
}

/**
 * The gaps that are too large for the spread of the others. That spread leaves out the largest tenth, so that a few
 * mistakes in one column, such as two swapped grades, don't hide each other.
 */
function outliers(gaps: readonly Gap[]): Gap[] {
  const largestFirst = gaps.toSorted((one, other) => Math.abs(other.gap) - Math.abs(one.gap));
  const rest = gapsOf(largestFirst.slice(Math.max(2, Math.ceil(gaps.length / 10))));
  const spread = rest.length === 0 ? 0 : Math.sqrt(mean(rest.map((gap) => gap ** 2))) / trimmedSpread;
  return largestFirst.filter(({ gap }) => Math.abs(gap) >= Math.max(gapMin.student, deviationsMin * spread));
}

/** What is left of a normal distribution's standard deviation without its outer tenth. */
const trimmedSpread = 0.79;
