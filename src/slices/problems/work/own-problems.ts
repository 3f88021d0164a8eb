/** The problems that someone can work on, with their skills and how far they are. */

import type { z } from "zod";
import type { Asking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { isToldToOthers } from "#kernel/access/view.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { formulaPattern, plainInlineText } from "#shared/text/plain-text.ts";
import { skillByTask } from "#slices/skills/api.ts";
import type { ListedProblem } from "../schema.ts";
import type { ProblemsTable, ProblemsTables } from "../tables.ts";
import { stateOf } from "./attempts.ts";
import { openProblems } from "./open-problems.ts";

const excerptLength = 140;
/** A list shows plain text, and a model writes formulas in TeX. */
const formulas = new RegExp(formulaPattern, "g");

export interface OwnProblem extends z.output<typeof ListedProblem> {
  /** Empty if it fits no skill. */
  readonly skillId: string;
  readonly sheetId: string;
  /** The module of its sheet. */
  readonly moduleId: string;
  /** When they last finished it, in milliseconds UTC. Null while it's new or started. */
  readonly finishedAt: number | null;
}

/** What follows the problem's own number and points. */
export function excerptOfProblem({ text, label }: Pick<ProblemsTable, "text" | "label">): string {
  const [first = "", ...others] = text.replaceAll(formulas, "…").split("\n").map(plainInlineText);
  const rest = first
    .slice(first.indexOf(label) + label.length)
    .replace(/^[\s.:)–—-]*(?:[([][^)\]]{0,30}[)\]])?[\s.:]*/, "");
  const words = [first.slice(0, 30).includes(label) ? rest : first, ...others].join(" ").trim();
  return words.length <= excerptLength
    ? words
    : `${words
        .slice(0, excerptLength)
        .replace(/\s+\S*$/, "")
        .toWellFormed()} …`;
}

/** Sheet by sheet. In a view as a student, all of them are new. */
export async function problemsOfPerson(asking: Asking, courseId: string): Promise<OwnProblem[]> {
  const { database, actor, now } = asking;
  const problems = await openProblems(asking, courseId);
  if (problems.length === 0) return [];
  const attempts = isToldToOthers(actor)
    ? []
    : await tablesOf<ProblemsTables>(database)
        .selectFrom("problem_attempts")
        .selectAll()
        .where("course_id", "=", courseId)
        .where("person_id", "=", personOf(actor).personId)
        .orderBy("number")
        .execute();
  const latest = new Map(attempts.map((attempt) => [attempt.problem_id, attempt]));
  const skills = await skillByTask(database, courseId);
  return problems.map((problem) => ({
    problemId: problem.id,
    sheetTitle: problem.sheet.title,
    label: problem.label,
    excerpt: excerptOfProblem(problem),
    parts: problem.part_count,
    state: stateOf(latest.get(problem.id), problem.part_count, now),
    skillId: skills.get(problem.id) ?? "",
    sheetId: problem.sheet.id,
    moduleId: problem.sheet.module_id,
    finishedAt: latest.get(problem.id)?.finished_at ?? null,
  }));
}
