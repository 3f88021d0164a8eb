/** The work of the largest course, beyond one of every kind. */
import type { JsonObject } from "#base/json.ts";
import { adding } from "./add-work.ts";
import type { Course } from "./course.ts";
import { lastDay } from "./stories.ts";
import { day, type Student } from "./term.ts";

interface Sections {
  readonly morning: string;
  readonly evening: string;
}

export async function addPastWork(course: Course, { morning, evening }: Sections): Promise<void> {
  const { term, courseId, itemId } = course;
  const add = adding(course);
  const dueAt = day(7);
  const section = (id: string, dates: JsonObject = {}) => ({ kind: "section", id, ...dates });
  const onlyMorning = { everyoneElse: false, assignees: [section(morning, { dueAt })] };
  await add.assignment("Report", {
    ...{ dueAt, untilAt: day(11), attemptsMax: 1, latePolicy: "fixed", latePercent: 25 },
    assignTo: { everyoneElse: true, assignees: [section(evening, { dueAt: day(14), closesAt: day(16) })] },
  });
  await add.assignment("Morning only", { pointsMax: 20, assignTo: onlyMorning });
  await add.assignment("Evening only", {
    pointsMax: 20,
    assignTo: { everyoneElse: false, assignees: [section(evening, { dueAt: day(14) })] },
  });
  await add.assignment("Anonymous", { dueAt, isAnonymous: true });
  await add.assignment("Unreleased", { dueAt, pointsMax: 12.5 });
  await add.assignment("Put away", { dueAt });
  await add.assignment("Draft", { dueAt, published: false });
  await add.assignment("Undated", { pointsMax: 0 });
  const slots = [{ itemId: await course.addQuestion("How many colors has a rainbow?") }];
  await add.quiz("Practice", { isGraded: false, parts: [{ slots }] });
  await add.quiz("Midterm", { opensAt: day(3, 7), closesAt: day(3), timeLimitMinutes: 40, attemptsMax: 1 });
  const sealed = { reviewGrade: "on_release", reviewAnswers: "on_release", reviewSolutions: "on_release" };
  await add.quiz("Sealed quiz", { closesAt: dueAt, ...sealed });
  const content = { type: "essay", text: "How do cells grow?" };
  const essay = await term.create("Growth", "itemId", "question-bank.createItem", { courseId, content });
  await add.quiz("Written quiz", {
    ...{ closesAt: dueAt, ...sealed },
    parts: [
      {
        slots: [
          { itemId, points: 5 },
          { itemId: essay, points: 10 },
        ],
      },
    ],
    assignTo: { everyoneElse: true, assignees: [section(evening, { closesAt: day(14) })] },
  });
  await add.quiz("Draft quiz", { closesAt: dueAt, published: false });
  await add.survey("Feedback", { isAnonymous: true, points: 3, closesAt: dueAt });
  await add.survey("Draft survey", { points: 1, published: false });
  await add.game("Just for fun", { isGraded: false });
  await add.game("Live game", { settings: { pace: "host" } });
  await add.class("Morning class", day(9, 7), {
    assignTo: { everyoneElse: false, assignees: [section(morning)] },
  });
  await add.scorm("Ungraded lesson", { isGraded: false });
  await add.scorm("Draft lesson", { published: false, pointsMax: 15 });
  await add.link("Reading tool");
  await add.link("Closed lab");
  await add.lineItem("Closed lab score", { link: "Closed lab" });
  await add.lineItem("Lab bonus", { link: "Lab 1" });
  await add.lineItem("Tool total", {});
  await add.column("Private notes", { posted: false });
  await add.column("Not counted");
  await add.column("No category");
  const moduleId = await course.addModule("More to do");
  await course.place(moduleId, "Report", "Draft", "Practice", "Anonymous");
  for (const title of ["Quiz 1", "Lesson 1", "Lab 1", "Project 1", "Anonymous"])
    await course.addPageAfter(title, moduleId);
}

export async function addComingWork(course: Course, { morning, evening }: Sections): Promise<void> {
  const add = adding(course);
  const [opensAt, dueAt] = [day(lastDay + 10, 7), day(lastDay + 14)];
  const student = (who: Student, dates: JsonObject) => ({
    ...{ kind: "student", id: course.term.person(who).id },
    ...dates,
  });
  await add.assignment("Field notes", {
    dueAt: day(lastDay),
    assignTo: {
      everyoneElse: true,
      assignees: [
        { kind: "section", id: morning, dueAt: day(lastDay - 1) },
        { kind: "section", id: evening, opensAt: day(lastDay + 1), dueAt: day(lastDay + 9) },
      ],
    },
  });
  await add.assignment("Only for Fay", {
    assignTo: { everyoneElse: false, assignees: [student("fay", { dueAt: day(lastDay + 2) })] },
  });
  await add.assignment("Thesis", { availableFrom: opensAt, dueAt, untilAt: day(lastDay + 16) });
  await add.quiz("Exam today", {
    opensAt: day(lastDay, 7),
    closesAt: day(lastDay, 15),
    timeLimitMinutes: 120,
  });
  await add.quiz("Final", {
    ...{ opensAt, closesAt: day(lastDay + 10, 11), timeLimitMinutes: 90, attemptsMax: 1, password: "otter" },
    assignTo: {
      everyoneElse: true,
      assignees: [
        { kind: "section", id: evening, opensAt: day(lastDay + 10, 16), closesAt: day(lastDay + 10, 20) },
      ],
    },
  });
  await add.survey("Evaluation", {
    ...{ isAnonymous: true, opensAt, closesAt: dueAt },
    assignTo: {
      everyoneElse: false,
      assignees: [{ kind: "section", id: evening, closesAt: day(lastDay + 15) }],
    },
  });
  await add.assignment("Hidden essay", { dueAt: day(lastDay - 1) });
  await add.quiz("Hidden quiz", { closesAt: day(lastDay + 2) });
  await add.scorm("Hidden lesson");
  await course.place(
    await course.addModule("Next unit", false),
    "Hidden essay",
    "Hidden quiz",
    "Hidden lesson",
  );
}
