/** Secrets of surveys and roll calls. */
import { seededRandom } from "#base/random.ts";
import { hourMs } from "#base/time-units.ts";
import { buildPerson } from "#slices/identity/fixtures.ts";
import { buildSurvey, responseTo } from "#slices/surveys/fixtures.ts";
import { type Scene, secret, staff, staffAndStudent } from "../secret.ts";

/** An anonymous survey with points, which `count` more students answer before they leave the course. */
async function answeredBy(count: number, { test, teacher, courseId }: Scene): Promise<string> {
  const surveyId = await buildSurvey(teacher.does, { courseId, points: 1 });
  const random = seededRandom(700 + count);
  for (let number = 0; number < count; number++) {
    const email = `respondent${count}${number}@lindenhof.example`;
    const { token } = await buildPerson(test, { name: "Respondent", email, roles: ["student"] }, random);
    const { enrollmentId } = await teacher.does("courses.enrollPerson", { email, role: "student" });
    await test.must(token, "surveys.answerSurvey", responseTo(surveyId, "Fine"));
    await teacher.does("courses.endEnrollment", { enrollmentId });
  }
  return surveyId;
}

const end = ({ teacher }: Scene, surveyId: string) =>
  teacher.does("surveys.updateSurvey", { surveyId, version: 2, isEnded: true });

const meet = ({ teacher, later }: Scene) =>
  teacher.does("live-classes.createClass", {
    title: "Lab",
    isInRoom: true,
    startsAt: later,
    endsAt: later + hourMs,
  });

export const participationSecrets = [
  secret("a draft survey", staff, ({ teacher, courseId, later, text }) =>
    buildSurvey(teacher.does, {
      courseId,
      title: text(),
      description: text(),
      points: 1,
      closesAt: later,
      published: false,
    }),
  ),
  secret(
    "an answer in a survey with names",
    staffAndStudent,
    async ({ teacher, student, courseId, text }) => {
      const surveyId = await buildSurvey(teacher.does, { courseId, isAnonymous: false });
      await student.does("surveys.answerSurvey", responseTo(surveyId, "Fine", text()));
    },
  ),
  secret("who gave which answer in an anonymous survey", [], async (scene) => {
    const { student, friend, either } = scene;
    const surveyId = await answeredBy(3, scene);
    const [mild, harsh] = [
      responseTo(surveyId, "Slow", "Nothing"),
      responseTo(surveyId, "Fast", "Everything"),
    ];
    await student.does("surveys.answerSurvey", either(mild, harsh));
    await friend.does("surveys.answerSurvey", either(harsh, mild));
    await end(scene, surveyId);
  }),
  secret("the sixth response to an open anonymous survey", [], async (scene) => {
    const surveyId = await answeredBy(5, scene);
    await scene.student.does(
      "surveys.answerSurvey",
      responseTo(surveyId, scene.either("Slow", "Fast"), scene.text()),
    );
  }),
  secret("the only response to an anonymous survey", [], async (scene) => {
    const surveyId = await answeredBy(0, scene);
    await scene.student.does(
      "surveys.answerSurvey",
      responseTo(surveyId, scene.either("Slow", "Fast"), scene.text()),
    );
    await end(scene, surveyId);
  }),
  secret("a mark at a roll call", [...staffAndStudent, "parent"], async (scene) => {
    const { teacher, student, friend, either } = scene;
    const { classId } = await meet(scene);
    const mark = (id: string, status: string) =>
      teacher.does("live-classes.markAttendance", { classId, personIds: [id], status });
    await teacher.does("live-classes.setAttendanceGrading", { title: "Attendance", points: 10 });
    await mark(student.id, either("present", "absent"));
    await mark(friend.id, either("absent", "present"));
  }),
  secret("the code of a roll call", staff, async (scene) => {
    const { classId } = await meet(scene);
    // Random numbers follow from the time.
    scene.test.clock.advance(scene.either(1, 2));
    await scene.teacher.does("live-classes.startCheckIn", { classId });
  }),
];
