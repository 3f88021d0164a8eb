/**
 * Creates the demo school with the same operations that people use, so that it's always realistic: first the school with
 * its people, then one course after another. Each of these steps can run again if it was interrupted.
 */
import type { Kernel } from "#kernel/kernel.ts";
import { markAsDemo, setMissingDemoCourses, setUpToken } from "#slices/identity/api.ts";
import type { OutputOf } from "../client-types.ts";
import type { Config } from "../settings/config.ts";
import { createCourse } from "./create-course.ts";
import { DemoCaller } from "./demo-caller.ts";
import { historyCourse } from "./history/class.ts";
import { seedHistory } from "./history/seed-history.ts";
import { courses, people, schoolName, shownAccounts } from "./school.ts";
import { seedCourse } from "./seed-course.ts";
import { draftCourse, terms } from "./talk.ts";

const admin = people.rowan.email;

/** Creates the small demo school in one go, with one password for all accounts. */
export async function seedDemoSchool(kernel: Kernel, password: string): Promise<void> {
  const caller = new DemoCaller(kernel, password);
  await setUpSchool(caller);
  await seedPeople(caller, "small");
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
export async function seedPeople(caller: DemoCaller, size: Config["demoSize"]): Promise<void> {
  await caller.signIn(admin);
  for (const person of Object.values(people)) await caller.addPerson(admin, person);
  await seedTerms(caller);
  // Mira's father observes her.
  const { code } = await caller.call<{ code: string }>(people.mira.email, "observers.createPairingCode", {});
  await caller.call(people.kofi.email, "observers.redeemPairingCode", { code });
  const shownIds = shownAccounts.map((key) => caller.idOf(people[key].email));
  const planned = size === "full" ? [...courses, historyCourse] : courses;
  await caller.kernel.store.write(async ({ database }) => {
    await markAsDemo(database, shownIds);
    await setMissingDemoCourses(database, asPending(planned));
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
async function seedTerms(caller: DemoCaller): Promise<void> {
  const { items } = await caller.call<OutputOf<"courses.listTerms">>(admin, "courses.listTerms", {});
  for (const term of terms)
    if (!items.some(({ name }) => name === term.name))
      await caller.call(admin, "courses.createTerm", { ...term });
  const { by, modules, welcome, ...course } = draftCourse;
  const { email } = people[by];
  const courseId = await createCourse(caller, email, { ...course, published: false });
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
      const course = courses.find((each) => each.title === title);
      await (course === undefined ? seedHistory(caller) : seedCourse(caller, course));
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
