/** The users of a running school from `npm run seed`. Everything goes through its API, so it can be a fleet. */
import { setTimeout as sleep } from "node:timers/promises";
import { schoolClient } from "#app/cluster/school-client.ts";
import { batchesOf } from "#base/batches.ts";
import type { JsonObject } from "#base/json.ts";
import { addressOf } from "../school/people.ts";
import { password, schoolName } from "../school/template.ts";
import type { Course, User } from "./actions.ts";
import { allItems } from "./lists.ts";
import { addWork } from "./school.ts";

/** The school can't be used for a load test. Nothing was changed in it. */
export class SchoolRefused extends Error {
  override readonly name = "SchoolRefused";
}

export interface SeededSchool {
  readonly studentCount: number;
  /** Signs in the students at these places, and gives each of their courses an open quiz and assignment. */
  signIn(from: number, to: number): Promise<{ users: User[]; signInTimes: number[] }>;
}

/** These keep sign-ins below the limit for one address. */
const signInsAtOnce = 8;
const signInMsMin = 120;

/** Only sends a password to a school with the generated name, and only goes on if that is its admin's. */
export async function openSeededSchool(url: string): Promise<SeededSchool> {
  const clientOf = (token: string | null) => {
    const client = schoolClient([url], token);
    return <Output>(operation: string, input: JsonObject) => client(operation, input) as Promise<Output>;
  };
  const anyone = clientOf(null);
  const tokenOf = async (email: string) =>
    (await anyone<{ token: string }>("identity.signIn", { email, password })).token;
  const refuse = (why: string): never => {
    throw new SchoolRefused(`The load test only runs on a school from "npm run seed". ${why}`);
  };
  const { name } = await anyone<{ name: string }>("identity.getSchool", {}).catch(({ message }: Error) =>
    refuse(`${url} doesn't answer: ${message}`),
  );
  if (name !== schoolName) refuse(`The school at ${url} isn't one.`);
  const admin = clientOf(
    await tokenOf("admin@generated.example").catch(({ message }: Error) =>
      refuse(`Its admin can't sign in at ${url}: ${message}`),
    ),
  );
  const count = async (role: "student" | "teacher") =>
    (await allItems(admin, "identity.listPeople", { search: `${role}-` })).length;
  const [studentCount, teacherCount] = [await count("student"), await count("teacher")];

  const courses = new Map<string, Promise<Course>>();
  async function prepare(courseId: string, code: string): Promise<Course> {
    // As the seed numbers its courses, and gives them to instructors.
    const nth = Number(code.slice("GEN-".length)) - 100;
    const teacher = clientOf(await tokenOf(addressOf({ role: "teacher", nth: nth % teacherCount })));
    const { items } = await teacher<{ items: { materialId: string }[] }>("materials.getCourseContents", {
      courseId,
    });
    const work = await addWork(teacher, courseId, nth);
    return { courseId, materialIds: items.map(({ materialId }) => materialId), ...work };
  }
  async function userAt(nth: number) {
    const began = performance.now();
    const token = await tokenOf(addressOf({ role: "student", nth }));
    const ms = performance.now() - began;
    const { items } = await clientOf(token)<{ items: Record<"courseId" | "code", string>[] }>(
      "courses.listCourses",
      {},
    );
    const own = items[nth % items.length];
    if (own === undefined)
      throw new SchoolRefused("A student of this school has no course. Seed one with at least 50 people.");
    const { courseId, code } = own;
    const course = courses.get(courseId) ?? prepare(courseId, code);
    courses.set(courseId, course);
    return { ms, user: { token, course: await course } };
  }
  return {
    studentCount,
    async signIn(from, to) {
      const places = Array.from({ length: to - from }, (_, at) => from + at);
      const signedIn = [];
      for (const some of batchesOf(places, signInsAtOnce))
        signedIn.push(...(await Promise.all([Promise.all(some.map(userAt)), sleep(signInMsMin)]))[0]);
      return { users: signedIn.map(({ user }) => user), signInTimes: signedIn.map(({ ms }) => ms) };
    },
  };
}
