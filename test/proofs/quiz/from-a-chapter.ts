/** From a chapter to the statistics, with a student who loses the connection, the node and then changes devices. */

import { present } from "#base/assert.ts";
import { seededRandom } from "#base/random.ts";
import { say } from "../../../web/test/app-text.ts";
import { publish } from "../../../web/test/navigation/work-menus.ts";
import { button, cardAt, confirm, enter, idInAddress, type Stage, shows } from "./stage.ts";

const password = "north star";

export async function fromAChapter(stage: Stage): Promise<void> {
  const { school, teach, signIn, shoot, keyOf } = stage;
  const { courseId } = school;
  const student = present(school.students[0], "a student");
  const leader = await school.leader();
  const survivor = school.urls.find((url) => url !== leader.url);

  const title = "Words we use";
  await teach("materials.courseMaterialUpload", {
    courseId,
    title,
    published: true,
    uploadId: await school.upload("data/03-words-we-use.md"),
  });
  const instructor = await signIn(school.instructor, "laptop", survivor);
  await instructor.goto(`/courses/${courseId}/question-bank/generate`);
  await instructor.getByText(title, { exact: true }).click();
  await button(instructor, "generation.title").click();
  for (let number = 1; number <= 10; number++) {
    await shows(instructor, "generation.position", { number, total: 10 });
    if (number === 3) await shoot(instructor, "reviewing");
    await instructor.getByRole("button", { name: new RegExp(`^${say("generation.accept")}`) }).click();
  }
  await button(instructor, "generation.createQuiz", { count: 10 }).click();
  await instructor
    .getByRole("dialog")
    .getByRole("button", { name: say("newWork.create") })
    .click();
  await publish(instructor);
  const quizId = instructor.url().split("/").at(-2) ?? "";
  await teach("quizzes.updateQuiz", {
    quizId,
    version: 2,
    timeLimitMinutes: 30,
    password,
    reviewSolutions: "after_submit",
  });
  await teach("activities.setExtension", { courseId, studentId: student.id, timeFactor: 2 });
  await shoot(instructor, "published");

  const path = `/courses/${courseId}/quizzes/${quizId}`;
  const laptop = await signIn(student, "laptop", leader.url);
  await laptop.goto(path);
  await button(laptop, "take.start").click();
  await laptop.getByLabel(say("take.password")).fill(password);
  await shoot(laptop, "starting");
  await laptop.keyboard.press("Enter");
  await laptop.getByRole("timer").waitFor();
  const key = await keyOf(quizId, idInAddress(laptop));
  for (const question of key.slice(0, 2)) await enter(laptop, question);
  for (const position of [0, 1]) await shows(cardAt(laptop, position), "take.state.saved");
  await shoot(laptop, "saved");

  await laptop.context().setOffline(true);
  for (const question of key.slice(2, 4)) await enter(laptop, question);
  await shows(laptop, "take.waiting", { count: 2 });
  await shoot(laptop, "offline");
  await school.kill(leader);
  await laptop.context().setOffline(false);
  for (const position of [2, 3]) await shows(cardAt(laptop, position), "take.state.saved");
  await shoot(laptop, "saved-by-another-node");

  const phone = await signIn(student, "phone", survivor);
  await phone.goto(path);
  await phone.getByRole("link", { name: say("take.continue") }).click();
  await phone.getByLabel(say("take.password")).fill(password);
  await button(phone, "take.moveHere").click();
  await shows(phone, "take.progress", { answered: 4, total: 10 });
  await shoot(phone, "on-the-phone");
  await shows(laptop, "take.elsewhere");
  await shoot(laptop, "the-laptop-is-told");
  await laptop.context().close();
  for (const question of key.slice(4, 9)) await enter(phone, question);
  await confirm(phone, "take.submit");
  await shows(phone, "take.pointsOf", { points: 9, count: 10 });
  await shoot(phone, "the-grade");

  await classmatesTake(stage, quizId, key);
  await instructor.getByRole("link", { name: say("work.tab.statistics") }).click();
  await instructor.getByText(say("statistics.basis", { count: school.students.length })).waitFor();
  await shoot(instructor, "statistics", { fullPage: true });
}

/** Each knows a little more than the one before, and guesses the rest. */
async function classmatesTake(
  { school }: Stage,
  quizId: string,
  key: Awaited<ReturnType<Stage["keyOf"]>>,
): Promise<void> {
  const random = seededRandom(1);
  const chance = () => (random.bytes(1)[0] ?? 0) / 256;
  const anyOf = (options: readonly { id: string }[]) =>
    options[Math.floor(chance() * options.length)]?.id ?? "star";
  for (const [rank, classmate] of school.students.slice(1).entries()) {
    const ask = school.as(classmate);
    const { attemptId } = await ask("quizzes.startAttempt", { quizId, password });
    await Promise.all(
      key.map(({ position, item, response }) => {
        const guess = {
          optionIds: response.optionIds.map(() => anyOf(item.options)),
          parts: item.gaps.map(({ id, options }) => ({ id, value: anyOf(options) })),
        };
        const knows = chance() < 0.2 + rank / school.students.length;
        return ask("quizzes.saveAnswer", {
          attemptId,
          position,
          sequence: 1,
          response: knows ? response : guess,
        });
      }),
    );
    await ask("quizzes.submitAttempt", { attemptId });
  }
}
