/**
 * Creates the demo school with the same operations that people use, so that it's always realistic: first the school with
 * its people, then one course after another. Each of these steps can run again if it was interrupted.
 */

import { present } from "#base/assert.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { markAsDemo, setMissingDemoCourses, setUpToken } from "#slices/identity/api.ts";
import type { OutputOf } from "../client-types.ts";
import type { Config } from "../settings/config.ts";
import { createCourse } from "./create-course.ts";
import { DemoCaller } from "./demo-caller.ts";
import { historyCourse } from "./history/class.ts";
import { seedHistory } from "./history/seed-history.ts";
import { lectureCourse } from "./lectures/course.ts";
import { seedLectures } from "./lectures/seed-lectures.ts";
import { courses, people, schoolName, shownAccounts } from "./school.ts";
import { seedCourse } from "./seed-course.ts";
import { draftCourse } from "./talk.ts";
import { termsAround } from "./terms.ts";

const admin = people.rowan.email;

const small = courses.map((course) => ({
  title: course.title,
  seed: (caller: DemoCaller) => seedCourse(caller, course),
}));
/** The courses of each size, in the order in which they're added. */
const plans = {
  small,
  full: [
    ...small,
    { title: lectureCourse.title, seed: seedLectures },
    { title: historyCourse.title, seed: seedHistory },
  ],
};

/** Creates the small demo school for tests, with one password for all accounts. Its term is always Autumn 2026. */
export async function seedDemoSchool(kernel: Kernel, password: string): Promise<void> {
  const caller = new DemoCaller(kernel, password);
  await setUpSchool(caller);
  await seedPeople(caller, "small", Date.parse("2026-11-01"));
  await seedCourses(caller);
}

/** Refuses with `set_up_done` or `weak_password`. */
export async function setUpSchool(caller: DemoCaller): Promise<void> {
  await caller.call(null, "identity.setUpSchool", {
    setUpToken: await setUpToken(caller.kernel.services.tokens, Date.now()),
    schoolName,
    name: people.rowan.name,
    email: admin,
    password: caller.password,
  });
}

/** Adds the people and their terms, and then marks the school as a demo whose courses are still missing. */
export async function seedPeople(caller: DemoCaller, size: Config["demoSize"], today: number): Promise<void> {
  await caller.signIn(admin);
  for (const person of Object.values(people)) await caller.addPerson(admin, person);
  await seedTerms(caller, today);
  // Mira's father observes her.
  const { code } = await caller.call<{ code: string }>(people.mira.email, "observers.createPairingCode", {});
  await caller.call(people.kofi.email, "observers.redeemPairingCode", { code });
  const shownIds = shownAccounts.map((key) => caller.idOf(people[key].email));
  await caller.kernel.store.write(async ({ database }) => {
    await markAsDemo(database, shownIds);
    await setMissingDemoCourses(database, asPending(plans[size]));
  });
}

/** Gives the courses that failed another try. */
export async function forgetFailures(caller: DemoCaller): Promise<void> {
  const { missingDemoCourses: missing } = await readSchool(caller);
  if (missing.some(({ hasFailed }) => hasFailed))
    await caller.kernel.store.write(({ database }) => setMissingDemoCourses(database, asPending(missing)));
}

const asPending = (some: readonly { readonly title: string }[]) =>
  some.map(({ title }) => ({ title, hasFailed: false }));

/** The next term has a course that is still a draft. */
async function seedTerms(caller: DemoCaller, today: number): Promise<void> {
  const { items } = await caller.call<OutputOf<"courses.listTerms">>(admin, "courses.listTerms", {});
  const { current, next } = termsAround(today);
  for (const term of [current, next])
    if (!items.some(({ name }) => name === term.name))
      await caller.call(admin, "courses.createTerm", { ...term, isCurrent: term === current });
  const { by, modules, welcome, ...course } = draftCourse;
  const { email } = people[by];
  const courseId = await createCourse(caller, email, { ...course, term: next.name, published: false });
  for (const title of modules) await caller.call(email, "courses.createModule", { courseId, title });
  await caller.call(email, "courses.postAnnouncement", { courseId, ...welcome });
}

interface SeedingReports {
  readonly onStart: (title: string) => void;
  readonly onFailure: (title: string, error: unknown) => void;
}

/**
 * Adds the missing courses. People may be using the school, and can get in the way by deleting a course or changing a
 * password. That course then stays as it is, and the others are still added. Without `reports`, it throws.
 */
export async function seedCourses(caller: DemoCaller, reports?: SeedingReports): Promise<void> {
  const { kernel, signal } = caller;
  let missing = (await readSchool(caller)).missingDemoCourses;
  const pending = missing;
  for (const [at, { title }] of pending.entries()) {
    reports?.onStart(title);
    missing = missing.filter((each) => each.title !== title);
    try {
      const planned = plans.full.find((each) => each.title === title);
      await present(planned, "the demo has this course").seed(caller);
    } catch (error) {
      if (reports === undefined || signal?.aborted) throw error;
      reports.onFailure(title, error);
      missing = [...missing, { title, hasFailed: true }];
    }
    // The demo is only complete once search and the tutor know its materials.
    if (at === pending.length - 1) await kernel.settle();
    await kernel.store.write(({ database }) => setMissingDemoCourses(database, missing));
  }
}

/** Shows how far the demo has come. */
export function readSchool(caller: DemoCaller): Promise<OutputOf<"identity.getSchool">> {
  return caller.call(null, "identity.getSchool", {});
}
