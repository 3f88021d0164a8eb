/**
 * Who may need help: a band, a place in the order, and up to three reasons that a student can change. The model finds
 * most of them. A few fixed rules add what it can't see, such as a failing total or a student who opens nothing.
 */
import { mean, sum } from "simple-statistics";
import { dayMs } from "#base/time-units.ts";
import type { GradeStanding } from "#contributions/gradebook.ts";
import { type HelpBand, type HelpReason, reasonsMax, type StudentProgress } from "../schema.ts";
import { byDate, type FeatureName, featureNames, type StudentFeatures } from "./features.ts";
import type { HelpParameters } from "./model.ts";

/**
 * In log-odds above a student who is like the class in everything. Bands don't use probabilities, because those differ
 * between schools.
 */
const scoreMin = { high: 1.4, medium: 0.6, reason: 0.3 };

export const inactiveDays = 14;
/** Reading is only compared once the median student has read this share of the materials. */
const comparedShareMin = 0.2;
/** In percent, for courses without letter grades. */
export const usualPassingGrade = 50;
/**
 * Grades are falling if the latest ones are this many percentage points below the earlier ones, beyond the class's own
 * fall. Otherwise one hard assignment would put most of the class on the list.
 */
const fallMin = 20;
const latestGrades = 2;

/** How many activities must be due or graded before there is a forecast, and before a total says anything. One bad day says little. */
const evidenceMin = { forecast: 3, total: 2 };

/** The list is for people to write to, so it has at most this share of a class, or this many in a small one. */
const listed = { shareMax: 0.15, small: 5 };

export interface Assessment {
  readonly band: HelpBand;
  /** Orders students within a band, the highest first. */
  readonly score: number;
  /** The most important first. */
  readonly reasons: readonly HelpReason[];
}

/** The features, if there is enough work behind them for this use. */
export function withEvidence(
  known: StudentFeatures | undefined,
  use: keyof typeof evidenceMin = "forecast",
): StudentFeatures | undefined {
  return known !== undefined && known.evidence >= evidenceMin[use] ? known : undefined;
}

/** Leaves the most urgent students on the list. Anyone with a failing total stays, however many they are. */
export function nameFew<Each extends Assessment>(all: readonly Each[]): Each[] {
  const named = all
    .filter(({ reasons }) => reasons.length > 0)
    .toSorted(
      (one, other) =>
        Number(other.band === "high") - Number(one.band === "high") ||
        other.reasons.length - one.reasons.length ||
        other.score - one.score,
    );
  const beyond = named.slice(Math.max(listed.small, Math.floor(listed.shareMax * all.length)));
  const dropped = new Set(beyond.filter(({ reasons }) => !reasons.some(({ kind }) => kind === "low_grade")));
  return all.map((each) => (dropped.has(each) ? { ...each, band: "low", reasons: [] } : each));
}

/** What the model says. Without `known`, nothing was due or graded yet, or the student wants no forecast. */
export function forecast({ weights }: HelpParameters, known: StudentFeatures | undefined): Assessment {
  if (known === undefined) return { band: "unknown", score: 0, reasons: [] };
  const added = (names: readonly FeatureName[]) =>
    sum(names.map((name) => known.features[name] * (weights[featureNames.indexOf(name)] ?? 0)));
  const score = added(featureNames);
  const reasons = explanations(known)
    .flatMap(({ reason, features }) => (reason === null ? [] : [{ reason, part: added(features) }]))
    .filter(({ part }) => part >= scoreMin.reason)
    .sort((one, other) => other.part - one.part)
    .map(({ reason }) => reason)
    .slice(0, reasonsMax);
  // No one is listed without a reason that they can change.
  if (score < scoreMin.medium || reasons.length === 0) return { band: "low", score, reasons: [] };
  return { band: score >= scoreMin.high ? "high" : "medium", score, reasons };
}

/** Features that say the same thing share a reason. Earlier attempts are never one, because no one can change them. */
function explanations({ due, missing, late, quietDays, grades }: StudentFeatures): {
  readonly features: readonly FeatureName[];
  readonly reason: HelpReason | null;
}[] {
  const [own, ofClass] = [Math.round(grades?.own ?? 0), Math.round(grades?.ofClass ?? 0)];
  return [
    {
      features: ["missed", "missedUnlikeClass"],
      reason: missing > 0 ? { kind: "missing", count: missing, of: due } : null,
    },
    {
      features: ["belowClass", "latestBelowClass"],
      reason: own < ofClass ? { kind: "below_class", count: own, of: ofClass } : null,
    },
    { features: ["quiet"], reason: { kind: "no_submissions", count: quietDays, of: null } },
    {
      features: ["submissionOrder", "daysLate"],
      reason: late > 0 ? { kind: "late", count: late, of: null } : null,
    },
  ];
}

/** Adds what the fixed rules found. A failing total is always urgent. */
export function withWarnings(assessment: Assessment, warnings: readonly HelpReason[]): Assessment {
  if (warnings.length === 0) return assessment;
  const has = (kind: HelpReason["kind"]) => warnings.some((warning) => warning.kind === kind);
  const [first, ...others] = assessment.reasons.filter(
    ({ kind }) =>
      !(kind === "below_class" && has("low_grade")) && !(kind === "no_submissions" && has("inactive")),
  );
  return {
    band: assessment.band === "high" || has("low_grade") ? "high" : "medium",
    score: assessment.score,
    reasons: [...(first === undefined ? [] : [first]), ...warnings, ...others].slice(0, reasonsMax),
  };
}

export interface ClassFacts {
  readonly now: number;
  /** Whether there was anything to do in the course. */
  readonly hasContents: boolean;
  /** What half of the class has read or exceeded, as a share of what counts for each student. */
  readonly medianShare: number;
  /** By how many percentage points the grades of half the class fell. Never below 0. */
  readonly medianFall: number;
}

export interface StudentFacts extends Pick<StudentProgress, "count" | "lastActiveAt"> {
  /** When they joined the course. */
  readonly since: number;
  /** Undefined without a gradebook. */
  readonly standing?: GradeStanding | undefined;
}

export function medianShare(students: readonly Pick<StudentFacts, "count">[]): number {
  return lowMedian(students.map(readShare));
}

export function medianFall(students: readonly Pick<StudentFacts, "standing">[]): number {
  const trends = students.flatMap(({ standing }) => trendOf(standing) ?? []);
  return Math.max(0, lowMedian(trends.map(({ earlier, latest }) => earlier - latest)));
}

function lowMedian(values: readonly number[]): number {
  return values.toSorted((one, other) => one - other).at(Math.floor((values.length - 1) / 2)) ?? 0;
}

/** The means of the latest grades and of those before, in percent. Null if there are too few. */
function trendOf(standing: GradeStanding | undefined): { earlier: number; latest: number } | null {
  const grades = (standing?.work ?? []).toSorted(byDate).flatMap(({ percent }) => percent ?? []);
  if (grades.length <= latestGrades) return null;
  return {
    earlier: Math.round(mean(grades.slice(0, -latestGrades))),
    latest: Math.round(mean(grades.slice(-latestGrades))),
  };
}

function readShare({ count: { read, materials } }: Pick<StudentFacts, "count">): number {
  return materials === 0 ? 0 : read / materials;
}

/** What the fixed rules find, the most important first. */
export function warningsOf(
  student: StudentFacts,
  { now, hasContents, medianShare: median, medianFall: classFall }: ClassFacts,
): HelpReason[] {
  const { count, lastActiveAt, since, standing } = student;
  const warnings: HelpReason[] = [];
  const passingGrade = standing?.passingGrade ?? usualPassingGrade;
  if (standing?.total != null && standing.total < passingGrade)
    warnings.push({ kind: "low_grade", count: Math.floor(standing.total), of: Math.ceil(passingGrade) });
  const idleDays = Math.floor((now - (lastActiveAt ?? since)) / dayMs);
  if (hasContents && idleDays >= inactiveDays)
    warnings.push({ kind: "inactive", count: lastActiveAt === null ? null : idleDays, of: null });
  const trend = trendOf(standing);
  if (trend !== null && trend.earlier - trend.latest >= classFall + fallMin)
    warnings.push({ kind: "falling_grades", count: trend.latest, of: trend.earlier });
  if (median >= comparedShareMin && count.materials > 0 && readShare(student) < median / 2)
    warnings.push({ kind: "reading", count: count.read, of: Math.round(median * count.materials) });
  return warnings;
}
