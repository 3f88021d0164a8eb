/** Binds the open practice problem to a lesson. */
import { isHelp, problemCoaching } from "#contributions/coaching.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { Coach } from "../lesson/tools.ts";
import { type AskContext, readAs } from "./bind-tools.ts";
import { noteHelp } from "./note-help.ts";
import { problemPassages } from "./readable-sources.ts";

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
