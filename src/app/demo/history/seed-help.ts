/** Adds an intervention that is old enough to have an outcome, and a catalog with courses that students took together. */
import { present } from "#base/assert.ts";
import { hourMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { NotificationsTables } from "#slices/notifications/tables.ts";
import type { ProgressTables } from "#slices/progress/tables.ts";
import { countItemUseNow } from "#slices/recommendations/api.ts";
import { createCourse } from "../create-course.ts";
import { people } from "../school.ts";
import { newStudents, weeks } from "./class.ts";
import { instructor } from "./seed-course.ts";
import type { DemoHistory } from "./seed-history.ts";

const catalog = [
  {
    code: "PY-210",
    title: "Data Analysis with Python",
    summary: "Read tables, clean them and draw them. For everyone who can write a loop and a function.",
    listing: "open",
    students: newStudents.slice(0, 7),
  },
  {
    code: "SKY-205",
    title: "Planets of Other Stars",
    summary: "How a dip in the light of a star reveals a planet, and how to measure its size and its year.",
    listing: "open",
    students: [],
  },
  {
    code: "MUS-120",
    title: "Why Music Sounds Right",
    summary:
      "Rhythm, scales and chords, by ear and at the keyboard. There are twelve keyboards, so ask for a place.",
    listing: "listed",
    students: [],
  },
];

export async function seedHelp(history: DemoHistory): Promise<void> {
  await seedIntervention(history);
  await seedCatalog(history);
}

/** The instructor wrote to students who were late with the second assignment, the morning after it was due. */
async function seedIntervention({ caller, courseId, weeks: seeded }: DemoHistory): Promise<void> {
  const { assignmentId, dueAt } = present(seeded[1], "the course has a second week");
  const { interventionId } = await caller.call<{ interventionId: string }>(
    instructor,
    "progress.recordIntervention",
    {
      courseId,
      action: "message",
      topic: "missing_work",
      subjectId: assignmentId,
      studentIds: newStudents.filter(({ late }) => late?.includes(1)).map(({ email }) => caller.idOf(email)),
      title: `About “${weeks[1].assignment}”`,
      body: "I don't have your program yet. The rule for centuries trips up many people, so come by after class if you'd like to go through it together.",
    },
  );
  await caller.kernel.settle();
  await caller.kernel.store.write(async ({ database }) => {
    const db = tablesOf<ProgressTables & NotificationsTables>(database);
    const created_at = dueAt + 12 * hourMs;
    await db.updateTable("interventions").set({ created_at }).where("id", "=", interventionId).execute();
    await db.deleteFrom("notifications").where("subject_id", "=", interventionId).execute();
  });
}

async function seedCatalog({ caller, courseId: pythonId, now }: DemoHistory): Promise<void> {
  const teacher = people.tomas.email;
  await caller.signIn(teacher);
  await caller.call(instructor, "recommendations.setCatalogListing", { courseId: pythonId, listing: "open" });
  for (const { listing, students, ...course } of catalog) {
    const courseId = await createCourse(caller, teacher, course);
    const text = `${course.summary}\n\nThe first session is next week. You don't need to prepare anything.`;
    await caller.call(teacher, "materials.createPage", { courseId, title: "Welcome", text, published: true });
    await caller.call(teacher, "recommendations.setCatalogListing", { courseId, listing });
    for (const { email } of students)
      await caller.call(email, "recommendations.joinCatalogCourse", { courseId });
  }
  await countItemUseNow(caller.kernel, now);
}
