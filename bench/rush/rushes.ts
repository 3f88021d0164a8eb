/** The three rushes, as the requests that students' pages send. They run in this order, because the last grades the first one's work. */
import { setTimeout as sleep } from "node:timers/promises";
import { markNotificationsRead, questionCount, submitText, tabId } from "../crowd/actions.ts";
import { allItems, type Caller, inTurn } from "../crowd/lists.ts";
import { pages } from "../crowd/pages.ts";
import { addWork } from "../crowd/school.ts";
import type { ClassUnderTest } from "./class.ts";

/** Asks the school afterwards how many students each fault has hit. */
type Faults = () => Promise<Readonly<Record<string, number>>>;

export interface Rush {
  readonly title: string;
  readonly durationMs: number;
  /** Does what comes before the rush, and returns the rush itself. */
  prepare(group: ClassUnderTest, durationMs: number): Promise<() => Promise<Faults>>;
}

type Work = Awaited<ReturnType<typeof addWork>>;
type WorkOf = (student: { readonly courseId: string }) => Work;
const works = new WeakMap<ClassUnderTest, Promise<WorkOf>>();

/** Each round has a new assignment and a new quiz. */
function workFor(group: ClassUnderTest): Promise<WorkOf> {
  const work = works.get(group) ?? group.inEachCourse((call, courseId) => addWork(call, courseId, 1));
  works.set(group, work);
  return work;
}

/** The rows of a list from all courses. */
async function listed<Row>(
  group: ClassUnderTest,
  list: (call: Caller, work: Work) => Promise<Row[]>,
): Promise<Row[]> {
  const workOf = await workFor(group);
  const lists = [...group.instructors].map(([courseId, call]) => list(call, workOf({ courseId })));
  return (await Promise.all(lists)).flat();
}

type Submitted = { readonly submissionId: string; readonly isLate: boolean };
const submissionsOf = (call: Caller, { assignmentId }: Work) =>
  allItems<Submitted>(call, "assignments.listSubmissions", { assignmentId, filter: "work" });

/** The last student presses Submit this long before the deadline. */
const lastPressMs = 250;

const settlingMs = { all: 3_000, each: 15 };

const deadline: Rush = {
  title: "submitting",
  durationMs: 120_000,
  async prepare(group, durationMs) {
    const workOf = await workFor(group);
    // The students know the new assignment's address without having been told, so their node may not have it yet.
    await group.untilIdle();
    await inTurn(group.students, async (student) => {
      const { assignmentId } = workOf(student);
      // The first time, that costs a request which no page makes.
      await student.tab.submitsText();
      await student.tab.open(pages.assignment(student.courseId, assignmentId));
      await markNotificationsRead(student.tab, [student.courseId, assignmentId]);
    });
    await group.untilIdle();
    // A new deadline makes each open page load again, and that must be over before the rush.
    const dueAt = Date.now() + settlingMs.all + settlingMs.each * group.students.length + durationMs;
    await group.inEachCourse((call, courseId) =>
      call("assignments.updateAssignment", {
        assignmentId: workOf({ courseId }).assignmentId,
        version: 1,
        dueAt,
      }),
    );
    await sleep(dueAt - durationMs - Date.now());
    return async () => {
      await group.within(dueAt - lastPressMs - Date.now(), async (student) => {
        const { tab } = student;
        const { assignmentId } = workOf(student);
        await group.timed(() => submitText(tab, { assignmentId }));
        await tab.refresh();
        if (await tab.submitsText()) return;
        // The receipt's notification follows the submission.
        await sleep(1_000);
        await markNotificationsRead(tab, [assignmentId]);
      });
      return async () => {
        const rows = await listed(group, submissionsOf);
        return {
          "have no submission": group.students.length - rows.length,
          "are late": rows.filter(({ isLate }) => isLate).length,
        };
      };
    };
  },
};

type Paper = {
  readonly questions: readonly {
    readonly item: { readonly options: readonly Record<"id" | "text", string>[] };
  }[];
};

const exam: Rush = {
  title: "an exam",
  durationMs: 60_000,
  async prepare(group, durationMs) {
    const workOf = await workFor(group);
    await inTurn(group.students, (student) =>
      student.tab.open(pages.quiz(student.courseId, workOf(student).quizId)),
    );
    await group.untilIdle();
    return async () => {
      await group.within(durationMs, async (student) => {
        const { tab, courseId } = student;
        const { held, questions } = await group.timed(async () => {
          const input = { quizId: workOf(student).quizId, tab: tabId };
          const { attemptId } = await tab.command<{ attemptId: string }>("quizzes.startAttempt", input);
          const held = { attemptId, tab: tabId };
          const paper = tab.read<Paper>({ read: "quizzes.getAttempt", input: held });
          const [{ questions }] = await Promise.all([paper, tab.follow(pages.attempt(courseId, held))]);
          return { held, questions };
        });
        for (const [position, { item }] of questions.entries()) {
          await sleep((2 * Math.random() * durationMs) / questionCount);
          const optionIds = item.options.flatMap(({ id, text }) => (text === "Mercury" ? id : []));
          const answer = { ...held, position, sequence: Date.now(), response: { optionIds } };
          await group.timed(() => tab.command("quizzes.saveAnswer", answer));
        }
        await group.timed(() => tab.command("quizzes.submitAttempt", held));
        await tab.refresh();
      });
      return async () => {
        const rows = await listed(group, (call, { quizId }) =>
          allItems<{ points: number | null }>(call, "quizzes.listResults", { quizId, filter: "submitted" }),
        );
        const complete = rows.filter(({ points }) => points === questionCount).length;
        return { "lack an answer": group.students.length - complete };
      };
    };
  },
};

const points = 17;
/** A release is a job, so a student who looks early waits for their page to change. The job of a killed node rests for half a minute. */
const gradeWaitMsMax = 180_000;

const release: Rush = {
  title: "released grades",
  durationMs: 60_000,
  async prepare(group, durationMs) {
    const workOf = await workFor(group);
    for (const { tab } of group.students) tab.close();
    await group.inEachCourse(async (call, courseId) =>
      inTurn(await submissionsOf(call, workOf({ courseId })), ({ submissionId }) =>
        call("assignments.gradeSubmission", { submissionId, version: 1, points }),
      ),
    );
    await group.untilIdle();
    return async () => {
      await group.inEachCourse((call, courseId) =>
        call("assignments.releaseGrades", { assignmentId: workOf({ courseId }).assignmentId }),
      );
      const waitsMs: number[] = [];
      await group.within(durationMs, async (student) => {
        const { tab, courseId } = student;
        const { assignmentId } = workOf(student);
        await group.timed(() => tab.open(pages.assignment(courseId, assignmentId)));
        const hasGrade = () =>
          tab.shows<{ submission?: { grade?: { points: number } } }>("assignments.getMySubmission")
            ?.submission?.grade?.points === points;
        const openedAt = Date.now();
        while (!hasGrade() && Date.now() < openedAt + gradeWaitMsMax) await sleep(200);
        if (hasGrade()) waitsMs.push(Date.now() - openedAt);
        await markNotificationsRead(tab, [courseId, assignmentId]);
      });
      return async () => ({
        "never saw their grade": group.students.length - waitsMs.length,
        [`opened their page before their grade was released, and waited up to ${Math.ceil(Math.max(...waitsMs) / 1_000)} s`]:
          waitsMs.filter((ms) => ms >= 200).length,
      });
    };
  },
};

export const rushes = [deadline, exam, release];
