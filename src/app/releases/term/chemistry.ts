/** The course of the school of 0.5: every kind of work, late days, groups and sections that change, and a merged account. */
import { grading } from "../graded-term/grading.ts";
import { applyScores, program } from "../graded-term/programming.ts";
import { addEveryKind, adding } from "./add-work.ts";
import { addCourse } from "./course.ts";
import { doEveryKind, doing } from "./do-work.ts";
import type { Story } from "./keeping.ts";
import { day, type Student, type Term } from "./term.ts";

/** Jo's account is merged into Ivo's. */
export const merged = ["jo"] as const;

export async function* chemistry(term: Term): Story {
  yield 125;
  const course = await addCourse(term, {
    ...{ code: "CHE", title: "Chemistry", timeZone: "Europe/Berlin" },
    teams: [
      ["ada", "ben", "ivo"],
      ["cleo", "dev", "jo"],
      ["eli", "fay"],
    ],
  });
  const { courseId, groupSetId, idOf } = course;
  const { teach, person } = term;
  const [add, work, staff] = [adding(course), doing(course), grading(course)];
  await course.setScheme({
    ...{ method: "weighted", missing: "zero", lateDays: 2 },
    categories: [
      { title: "Labs", weight: 55, dropLowest: 1 },
      { title: "Tests", weight: 45 },
    ],
  });
  const evening = await term.create("Evening", "sectionId", "courses.createSection", {
    courseId,
    name: "Evening",
  });
  const putInEvening = (who: Student) =>
    teach("courses.setSectionsOfPeople", {
      courseId,
      people: [{ personId: person(who).id, sectionIds: [evening] }],
    });
  await putInEvening("cleo");
  await addEveryKind(course, 1, { classAt: day(128, 7), dueAt: day(132) });
  const late = { dueAt: day(132), latePolicy: "per_day", latePercent: 10 };
  const assignTo = { everyoneElse: true, assignees: [{ kind: "section", id: evening, dueAt: day(136) }] };
  await add.assignment("Titration", { ...late, resubmission: "after_release", assignTo });
  await add.assignment("Poster", { ...late, groupSetId, assignTo });
  await add.assignment("Synthesis", { dueAt: day(145), groupSetId });
  await add.assignment("Molar mass", { ...late, pointsMax: 10 });
  await teach("autograders.setTests", {
    assignmentId: idOf("Molar mass"),
    version: 0,
    program: program("2"),
  });
  await staff.addPaperExam("Written test");
  await course.categorize("Tests", "Written test", "Quiz 1");

  yield 128;
  await doEveryKind(course, 1, "ada", 90);
  await doEveryKind(course, 1, "ivo", 50);
  await doEveryKind(course, 1, "jo", 80);
  for (const title of ["Project 1", "Poster", "Titration"]) await work.submit("ada", title);
  await work.submit("jo", "Titration");
  await staff.submitProgram("ben", "Molar mass", "INPUT");
  await staff.submitProgram("jo", "Molar mass", "1");
  // Ben takes part in the posters of two teams.
  await course.putInTeam("ben", 1);
  await staff.extend("Titration", "eli", day(134));

  yield 135;
  await work.review("ada", "Review 1");
  for (const who of ["ada", "ben", "cleo", "eli"] as const) await work.submit(who, "Titration");
  await work.submit("ben", "Poster");
  await work.submit("ben", "Essay 1");
  await staff.submitProgram("fay", "Molar mass", "INPUT");
  // Eli and Fay have missed their team's deadlines. One joins a team that has submitted, and the other has none.
  await course.putInTeam("eli", 0);
  await teach("courses.setGroupOfPerson", { groupSetId, personId: person("fay").id, groupId: null });
  await putInEvening("dev");
  await staff.extend("Titration", "eli", day(135));
  for (const who of ["ada", "ben", "jo"] as const) await staff.writePaper(who, "Written test");

  yield 140;
  await applyScores(course, "Molar mass");
  for (const [title, students] of Object.entries({
    "Essay 1": ["ada", "ben", "ivo", "jo"],
    "Project 1": ["ada"],
    Titration: ["ada", "ben", "cleo", "eli", "jo"],
    Poster: ["ada", "cleo"],
  } as const))
    for (const [at, who] of students.entries()) await staff.grade(title, who, { points: 95 - 7.5 * at });
  // The posters' grades stay unreleased.
  for (const title of ["Essay 1", "Project 1", "Titration", "Molar mass"]) await work.release(title);
  for (const [at, who] of (["ada", "ben", "jo"] as const).entries())
    await staff.gradePaper("Written test", who, { points: 9 - at });
  await teach("paper-exams.returnPapers", { examId: idOf("Written test") });
  await staff.enter("Titration", "cleo", 77);
  await course.enter("Quiz 1", { dev: "excused" });
  await course.enroll("kim");
  await course.putInTeam("kim", 2);
  const accounts = { fromId: person("jo").id, intoId: person("ivo").id };
  await term.act("noor", "identity.mergePeople", { ...accounts, confirmName: "Jo" });
  await term.school().finishWork();
  await work.draft("kim", "Synthesis");
  return course;
}
