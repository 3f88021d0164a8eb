/** The students of a rush, each with a browser tab, and their instructors. */
import { setTimeout as sleep } from "node:timers/promises";
import { CliFailure } from "#api/cli/failure.ts";
import { type SchoolClient, schoolClient } from "#app/cluster/school-client.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import type { Caller } from "../crowd/lists.ts";
import { type Side, untilIdle } from "../crowd/nodes.ts";
import { Tab } from "../crowd/tab.ts";
import { connectionsFrom, loopbackAddresses } from "../crowd/users.ts";

export interface Student {
  readonly tab: Tab;
  readonly courseId: string;
}

/** What has happened since the last call of `takeTally`. */
export interface Tally {
  /** From each press of a button or link until the page showed its effect, in milliseconds. */
  readonly waitsMs: number[];
  readonly failures: string[];
  requests: number;
  commands: number;
  /** Answers with the status 503. The page tries those again. */
  refused: number;
}

const emptyTally = (): Tally => ({ waitsMs: [], failures: [], requests: 0, commands: 0, refused: 0 });

/** One instructor grades the whole class, faster than the limit for one person allows. */
function patiently(client: SchoolClient): Caller {
  return async function call<Output>(operation: string, input: JsonObject): Promise<Output> {
    try {
      return (await client(operation, input)) as Output;
    } catch (error) {
      if (!(error instanceof CliFailure && error.code === "rate_limited")) throw error;
      await sleep(5_000);
      return call(operation, input);
    }
  };
}

export class ClassUnderTest {
  readonly students: readonly Student[];
  /** By the id of their course. */
  readonly instructors: ReadonlyMap<string, Caller>;
  readonly #nodes: Side["nodes"];
  #tally = emptyTally();

  constructor({ nodes, users, teachers }: Side) {
    this.#nodes = nodes;
    const urls = nodes.map(({ url }) => url);
    const connectionFor = connectionsFrom(loopbackAddresses);
    this.students = users.map(({ token, course: { courseId } }, place) => {
      const url = present(urls[place % urls.length], "a node");
      const tab = new Tab({
        ...connectionFor(url, place),
        url,
        otherUrls: urls.filter((other) => other !== url),
        token,
        hasBatches: true,
        onAnswer: (_ms, { isCommand }) => {
          this.#tally.requests++;
          if (isCommand) this.#tally.commands++;
        },
        onRefusal: () => this.#tally.refused++,
        onError: (error) => this.#failed(error),
      });
      return { tab, courseId };
    });
    const taught = teachers.filter(({ course }) =>
      this.students.some((each) => each.courseId === course.courseId),
    );
    this.instructors = new Map(
      taught.map(({ token, course }) => [course.courseId, patiently(schoolClient(urls as [string], token))]),
    );
  }

  /** Has each instructor do something. Returns a function that gives the result for a student's course. */
  async inEachCourse<Result>(work: (call: Caller, courseId: string) => Promise<Result>) {
    const results = new Map<string, Result>();
    for (const [courseId, call] of this.instructors) results.set(courseId, await work(call, courseId));
    return ({ courseId }: Pick<Student, "courseId">) => results.get(courseId) as Result;
  }

  /** Has each student do this at a random time in the next `durationMs`, however slow the school is with the others. */
  async within(durationMs: number, work: (student: Student) => Promise<unknown>): Promise<void> {
    await Promise.all(
      this.students.map(async (student) => {
        await sleep(Math.random() * durationMs);
        await work(student).catch((error: unknown) => this.#failed(error));
      }),
    );
  }

  async untilIdle(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => untilIdle(node)));
  }

  /** Measures how long a student waits for this. */
  async timed<Result>(work: () => Promise<Result>): Promise<Result> {
    const began = performance.now();
    return work().finally(() => this.#tally.waitsMs.push(performance.now() - began));
  }

  takeTally(): Tally {
    const tally = this.#tally;
    this.#tally = emptyTally();
    return tally;
  }

  [Symbol.dispose](): void {
    for (const { tab } of this.students) tab.close();
  }

  #failed(error: unknown): void {
    this.#tally.failures.push(error instanceof Error ? error.message : String(error));
  }
}
