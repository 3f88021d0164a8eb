/** Work that no one grades: surveys, games, SCORM lessons and external tools. */
import { rounded } from "../calculation/points.ts";
import { changePolicy, dateActions } from "../dates.ts";
import { recordMaximum } from "../gradebook.ts";
import type { Piece, Play } from "../play.ts";
import { attemptsBy, recordAttempt, recordWork } from "../recording.ts";

export async function addSurvey(play: Play, title: string): Promise<Piece> {
  const dueAt = play.someDueDate();
  await play.add.survey(title, { closesAt: dueAt, points: 4 });
  const work = recordWork(play, { title, maximum: 4, dueAt });
  return {
    work,
    closesWhenDue: true,
    actions: dateActions(play, work, "closesAt"),
    async submit(student) {
      play.tell(`${title}: ${student.name} answers`);
      await play.students.answer(student.name, title);
      recordAttempt(play, work, student, { score: work.maximum });
    },
  };
}

/** Homework with one question. */
export async function addGame(play: Play, title: string): Promise<Piece> {
  const dueAt = play.someDueDate();
  await play.add.game(title, { closesAt: dueAt });
  const work = recordWork(play, { title, maximum: 1, dueAt });
  return {
    work,
    closesWhenDue: true,
    actions: dateActions(play, work, "closesAt"),
    async submit(student) {
      const isRight = !play.chance.oneIn(3);
      play.tell(`${title}: ${student.name} answers ${isRight ? "right" : "wrong"}`);
      await play.students.play(student.name, title, isRight ? "7" : "6");
      recordAttempt(play, work, student, { score: isRight ? 1 : 0 });
    },
  };
}

export async function addLesson(play: Play, title: string): Promise<Piece> {
  const dueAt = play.someDueDate();
  await play.add.scorm(title, { pointsMax: 10 }, play.now() + 1);
  const packageId = play.course.idOf(title);
  await play.teach("activities.updateActivity", { activityId: packageId, dueAt });
  const work = recordWork(play, { title, maximum: 10, dueAt });
  await changePolicy(play, work);

  async function changeMaximum() {
    const pointsMax = work.maximum === 10 ? 30 : 10;
    play.tell(`${title}: now has ${pointsMax} points`);
    const { version } = await play.read("grace", "activities.getActivity", { activityId: packageId });
    await play.teach("scorm.updateScormPackage", { packageId, version, pointsMax, isGraded: work.isCounted });
    for (const attempt of work.submissions.flatMap(({ attempts }) => attempts))
      attempt.score = rounded(((attempt.score ?? 0) * pointsMax) / work.maximum);
    recordMaximum(work, pointsMax, true);
  }

  return {
    work,
    attemptsMax: 2,
    actions: [changeMaximum, ...dateActions(play, work, "dueAt")],
    async submit(student) {
      const percent = play.chance.between(0, 100);
      play.tell(`${title}: ${student.name} finishes with ${percent}%`);
      await play.students.study(student.name, title, percent);
      // "Each improvement of the score is an attempt."
      const score = rounded((percent * work.maximum) / 100);
      if (attemptsBy(work, student).every((attempt) => score > (attempt.score ?? 0)))
        recordAttempt(play, work, student, { score });
    },
  };
}

/** A column that an LTI tool adds, and sends scores to. */
export async function addToolGrade(play: Play, title: string): Promise<Piece> {
  const dueAt = play.someDueDate();
  await play.add.link(`${title} link`);
  await play.add.lineItem(title, { link: `${title} link`, dueAt });
  const work = recordWork(play, { title, maximum: 25, dueAt, canBeMissing: false });
  await changePolicy(play, work);
  return {
    work,
    attemptsMax: 2,
    actions: dateActions(play, work, "dueAt"),
    async submit(student) {
      const score = play.somePoints(work.maximum);
      play.tell(`${title}: the tool sends ${score} for ${student.name}`);
      await play.students.score(student.name, title, score);
      // A later score is a regrade, because this tool doesn't say when the work was submitted.
      (attemptsBy(work, student)[0] ?? recordAttempt(play, work, student)).score = score;
    },
  };
}
