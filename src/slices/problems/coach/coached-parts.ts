/** A problem as the tutor and `askCoach` get it: they can have work checked, but can't read the solution. */
import { buffer } from "node:stream/consumers";
import { type CoachedPart, problemCoaching } from "#contributions/coaching.ts";
import type { Asking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { pictureIdsIn, picturesOf } from "../sheets/files.ts";
import type { ProblemsTables } from "../tables.ts";
import { changePart, latestAttempt, shownWork, stepCountOf, workOn } from "../work/attempts.ts";
import { requireOpenProblem } from "../work/open-problems.ts";
import { coach } from "./coach.ts";
import { coachTrial } from "./trial.ts";

const picturesMax = 8;

type Address = Readonly<Record<"courseId" | "problemId", string>>;

/** Makes the tutor the coach while a problem is open. */
export const coachingForTutor = problemCoaching({
  ability: coachTrial.trial.ability,
  partsOf: coachedParts,
  check: (task, { chat, photo, ...request }) =>
    coach(chat, { ...request, part: { ...task, answer: "" }, images: photo ? [photo] : [] }),
  noteHelp: (step, help) => noteHelp({ ...step, tx: tablesOf<ProblemsTables>(step.tx) }, help),
});

/** The parts that have a solution. Refuses unless the actor can work on the problem now. */
export async function coachedParts(asking: Asking, address: Address): Promise<CoachedPart[]> {
  const db = tablesOf<ProblemsTables>(asking.database);
  const { row, sheet } = await requireOpenProblem(asking, address);
  const key = { course_id: address.courseId, person_id: personOf(asking.actor).personId, problem_id: row.id };
  const attempt = shownWork(await latestAttempt(db, key), asking.now);
  const solved = row.parts.filter((part) => stepCountOf(part) > 0);
  return Array.fromAsync(solved, async (part): Promise<CoachedPart> => {
    const { credit } = workOn(attempt, part.partId);
    const ids = pictureIdsIn([row.statement, part.statement, part.steps]).slice(0, picturesMax);
    const files = await picturesOf(db, sheet, ids);
    const pictures = ids.flatMap((id) => files.find(({ imageId }) => imageId === id)?.file ?? []);
    return {
      partId: part.partId,
      label: part.label,
      text: part.text,
      isFinished: credit !== null,
      async check({ chat, blobs, photo, ...request }) {
        const images = await Array.fromAsync(
          chat.seesSlides ? pictures : [],
          async ({ sha256, mediaType }) => ({
            mediaType,
            base64: (await buffer(await blobs.open(sha256))).toString("base64"),
            isSlide: true,
          }),
        );
        return coach(chat, { ...request, part, images: photo ? [...images, photo] : images });
      },
    };
  });
}

/** Records that a student got help with a part. A right answer then earns less. */
export async function noteHelp(
  step: Step<ProblemsTables>,
  { courseId, problemId, personId, partId }: Address & { readonly personId: string; readonly partId: number },
): Promise<void> {
  const problem = await step.tx
    .selectFrom("problems")
    .select("parts")
    .where("id", "=", problemId)
    .executeTakeFirst();
  const key = { course_id: courseId, person_id: personId, problem_id: problemId };
  await changePart(step, { key, parts: problem?.parts ?? [], partId }, () => ({
    hasTried: true,
    hasCoaching: true,
  }));
}
