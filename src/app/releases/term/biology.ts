/** The largest course of the term: weighted, with sections, extensions, and work in every state. */
import type { JsonObject } from "#base/json.ts";
import { addEveryKind } from "./add-work.ts";
import { addComingWork, addPastWork } from "./biology-work.ts";
import { addCourse, type Course } from "./course.ts";
import { doEveryKind, doing } from "./do-work.ts";
import { changeTeamsBeforeGrading, firstUnit, lastDay, type Story, secondUnit } from "./stories.ts";
import { day, type Student, type Term } from "./term.ts";

export async function* biology(term: Term): Story {
  const { teach, person } = term;
  const teams = [
    ["ada", "cleo"],
    ["dev", "eli"],
    ["ben", "jo"],
    ["gus", "hana"],
  ] as const;
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams });
  const { courseId, idOf } = course;
  const work = doing(course);
  const addSection = (name: string) =>
    term.create(name, "sectionId", "courses.createSection", { courseId, name });
  const sections = { morning: await addSection("Morning"), evening: await addSection("Evening") };
  const putIn = (sectionIds: string[], ...students: Student[]) =>
    teach("courses.setSectionsOfPeople", {
      courseId,
      people: students.map((who) => ({ personId: person(who).id, sectionIds })),
    });
  const extend = (title: string, to: JsonObject) =>
    teach("assignments.grantExtension", { assignmentId: idOf(title), ...to });
  const accommodate = (who: Student, how: JsonObject) =>
    teach("quizzes.setAccommodation", { courseId, studentId: person(who).id, ...how });
  // Hana is in no section, and Jo is in both.
  await putIn([sections.morning], "ada", "ben", "eli", "gus");
  await putIn([sections.evening], "cleo", "dev");
  await putIn([sections.morning, sections.evening], "jo");
  await addEveryKind(course, 1, firstUnit);
  await addPastWork(course, sections);
  await weigh(course);
  await extend("Essay 1", { studentId: person("jo").id, dueAt: day(lastDay + 5), reason: "In hospital" });
  await extend("Report", { studentId: person("ben").id, dueAt: day(10), untilAt: day(12), extraAttempts: 1 });
  await extend("Project 1", { groupId: course.teamId(2), dueAt: day(10) });
  await accommodate("jo", { timeFactor: 1.5 });
  await accommodate("ben", {
    quizId: idOf("Midterm"),
    opensAt: day(2, 7),
    closesAt: day(9),
    extraMinutes: 10,
  });
  await accommodate("jo", { quizId: idOf("Quiz 1"), closesAt: day(lastDay + 5), extraAttempts: 1 });

  yield 3;
  await doEveryKind(course, 1, "ada", 90);
  await doEveryKind(course, 1, "dev", 40);
  await doEveryKind(course, 1, "gus", 70);
  await changeTeamsBeforeGrading(course, "Project 1");
  await work.take("dev", "Quiz 1", "7");
  await work.submit("cleo", "Essay 1");
  await work.draft("eli", "Essay 1");
  await work.submit("hana", "Essay 1");
  await term.act("hana", "assignments.withdrawSubmission", { assignmentId: idOf("Essay 1"), attempt: 1 });
  for (const who of ["ada", "dev", "eli"] as const) {
    for (const title of ["Report", "Anonymous", "Unreleased", "Put away"]) await work.submit(who, title);
    for (const title of ["Practice", "Midterm", "Sealed quiz"])
      await work.take(who, title, who === "dev" ? "6" : "7");
    await work.take(who, "Written quiz", "7", "Cells divide.");
    await work.answer(who, "Feedback");
  }
  for (const who of ["ada", "eli"] as const) await work.submit(who, "Morning only");
  await work.start("jo", "Midterm", "7");
  await work.play("ada", "Just for fun", "7");
  await work.study("ben", "Lesson 1", null);
  await work.study("ada", "Ungraded lesson", 100);
  await work.score("ben", "Lab score 1", null);
  await work.score("ada", "Lab bonus", 5);
  await work.score("ada", "Closed lab score", 20);
  await work.mark("Class 1", "late", "ben");
  await work.mark("Class 1", "absent", "cleo", "hana");
  await work.mark("Class 1", "excused", "jo");

  yield 9;
  for (const title of ["Essay 1", "Report", "Project 1"]) await work.submit("ben", title);
  await work.submit("hana", "Report");
  await work.take("ben", "Midterm", "7");
  await work.review("ada", "Review 1");
  await work.review("dev", "Review 1", { isSubmitted: false });
  await work.mark("Morning class", "present", "ben", "eli");
  await work.mark("Morning class", "absent", "ada");
  await gradePastWork(course);

  yield 20;
  await putIn([sections.evening], "eli");
  await course.enroll("fay");
  await putIn([sections.evening], "fay");
  for (const who of ["gus", "hana"] as const) await course.remove(who);

  yield 28;
  await course.enroll("hana");

  yield lastDay;
  await addEveryKind(course, 2, secondUnit);
  await addComingWork(course, sections);
  await course.categorize("Homework", "Essay 2", "Field notes");
  await course.categorize("Exams", "Final", "Exam today");
  await extend("Project 2", { groupId: course.teamId(2), dueAt: day(lastDay + 8) });
  await extend("Field notes", { studentId: person("dev").id, dueAt: day(lastDay + 12) });
  await doEveryKind(course, 2, "ada", 80);
  await work.draft("ben", "Essay 2");
  await course.enroll("kim");
  await accommodate("kim", { timeFactor: 2 });
  await work.take("jo", "Exam today", "7");
  await work.start("kim", "Exam today");
  await teach("quizzes.addTime", { quizId: idOf("Exam today"), minutes: 5 });
  await teach("quizzes.addStudentTime", {
    quizId: idOf("Exam today"),
    studentId: person("kim").id,
    minutes: 15,
  });
  return course;
}

/** Some graded work gets no category, such as Debate 1, Game 1 and Lesson 1. So 0.3 leaves it out of the total. */
async function weigh(course: Course): Promise<void> {
  const categories = [
    { title: "Ungraded", weight: 0 },
    { title: "Homework", weight: 40, dropLowest: 1 },
    { title: "Exams", weight: 45 },
    { title: "Taking part", weight: 15 },
  ];
  await course.setScheme({ method: "weighted", missing: "zero", categories });
  await course.categorize("Ungraded", "Tool total");
  await course.categorize("Homework", "Essay 1", "Project 1", "Report", "Morning only", "Evening only");
  await course.categorize(
    "Homework",
    "Anonymous",
    "Unreleased",
    "Put away",
    "Lab score 1",
    "Closed lab score",
  );
  await course.categorize(
    "Exams",
    "Quiz 1",
    "Midterm",
    "Sealed quiz",
    "Written quiz",
    "Oral 1",
    "Not counted",
  );
  await course.categorize("Taking part", "Attendance", "Review 1", "Survey 1", "Feedback", "Private notes");
  await course.updateColumn("Not counted", { counts: false });
}

async function gradePastWork(course: Course): Promise<void> {
  const { term, idOf } = course;
  const { teach } = term;
  const work = doing(course);
  await work.grade("Essay 1", { ada: 95, ben: 80, dev: 45, gus: 70 });
  await work.grade(
    "Project 1",
    { ben: 80 },
    { adjustments: [{ studentId: term.person("jo").id, points: 50 }] },
  );
  await work.grade("Report", { ada: 88, ben: 77, dev: 30, eli: 66, hana: 80 });
  await work.grade("Debate 1", { ada: 0, dev: 10 });
  await work.grade("Morning only", { ada: 18, eli: 15 });
  await work.grade("Put away", { ada: 100, dev: 20 });
  for (const title of ["Essay 1", "Project 1", "Report", "Debate 1", "Morning only", "Put away"])
    await work.release(title);
  await work.grade("Anonymous", { ada: 91, dev: 52 });
  await work.grade("Unreleased", { ada: 11.25, eli: 6 });

  const quizId = idOf("Written quiz");
  const asked = await teach<{ items: { itemId: string; toGrade: number }[] }>("quizzes.listAskedItems", {
    quizId,
  });
  // One of the three answers keeps waiting.
  for (const { itemId } of asked.items.filter(({ toGrade }) => toGrade > 0))
    for (const points of [9, 4]) {
      const { answerId } = await teach<{ answerId: string }>("quizzes.getAnswerToGrade", { quizId, itemId });
      await teach("quizzes.gradeAnswer", { answerId, version: 0, points });
    }
  await teach("quizzes.releaseResults", { quizId });

  await course.enter("Report", { dev: 55, jo: 88, cleo: "excused" });
  await course.enter("Midterm", { cleo: 17, hana: "excused" });
  await course.enter("Oral 1", { ben: "excused", hana: 45 });
  await course.enter("Game 1", { jo: 1 });
  await course.enter("Attendance", { cleo: 5 });
  await course.enter("Survey 1", { eli: "excused" });
  await course.enter("Private notes", { ada: 10, ben: 50 });
  await course.enter("Not counted", { ada: 5 });
  await course.enter("No category", { ada: 0, ben: 50 });
  // Jo's grade is in a hidden column, so nothing may give it away.
  await course.enter("Unreleased", { jo: 9 });
  await course.updateColumn("Unreleased", { posted: false });
  await course.updateColumn("Lab score 1", { posted: false });
  await teach("lti.updateToolLink", { linkId: idOf("Closed lab"), isPublished: false });
  await course.place(await course.addModule("Last year", false), "Put away");
}
