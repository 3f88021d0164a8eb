/** Where a quiz can be taken. It's part of the attempt's policies, so the kernel checks it for every request on every transport. */
import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { accessGuards } from "#kernel/access/guards.ts";
import { allow, both, type Decision, denyForbidden, type Question } from "#kernel/declare/policy.ts";
import { comesFrom, schoolNetworks } from "#slices/identity/api.ts";
import type { QuizzesTable } from "../tables.ts";
import { examCookieOf, hasConfigKey } from "./exam-browser.ts";

export const ExamRequirement = z.enum(["school_network", "exam_browser"]).meta({ id: "ExamRequirement" });

type Request = Pick<Question<unknown>, "database" | "origin">;

const messages = {
  school_network: "You can only take this quiz on the school's network. Connect to it, and turn off any VPN.",
  exam_browser: "You can only take this quiz in Safe Exam Browser. Open it from the quiz's page.",
} as const;

/** What the request lacks, or null. The network comes first, because students can't change it in Safe Exam Browser. */
export async function unmetRequirement(
  quiz: QuizzesTable,
  { database, origin }: Request,
): Promise<z.output<typeof ExamRequirement> | null> {
  if (quiz.requires_school_network && !comesFrom(await schoolNetworks(database), origin))
    return "school_network";
  return quiz.requires_exam_browser && !hasConfigKey(quiz, origin) ? "exam_browser" : null;
}

/** The same as a decision. */
export async function meetsRequirements(quiz: QuizzesTable, request: Request): Promise<Decision> {
  const unmet = await unmetRequirement(quiz, request);
  return unmet === null ? allow : { ...denyForbidden(messages[unmet]), code: `attempt_needs_${unmet}` };
}

/** Why no one could meet the quiz's requirements, or null. */
export async function whyUnreachable(database: Database, quiz: QuizzesTable): Promise<string | null> {
  return quiz.requires_school_network && (await schoolNetworks(database)).length === 0
    ? "The school has no networks yet, so no one could take this quiz. Ask an admin to add them."
    : null;
}

/** Closed book only closes the exam's own course. The tutor or chat of another would be a way around the locked browser. */
export const examBrowserGuard = accessGuards(async (decision, { origin }) => {
  const { courseId } = examCookieOf(origin);
  if (!decision.allowed || courseId === undefined || decision.courseIds.every((id) => id === courseId))
    return decision;
  return both(decision, denyForbidden("You can't open other courses in Safe Exam Browser."));
});
