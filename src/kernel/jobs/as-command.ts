/** What a job does for a person passes the same guards as their commands. */

import { tablesOf } from "#engines/store/port.ts";
import { changeGuards } from "../access/guards.ts";
import { type GradeScope, gradeWatchers } from "../contributions/grade-changes.ts";
import { gather } from "../contributions/point.ts";
import type { Actor } from "../declare/actor.ts";
import { Refusal } from "../declare/errors.ts";
import { allow } from "../declare/policy.ts";
import type { Slice } from "../declare/slice.ts";
import { attemptIn, type Step, withHandle } from "../declare/step.ts";
import { RowRecorder } from "../run/row-recorder.ts";

/** A step on behalf of the person who started the job. */
interface Acting {
  readonly actor: Actor;
  readonly courseId: string;
  readonly slices: readonly Slice[];
}

interface Change {
  /** What it adds, changes or removes. */
  readonly id: string;
  /** The grades that it can change. No one is there to accept a preview, so it's refused if one does. */
  readonly grades: GradeScope | null;
}

/** Runs `work` under the guards. If it or a guard throws, all its writes and events are undone, and the step can go on. */
export function asCommand<Tables, Own extends Acting, Result>(
  step: Step<Tables> & Own,
  { id, grades }: Change,
  work: (step: Step<Tables> & Own) => Promise<Result>,
): Promise<Result> {
  const { actor, courseId, slices, now, emit, enqueue, newId } = step;
  const database = tablesOf<never>(step.tx);
  const question = { actor, input: { id }, database, now, slices };
  const permission = { ...allow, courseIds: [courseId] };
  return attemptIn(database, async () => {
    const recorder = new RowRecorder(database);
    const checks = await gather(changeGuards.of(slices), (guard) =>
      guard(permission, question, { leavesWorkAlone: false, assistantsMay: null }, (tables) =>
        recorder.watch(tables),
      ),
    );
    const [watch] = gradeWatchers.of(slices);
    const compare =
      grades && (await watch?.({ ...question, emit, enqueue, newId, events: [], isReported: true }, grades));
    const recorded = recorder.handle();
    const result = await work(recorded === null ? step : withHandle(step, recorded));
    for (const check of checks) await check();
    const { gradeCount = 0, totalCount = 0 } = (await compare?.())?.changes ?? {};
    if (gradeCount + totalCount > 0)
      throw new Refusal(
        "failed_precondition",
        "This would change grades that students see. Do it by hand, so that you can check them first.",
      );
    return result;
  });
}
