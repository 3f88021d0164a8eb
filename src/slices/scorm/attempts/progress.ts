/** What the values that a part has set mean, and what all parts together are worth. Pure functions. */
import type { Part, ScormValue, Status } from "../schema.ts";

export interface Progress {
  readonly status: Status;
  /** From 0 to `fullScore`. Null if there is none. */
  readonly score: number | null;
}

export const fullScore = 10_000;
export const notStarted: Progress = { status: "not_started", score: null };

/** From worst to best. */
const statuses: readonly Status[] = ["not_started", "in_progress", "failed", "completed", "passed"];

/** SCORM 1.2 has its elements under `cmi.core`, and one status for both completion and success. */
export function progressOf(part: Part, values: readonly ScormValue[]): Progress {
  if (!part.isSco) return { status: "completed", score: null };
  const byName = new Map(values.map(({ name, value }) => [name.replace(/^cmi\.(core\.)?/, ""), value]));
  const share = scoreShare((name) => Number.parseFloat(byName.get(`score.${name}`) ?? ""));
  const reported = ["success_status", "lesson_status", "completion_status"].map((name) => byName.get(name));
  const status =
    reported.find((each) => each === "passed" || each === "failed" || each === "completed") ?? "in_progress";
  const score = share === null ? null : Math.round(share * fullScore);
  if (status === "in_progress" || share === null || part.passingScore === null) return { status, score };
  return { status: share >= part.passingScore ? "passed" : "failed", score };
}

function scoreShare(numberAt: (name: string) => number): number | null {
  const min = numberAt("min") || 0;
  const max = numberAt("max") > min ? numberAt("max") : 100;
  const share = Number.isFinite(numberAt("scaled"))
    ? numberAt("scaled")
    : (numberAt("raw") - min) / (max - min);
  return Number.isNaN(share) ? null : Math.min(1, Math.max(0, share));
}

/** Trying again never costs a student anything. */
export function bestOf(one: Progress, other: Progress): Progress {
  const scores = [one.score, other.score].filter((score) => score !== null);
  return {
    status: statuses.indexOf(one.status) > statuses.indexOf(other.status) ? one.status : other.status,
    score: scores.length === 0 ? null : Math.max(...scores),
  };
}

/** Some packages only report a score. Many of those start with 0. */
export const isFinished = ({ status, score }: Progress): boolean =>
  (status !== "not_started" && status !== "in_progress") || (score ?? 0) > 0;

/**
 * The share of the points, from 0 to 1, or null until all parts are finished. It's the mean of the scores. In a package
 * without scores, it's the share of the parts that weren't failed.
 */
export function gradeShare(parts: readonly Progress[]): number | null {
  if (!parts.every(isFinished)) return null;
  const scores = parts.flatMap(({ score }) => score ?? []);
  if (scores.length === 0) return parts.filter(({ status }) => status !== "failed").length / parts.length;
  return scores.reduce((sum, score) => sum + score, 0) / scores.length / fullScore;
}
