/** Paper exams and handwritten homework. Their pages come from a fixture, because reading scans takes seconds. */
import { present } from "#base/assert.ts";
import { buildPaper } from "#slices/paper-exams/fixtures.ts";
import { sum } from "../calculation/points.ts";
import type { Question, Submission } from "../calculation/record.ts";
import { changePolicy, dateActions } from "../dates.ts";
import { deductionsOf } from "../deductions.ts";
import { recordMaximum, watchEntered } from "../gradebook.ts";
import type { Piece, Play, Player, Shown } from "../play.ts";
import { handGrade, recordAttempt, recordWork } from "../recording.ts";

export async function addPaper(play: Play, title: string, isHomework: boolean): Promise<Piece> {
  const { chance, course } = play;
  const partId = await play.staff.addPaperExam(title, { isHomework });
  const examId = course.idOf(title);
  const dueAt = isHomework ? play.someDueDate() : null;
  if (isHomework) await play.teach("activities.updateActivity", { activityId: examId, dueAt });
  const first: Question = { points: 10, key: null, rule: "key" };
  const questions = isHomework ? [first] : [first, { ...first, points: 7 }];

  async function saveQuestions(points: readonly number[]) {
    const layout = await play.teach<{ version: number; questions: [{ questionId: string }] }>(
      "paper-exams.getPaperExamLayout",
      { examId },
    );
    const { questionId: _, ...region } = layout.questions[0];
    const saved = points.map((each, at) => ({
      ...(layout.questions[at] ?? { ...region, label: `${at + 1}` }),
      points: each,
    }));
    await play.teach("paper-exams.savePaperQuestions", { examId, version: layout.version, questions: saved });
  }
  const pointsEach = () => questions.map(({ points }) => points);
  if (!isHomework) await saveQuestions(pointsEach());
  const work = recordWork(play, {
    title,
    maximum: sum(pointsEach()),
    dueAt,
    questions,
    showsGrades: "on_release",
  });
  if (isHomework) await changePolicy(play, work);
  const deductions = deductionsOf(play, work, { partId });
  const paperIds = new Map<Submission["owner"], string>();
  const answersOf = ({ attempts }: Submission) => attempts.flatMap(({ answers }) => answers);

  async function submit(student: Player) {
    play.tell(`${title}: ${student.name} submits a paper`);
    const { kernel, clock, call } = course.term.school();
    const { paperId } = await buildPaper(
      { kernel, clock, must: call },
      examId,
      play.personId(student),
      `By ${student.name}`,
    );
    paperIds.set(student, paperId);
    recordAttempt(play, work, student, { answers: questions.map(() => ({ option: null, byHand: null })) });
  }

  const open = ({ owner }: Submission) =>
    play.read("grace", "paper-exams.getPaper", { paperId: present(paperIds.get(owner), "it was submitted") });

  async function grade(submission: Submission, at: number) {
    const { deductionIds, told, ...applied } =
      at === 0 ? await deductions.pick() : { deductionIds: [], told: "" };
    const points = play.somePoints(present(questions[at], "it's a question").points);
    play.tell(`${title}: answer ${at + 1} of ${submission.owner.name} gets ${points}${told}`);
    const answerId = present((await open(submission)).questions[at]?.answerId, "it can be graded");
    const { version } = await play.read("grace", "paper-exams.getPaperAnswer", { answerId });
    const replaceEntered = watchEntered(play, work);
    await play.teach("paper-exams.gradePaperAnswer", { answerId, version, points, deductionIds });
    present(answersOf(submission)[at], "it was answered").byHand = handGrade(points, applied);
    replaceEntered();
  }

  async function gradeOne() {
    if (work.submissions.length > 0)
      await grade(chance.pick(work.submissions), chance.below(questions.length));
  }

  async function returnPapers() {
    play.tell(`${title}: staff return the papers`);
    await play.teach("paper-exams.returnPapers", { examId });
    work.held.clear();
    for (const submission of work.submissions)
      if (submission.releasedTo.size === 0 && answersOf(submission).every(({ byHand }) => byHand)) {
        for (const student of submission.attempts.flatMap(({ students }) => students))
          submission.releasedTo.add(student);
        work.isHidden = false;
        if (!isHomework) work.returnedAt ??= play.now();
      }
  }

  async function changePoints() {
    const points = chance.pick([3, 5, 10, 20].filter((each) => each !== first.points));
    play.tell(`${title}: question 1 now has ${points} points`);
    await saveQuestions(pointsEach().with(0, points));
    // "The grader's points and each deduction in the grade are scaled and rounded separately."
    for (const [answer] of work.submissions.map(answersOf))
      if (answer?.byHand) answer.byHand.points *= points / first.points;
    deductions.scale(points / first.points);
    first.points = points;
    await play.finishWork();
    recordMaximum(work, sum(pointsEach()), true);
  }

  async function pagesOf(student: Player): Promise<Shown[]> {
    const { paper } = await play.read(student.name, "paper-exams.getMyPaper", { examId });
    const { papers } = await play.read("grace", "paper-exams.listPapers", { examId });
    const own = { page: "getMyPaper", reader: "student", points: paper?.points } as const;
    if (work.isHidden) play.compare(`${title}, ${student.name}, hidden paper`, own.points ?? null, null);
    const listed = papers.filter(({ paperId }) => paperId === paperIds.get(student));
    play.compare(`${title}, ${student.name} is listed`, listed.length > 0, paperIds.has(student));
    return [
      ...(work.isHidden ? [] : [own]),
      ...listed.map(
        ({ points }): Shown => ({ page: "listPapers", isCounted: true, reader: "staff", points }),
      ),
    ];
  }

  return {
    ...{ work, submit, pagesOf },
    actions: [
      gradeOne,
      gradeOne,
      gradeOne,
      returnPapers,
      changePoints,
      deductions.change,
      ...(isHomework ? dateActions(play, work, "dueAt") : []),
    ],
    finishing: () => [
      ...work.submissions.flatMap((submission) =>
        answersOf(submission).flatMap(({ byHand }, at) => (byHand ? [] : [() => grade(submission, at)])),
      ),
      returnPapers,
    ],
  };
}
