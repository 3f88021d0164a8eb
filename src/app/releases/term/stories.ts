/**
 * What happens in the courses. Each story yields the day that it waits for.
 *
 * Ada does everything well, and Dev badly. Ben is late and gets extensions. Cleo changes teams, and Eli changes sections.
 * Fay joins late, and Gus leaves. Hana leaves and is added again by email, and Ivo is added back to the course. Jo has
 * accommodations, and grades that were typed into the gradebook. Kim joins on the last day, and is in the middle of an exam.
 */
import { addEveryKind, adding } from "./add-work.ts";
import { addCourse, type Course } from "./course.ts";
import { doEveryKind, doing } from "./do-work.ts";
import { day, type Term } from "./term.ts";

export type Story = AsyncGenerator<number, Course, void>;

/** The day on which the answers are recorded. America has changed its clocks by then, and Europe is about to. */
export const lastDay = 70;
export const firstUnit = { classAt: day(3, 7), dueAt: day(7) };
export const secondUnit = { classAt: day(lastDay, 7), dueAt: day(lastDay + 3) };

/** Cleo submits with Ada, moves, and submits with Dev. Both are graded, and 0.3 gives her the old team's 60. */
export async function changeTeamsBeforeGrading(course: Course, title: string): Promise<void> {
  const work = doing(course);
  const old = await work.submit("ada", title);
  await course.putInTeam("cleo", 1);
  const current = await work.submit("cleo", title);
  await work.gradeSubmission(old, 60);
  await work.gradeSubmission(current, 90);
  await work.release(title);
}

/** By points, and missing work counts as zero. People come and go. */
export async function* history(term: Term): Story {
  const course = await addCourse(term, {
    ...{ code: "HIS", title: "History" },
    teams: [["ada", "cleo"], ["dev", "hana"], ["ivo"], ["jo"], ["gus"]],
  });
  const [add, work] = [adding(course), doing(course)];
  const letters = Object.entries({ A: 70, B: 50, C: 35, F: 0 }).map(([letter, from]) => ({ letter, from }));
  await course.setScheme({ method: "points", missing: "zero", letters });
  await addEveryKind(course, 1, firstUnit);
  await add.assignment("While away", { dueAt: day(24) });
  await add.assignment("After the return", { dueAt: day(35) });
  await add.assignment("Poster", { dueAt: day(35), groupSetId: course.groupSetId });

  yield 3;
  await doEveryKind(course, 1, "ada", 90);
  await doEveryKind(course, 1, "gus", 70);
  // Hana and Ivo do the same, so only their way back can make their totals differ.
  for (const who of ["hana", "ivo"] as const) await work.submit(who, "Essay 1");
  await course.enter("Oral 1", { hana: 45, ivo: 45 });
  await changeTeamsBeforeGrading(course, "Project 1");
  // Two teams of one join, and their old work counts for no one. Gus's team loses its only member.
  for (const who of ["ivo", "jo", "gus"] as const) await work.submit(who, "Project 1");
  await course.putInTeam("jo", 2);
  await work.submit("ivo", "Project 1");
  await work.grade("Project 1", { ivo: 90 });
  await work.release("Project 1");

  yield 9;
  await work.review("ada", "Review 1");
  await work.grade("Essay 1", { ada: 95, gus: 70, hana: 60, ivo: 60 });
  await work.release("Essay 1");
  await course.enter("Essay 1", { jo: 88, dev: "excused" });
  await course.enter("Quiz 1", { jo: "excused" });

  yield 20;
  await course.enroll("fay");
  for (const who of ["gus", "hana", "ivo"] as const) await course.remove(who);
  await work.submit("ada", "While away");

  yield 28;
  await course.enroll("hana");
  await course.restore("ivo");
  await work.submit("fay", "After the return");
  await work.grade("After the return", { fay: 80 });
  await work.release("After the return");
  // Here Cleo has a grade before she moves, so it rightly stays with her.
  await work.gradeSubmission(await work.submit("dev", "Poster"), 75);
  await work.release("Poster");
  await course.putInTeam("cleo", 0);
  await work.gradeSubmission(await work.submit("cleo", "Poster"), 100);
  await work.release("Poster");

  yield lastDay;
  await add.assignment("Due soon", { dueAt: day(lastDay + 1) });
  return course;
}

/** Weighted, and archived with all faults of 0.3 in it. */
export async function* art(term: Term): Story {
  const teams = [
    ["ada", "cleo"],
    ["dev", "hana"],
  ] as const;
  const course = await addCourse(term, { code: "ART", title: "Art", teams });
  const work = doing(course);
  const categories = [
    { title: "Studio", weight: 70 },
    { title: "Theory", weight: 30 },
  ];
  await course.setScheme({ method: "weighted", missing: "zero", categories });
  await addEveryKind(course, 1, firstUnit);
  await adding(course).assignment("Never due", { dueAt: day(lastDay + 1) });
  await course.categorize("Studio", "Project 1", "Oral 1", "Never due");
  await course.categorize("Theory", "Quiz 1", "Debate 1");

  yield 3;
  await doEveryKind(course, 1, "ada", 80);
  await doEveryKind(course, 1, "dev", 40);
  await changeTeamsBeforeGrading(course, "Project 1");

  yield 9;
  await work.review("dev", "Review 1");
  await work.grade("Essay 1", { ada: 0, dev: 100 });
  await work.release("Essay 1");
  await course.remove("hana");
  await course.enroll("hana");

  yield 28;
  await term.teach("courses.archiveCourse", { courseId: course.courseId });
  return course;
}

/** In another time zone, with the gradebook as it comes. */
export async function* geography(term: Term): Story {
  const course = await addCourse(term, {
    ...{ code: "GEO", title: "Geography", timeZone: "America/Los_Angeles" },
    teams: [["ada"], ["ben", "eli"]],
  });
  const [add, work] = [adding(course), doing(course)];
  await addEveryKind(course, 1, firstUnit);

  yield 3;
  await doEveryKind(course, 1, "ada", 100);
  await work.submit("ben", "Essay 1");
  await add.assignment("Marked blind", { dueAt: day(7), isAnonymous: true });
  for (const who of ["ada", "ben"] as const) await work.submit(who, "Marked blind");

  yield 9;
  await work.grade("Marked blind", { ada: 70, ben: 65 });
  await work.release("Marked blind");
  await work.grade("Essay 1", { ada: 85 });
  await work.release("Essay 1");

  yield lastDay;
  await addEveryKind(course, 2, secondUnit);
  // It is still Sunday there, and Monday in the school.
  await add.assignment("Before midnight", { dueAt: day(lastDay, 7) - 60_000 });
  await add.assignment("Tonight", { dueAt: day(lastDay + 1, 7) - 60_000 });
  await doEveryKind(course, 2, "ben", 80);
  return course;
}
