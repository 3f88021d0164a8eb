/** A large class with all kinds of names, some of them the same. Each student submits a different file. */
import { Readable } from "node:stream";
import { systemClock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { buildPerson, buildSchool } from "#slices/identity/fixtures.ts";

export interface Submitter {
  readonly id: string;
  readonly name: string;
  readonly fileName: string;
  /** Creates the submitted file again. */
  readonly bytes: () => Buffer;
}

export interface SubmittedWork {
  /** The instructor's token. */
  readonly token: string;
  readonly assignmentId: string;
  readonly students: readonly Submitter[];
}

/** Names, and their folder names that every file system accepts. */
const names = [
  ["ليلى 🌙", "ليلى 🌙"],
  ["Zoë Müller", "Zoë Müller"],
  ["王小明", "王小明"],
  ["=1+1", "=1+1"],
  ["a/b: c?", "a-b- c-"],
  ["CON.x", "_CON.x"],
  ["Ada Lovelace", "Ada Lovelace"],
] as const;
const fileName = "تقرير 🌙.md";
const atOnce = 48;

/** The folder for someone with this name. If several people have it, a number follows. */
export function folderOf(name: string): string {
  const [plain, safe] = names.find(([each]) => name.startsWith(each)) ?? ["", ""];
  return safe + name.slice(plain.length);
}

export async function submitAll(
  kernel: Kernel,
  {
    students: count,
    bytesEach,
    seed,
  }: { readonly students: number; readonly bytesEach: number; readonly seed: number },
): Promise<SubmittedWork> {
  const { blobs, tokens } = kernel.services;
  const ground = { kernel, clock: systemClock, tokens };
  const random = seededRandom(seed);
  const { instructor } = await buildSchool(ground, random);
  let calls = 0;
  const call = async <Output>(token: string, operation: string, input: JsonObject): Promise<Output> => {
    const { output } = await kernel.call({
      ...{ operation, input, token, idempotencyKey: null, atLeast: null, requestId: `archive-${++calls}` },
      origin: { transport: "internal", address: null, agent: "archive proof" },
    });
    return output as Output;
  };
  const { courseId } = await call<{ courseId: string }>(instructor.token, "courses.createCourse", {
    ...{ code: "ALL-1", term: "Autumn 2026", title: "Everybody" },
  });
  const { assignmentId } = await call<{ assignmentId: string }>(
    instructor.token,
    "assignments.createAssignment",
    { courseId, title: "Shadow", pointsMax: 10, published: true },
  );
  const students: Submitter[] = [];
  await inTurns(count, async (nth) => {
    const [first] = names[nth % names.length] ?? names[0];
    // Every name appears twice if there are enough people.
    const name = `${first} ${Math.floor(nth / names.length) % Math.ceil(count / names.length / 2)}`;
    const email = `student-${nth}@archive.example`;
    const person = await buildPerson(ground, { name, email, roles: ["student"] }, random);
    const { enrollmentId } = await call<{ enrollmentId: string }>(instructor.token, "courses.enrollPerson", {
      ...{ courseId, email, role: "student" },
    });
    const bytes = () => contentOf(person.id, bytesEach);
    const owner = `person:${person.id}`;
    const upload = await blobs.beginUpload({ owner, fileName, bytesExpected: bytesEach });
    await blobs.appendToUpload(upload.id, 0, Readable.from([bytes()]));
    await call(person.token, "assignments.submitAssignment", { assignmentId, uploadId: upload.id });
    students.push({ id: person.id, name, fileName, bytes });
    // The instructor takes one of the course's places. Someone who leaves makes room, and their work stays.
    if (nth === 0) await call(instructor.token, "courses.endEnrollment", { enrollmentId });
  });
  return { token: instructor.token, assignmentId, students };
}

/** A text that is unique from the first line to the last. */
function contentOf(id: string, length: number): Buffer {
  return Buffer.alloc(length, `# ${id}\n\nMeasured at noon, with a stick, by ${id}.\n\n`);
}

/** Runs it for 0 to `count` - 1, many at the same time. */
async function inTurns(count: number, run: (nth: number) => Promise<void>): Promise<void> {
  let next = 0;
  await Promise.all(
    Array.from({ length: atOnce }, async () => {
      for (let nth = next++; nth < count; nth = next++) await run(nth);
    }),
  );
}
