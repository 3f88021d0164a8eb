/** Acts as the instructor of the course in slides, who often has to wait until a file is read. */
import { setTimeout as sleep } from "node:timers/promises";
import type { JsonObject } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import type { InputOf, OperationName, OutputOf } from "../../client-types.ts";
import type { DemoCaller } from "../demo-caller.ts";
import { callsOf } from "../seed-course.ts";
import { lectureCourse } from "./course.ts";

const pauseMs = 1_000;
/** The timeout counts tries instead of elapsed time, so that it doesn't run out while a laptop sleeps. */
const triesMax = (5 * minuteMs) / pauseMs;

export type Instructor = ReturnType<typeof instructorOf>;

export function instructorOf(caller: DemoCaller, courseId: string) {
  const calls = callsOf(caller);
  const { instructor } = lectureCourse;
  const call = <Name extends OperationName>(name: Name, input: InputOf<Name>) =>
    calls.call<OutputOf<Name>>(instructor, name, input as JsonObject);
  return {
    courseId,
    call,
    idOf: (person: { readonly email: string }) => caller.idOf(person.email),
    upload: (file: string) => calls.upload(instructor, `motion/${file}`, file),
    /** Repeats a read until its jobs are done. Those may run on another node, or here before the node has started. */
    async until<Name extends OperationName>(
      name: Name,
      input: InputOf<Name>,
      isDone: (output: OutputOf<Name>) => boolean,
    ) {
      for (let tries = 1; ; tries++) {
        const output = await call(name, input);
        if (isDone(output)) return output;
        if (tries === triesMax) throw new Error(`${name} still answers ${JSON.stringify(output)}`);
        await Promise.all([caller.kernel.settle(), sleep(pauseMs, undefined, { signal: caller.signal })]);
      }
    },
  };
}
