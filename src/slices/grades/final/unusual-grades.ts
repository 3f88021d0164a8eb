/**
 * Finds grades that may be mistakes, such as 8.5 for 85, or a section whose grader gave points out of 10 instead of 100.
 * A grade is compared with the student's other grades, and that gap with the gaps of their classmates. So neither a weak
 * student nor a hard exam is unusual. Shares and gaps are parts of a column's maximum, where 1 is all of it.
 */
import { median, medianAbsoluteDeviation, sampleVariance } from "simple-statistics";

export interface GradedStudent {
  readonly studentId: string;
  readonly sectionIds: readonly string[];
  /** By column. */
  readonly shares: ReadonlyMap<string, number>;
}

/** `gap` is negative if the grades are lower than expected. `expected` is the share that a grade is far from. */
export type Unusual = { readonly columnId: string; readonly gap: number } & (
  | { readonly of: "class" }
  | { readonly of: "section"; readonly sectionId: string }
  | { readonly of: "student"; readonly studentId: string; readonly expected: number }
);

/** With fewer values, one mistake would move their median. */
const valuesMin = 3;
/** Smaller gaps are everyday differences, however rare they are in this course. */
const gapMin = { student: 0.3, section: 0.2 };
/** A class that was graded out of half the maximum by mistake gets 0.5 of its usual grades. A hard exam rarely falls below this ratio. */
const classRatioMax = 0.6;
/** The usual limit for an outlier, in standard deviations. For a section, in standard errors (Welch's t). */
const deviationsMin = 3;
/** Turns a median absolute deviation into a standard deviation, which mistakes don't inflate (Leys et al., 2013). */
const deviationsPerMad = 1.4826;

interface Grade {
  readonly student: GradedStudent;
  readonly share: number;
  readonly gap: number;
  /** Whether the student has too few other grades to know what they usually get. */
  readonly hasFewOthers: boolean;
}

const gapsOf = (grades: readonly Grade[]) => grades.map(({ gap }) => gap);

/** Everything unusual, column by column. Within a column, the students with the largest gaps come first. */
export function unusualGrades(columnIds: readonly string[], students: readonly GradedStudent[]): Unusual[] {
  const columns = columnIds.flatMap((columnId) => {
    const shares = students.flatMap((student) => student.shares.get(columnId) ?? []);
    if (shares.length === 0) return [];
    // Where most get the same, as for completing homework, a grade says nothing about what else a student gets.
    const isUniform = shares.length >= valuesMin && medianAbsoluteDeviation(shares) === 0;
    return { columnId, isUniform, typical: median(shares) };
  });
  const telling = columns.filter(({ isUniform }) => !isUniform);
  const usuals = students.map((student) => ({ student, usualFor: usualOf(student, telling) }));
  return columns.flatMap(({ columnId, isUniform, typical }) => {
    const grades = usuals.flatMap(({ student, usualFor }) => {
      const [share, { usual, count }] = [student.shares.get(columnId), usualFor(columnId)];
      if (share === undefined) return [];
      const gap = share - (isUniform ? typical : (usual ?? typical));
      return { student, share, gap, hasFewOthers: count < valuesMin };
    });
    return unusualIn(columnId, grades);
  });
}

/**
 * Returns a function that gives the student's median share in these columns, to compare one grade with. If they have few grades,
 * the compared grade is left out of the median.
 */
function usualOf({ shares }: GradedStudent, columns: readonly { readonly columnId: string }[]) {
  const medianWithout = (leftOut: string | null) => {
    const others = columns.flatMap(({ columnId }) =>
      columnId === leftOut ? [] : (shares.get(columnId) ?? []),
    );
    return { count: others.length, usual: others.length === 0 ? null : median(others) };
  };
  const ofAll = medianWithout(null);
  return (columnId: string) => (ofAll.count < valuesMin ? medianWithout(columnId) : ofAll);
}

/** A section or class that is off as a whole is one finding, and its students get none of their own. */
function unusualIn(columnId: string, all: readonly Grade[]): Unusual[] {
  const { sections, rest } = withoutUnusualSections(all);
  const found: Unusual[] = sections.map((section) => ({ of: "section", columnId, ...section }));
  const ofClass = rest.length < valuesMin ? 0 : median(gapsOf(rest));
  const given = median(rest.map(({ share }) => share));
  const expected = given - ofClass;
  if (Math.min(given, expected) < classRatioMax * Math.max(given, expected))
    return [...found, { of: "class", columnId, gap: ofClass }];
  const spread = rest.length < valuesMin ? 0 : deviationsPerMad * medianAbsoluteDeviation(gapsOf(rest));
  const spreadOfShares = deviationsPerMad * medianAbsoluteDeviation(rest.map(({ share }) => share));
  const standsOutInClass = ({ share }: Grade) =>
    rest.length >= valuesMin &&
    Math.abs(share - given) >= Math.max(gapMin.student, deviationsMin * spreadOfShares);
  const students = rest
    .filter((grade) => !grade.hasFewOthers || standsOutInClass(grade))
    .map(({ student: { studentId }, share, gap }) => {
      const expected = Math.min(1, Math.max(0, share - gap + ofClass));
      return { of: "student", columnId, studentId, expected, gap: gap - ofClass } as const;
    })
    .filter(({ gap }) => Math.abs(gap) >= Math.max(gapMin.student, deviationsMin * spread));
  return [...found, ...students.sort((one, other) => Math.abs(other.gap) - Math.abs(one.gap))];
}

/**
 * Finds unusual sections and separates their grades from the rest. Starts with the section that deviates most from its students'
 * other grades, so that it doesn't make correctly graded sections look unusual.
 */
function withoutUnusualSections(all: readonly Grade[]) {
  const isIn = (sectionId: string) => (grade: Grade) => grade.student.sectionIds.includes(sectionId);
  const farthestFirst = [...new Set(all.flatMap(({ student }) => student.sectionIds))]
    .map((sectionId) => ({ sectionId, distance: Math.abs(median(gapsOf(all.filter(isIn(sectionId))))) }))
    .sort((one, other) => other.distance - one.distance);
  let rest = all;
  const sections = farthestFirst.flatMap(({ sectionId }) => {
    const outside = rest.filter((grade) => !isIn(sectionId)(grade));
    const [own, others] = [gapsOf(rest.filter(isIn(sectionId))), gapsOf(outside)];
    if (Math.min(own.length, others.length) < valuesMin) return [];
    const gap = median(own) - median(others);
    const error = Math.sqrt(sampleVariance(own) / own.length + sampleVariance(others) / others.length);
    if (Math.abs(gap) < Math.max(gapMin.section, deviationsMin * error)) return [];
    rest = outside;
    return { sectionId, gap };
  });
  return { sections, rest };
}
