/** A course of the demo is always made from its beginning, because there is no telling where an earlier start stopped. */
import { courseIdByCode } from "#slices/courses/api.ts";
import type { OutputOf } from "../client-types.ts";
import type { DemoCaller } from "./demo-caller.ts";
import { people } from "./school.ts";
import { termsAround } from "./terms.ts";

const admin = people.rowan.email;

type NewCourse = Readonly<Record<"code" | "title" | "summary", string>> & {
  /** Default: the school's current term, which an earlier start may have named. */
  readonly term?: string;
  readonly published?: boolean;
};

/** Returns the id of the new course. */
export async function createCourse(
  caller: DemoCaller,
  instructor: string,
  given: NewCourse,
): Promise<string> {
  const course = { ...given, term: given.term ?? (await currentTerm(caller)) };
  const earlier = await caller.kernel.store.read((database) =>
    courseIdByCode(database, course.code, course.term),
  );
  if (earlier.value !== null) await setAside(caller, earlier.value);
  return (await caller.call<{ courseId: string }>(instructor, "courses.createCourse", course)).courseId;
}

async function currentTerm(caller: DemoCaller): Promise<string> {
  const { items } = await caller.call<OutputOf<"courses.listTerms">>(admin, "courses.listTerms", {});
  return (items.find(({ isCurrent }) => isCurrent) ?? termsAround(Date.now()).current).name;
}

/** Frees the code of an unfinished course. It goes to the trash, unless someone has already worked in it. */
async function setAside(caller: DemoCaller, courseId: string): Promise<void> {
  const isKept = await hasBeenUsed(caller, courseId);
  const { code, title, version } = await caller.call<OutputOf<"courses.getCourse">>(
    admin,
    "courses.getCourse",
    { courseId },
  );
  await caller.call(admin, "courses.updateCourse", {
    courseId,
    version,
    code: `${code}-${courseId.slice(-4)}`,
    title: `${title} (unfinished)`,
  });
  if (!isKept) await caller.call(admin, "courses.trashCourse", { courseId });
}

/** Whether a command from outside has changed something in the course. If in doubt, it has. */
async function hasBeenUsed(caller: DemoCaller, courseId: string): Promise<boolean> {
  for (const transport of ["http", "grpc", "cli"]) {
    const { items, nextCursor } = await caller.call<OutputOf<"system.listAuditEntries">>(
      admin,
      "system.listAuditEntries",
      { transport, outcome: "done" },
    );
    const things = items.flatMap(({ about }) => about);
    if (nextCursor !== null || things.some((thing) => [thing.id, thing.courseId].includes(courseId)))
      return true;
  }
  return false;
}
