/** Secrets of programming assignments. */
import { autograderZip } from "#slices/autograders/fixtures.ts";
import { type Scene, secret, staff, staffAndStudent } from "../secret.ts";

const publish = ({ teacher }: Scene, title: string) =>
  teacher.does("assignments.createAssignment", { title, pointsMax: 10, published: true });

export const autograderSecrets = [
  secret("an autograder, its solution, and the results of that", staff, async (scene) => {
    const { teacher, text, either } = scene;
    const { assignmentId } = await publish(scene, "Sort a list");
    const uploadId = await teacher.uploads(await autograderZip(text()), "autograder.zip");
    await teacher.does("autograders.uploadAutograder", { assignmentId, uploadId });
    const tests = [{ name: text(), score: either(2, 9), output: text(), visibility: "hidden" }];
    const solution = await teacher.uploads(`<<<${JSON.stringify({ tests })}>>>`, "main.py");
    await teacher.does("autograders.trySolution", { assignmentId, uploadId: solution });
  }),
  secret("a hidden test from the form, and whether a student passes it", staff, async (scene) => {
    const { teacher, student, text, either } = scene;
    const { assignmentId } = await publish(scene, "Add two numbers");
    const tests = [
      { name: "Small", expected: "3" },
      {
        name: text(),
        input: text(),
        expected: either("3", text()),
        points: either(2, 9),
        visibility: "hidden",
      },
    ];
    await teacher.does("autograders.setTests", {
      assignmentId,
      version: 0,
      program: { language: "python", tests },
    });
    await student.does("assignments.submitAssignment", {
      assignmentId,
      uploadId: await student.uploads("<<<3>>>", "main.py"),
    });
  }),
  secret("what a student's program prints", staffAndStudent, async (scene) => {
    const { teacher, student, text } = scene;
    const { assignmentId } = await publish(scene, "Say hello");
    const program = { language: "python", tests: [{ name: "Greeting", expected: "Hello" }] };
    await teacher.does("autograders.setTests", { assignmentId, version: 0, program });
    await student.does("assignments.submitAssignment", {
      assignmentId,
      uploadId: await student.uploads(`<<<${text()}>>>`, "main.py"),
    });
  }),
];
