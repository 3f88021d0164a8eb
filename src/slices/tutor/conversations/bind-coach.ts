/** Binds the open practice problem to a lesson. */
import { isHelp, problemCoaching } from "#contributions/coaching.ts";
import type { Coach } from "../lesson/tools.ts";
import { type AskContext, readAs } from "./bind-tools.ts";
import { problemPassages } from "./readable-sources.ts";

/** Undefined unless a problem is open that the asker can work on. `helped` has the parts that they got help with so far. */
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
  const helped: { problemId: string; partId: number }[] = [];
  const check: Coach["check"] = async (part, work) => {
    const checked = await part.check({ ...work, blobs });
    if (isHelp(checked)) helped.push({ problemId, partId: part.partId });
    return checked;
  };
  return { parts, helped, ...(can(coaching.ability) && { check }) };
}
