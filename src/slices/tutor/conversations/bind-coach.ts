/** Binds the calls that read a solution to a lesson: that of the open practice problem, and those of graded work. */
import { isHelp, problemCoaching } from "#contributions/coaching.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { Coach, LessonTools } from "../lesson/tools.ts";
import { tutorRules } from "../rules/tutor-rules.ts";
import { type AskContext, readAs } from "./bind-tools.ts";
import { noteHelp } from "./note-help.ts";
import { problemPassages } from "./readable-sources.ts";

/** The solution is read when it's needed, and goes nowhere else. */
export function bindCheckSteps(
  context: AskContext,
  can: (ability: string) => boolean,
): Pick<LessonTools, "checkSteps"> {
  const [coaching] = problemCoaching.of(context.services.slices);
  if (coaching === undefined || !can(coaching.ability)) return {};
  return {
    async checkSteps({ id, title, text, isSecret }, work) {
      const row = await readAs(context, async (reading) => {
        const { closed, openWork } = await tutorRules(reading, context.input.courseId);
        if (closed || !openWork.some((each) => each.id === id && each.mode === "check_steps"))
          return undefined;
        return reading.database
          .selectFrom("tutor_work_modes")
          .select("solution")
          .where("id", "=", id)
          .executeTakeFirst();
      });
      const task = { text: isSecret ? title : text, solutionText: row?.solution ?? "" };
      return task.solutionText === "" ? null : coaching.check(task, work);
    },
  };
}

/** Undefined unless a problem is open that the asker can work on. Help is recorded before it's given. */
export async function bindCoach(context: AskContext, can: (ability: string) => boolean) {
  const { courseId, problemId } = context.input;
  const { slices, blobs } = context.services;
  const [coaching] = problemCoaching.of(slices);
  if (problemId === undefined || coaching === undefined) return undefined;
  const parts = await readAs(context, async (reading) => {
    const isOpen = (await problemPassages(reading, courseId)).some(({ id }) => id === problemId);
    return isOpen ? coaching.partsOf(reading, { courseId, problemId }) : [];
  });
  if (parts.length === 0) return undefined;
  const help = { courseId, problemId, personId: personOf(context.actor).personId };
  const check: Coach["check"] = async (part, work) => {
    const checked = await part.check({ ...work, blobs });
    if (isHelp(checked))
      await context.command(noteHelp, { ...help, partId: part.partId }, { repeatsOnRetry: true });
    return checked;
  };
  return { parts, ...(can(coaching.ability) && { check }) };
}
