/** A live class that a student takes part in, in the school for the authorization matrix. */
import { playRoom } from "#app/demo/play-room.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { samplePdf } from "#engines/documents/sample-pdfs.ts";
import type { TestKernel } from "#kernel/testing.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";

/** Fills every table of classes, and returns an input for each operation. */
export async function classInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const now = kernel.clock.now();
  const make = <Output>(name: string, input: JsonObject) =>
    kernel.must<Output>(instructor.token, name, input);
  const createClass = { courseId, title: "The heart, live", startsAt: now, endsAt: now + hourMs };
  const { items } = await make<{ items: { classId: string }[] }>("live-classes.createClass", createClass);
  const classId = items[0]?.classId ?? "";
  const uploadId = await kernel.upload(`person:${instructor.id}`, "heart.pdf", samplePdf(2));
  await make("live-classes.uploadClassFile", { classId, uploadId });
  await make("live-classes.startClass", { classId });
  await playRoom(kernel.kernel, { name: "live-classes.class", id: classId }, (play) => {
    const host = { id: instructor.id, profile: { name: "", isHost: true } };
    const learner = { id: student.id, profile: { name: "", isHost: false } };
    for (const member of [host, learner]) play(now, member, "connected");
    play(now, host, "setStage", { studentsDraw: true });
    const pollId = play(now, host, "openPoll", { question: "Ready?", options: ["Yes", "No"] });
    play(now, learner, "vote", { pollId, option: 0 });
    play(now, learner, "ask", { text: "Why four chambers?" });
    play(now, learner, "draw", {
      shapes: [{ id: "1", color: "#000000", size: 2, path: "M0,0L9,9" }],
      erased: [],
    });
  });
  const markAttendance = { classId, personIds: [student.id], status: "late" };
  const setAttendanceGrading = { courseId, title: "Attendance", points: 10 };
  await make("live-classes.markAttendance", markAttendance);
  await make("live-classes.setAttendanceGrading", setAttendanceGrading);
  const ofClass = [
    "startCheckIn",
    "getCheckInCode",
    "getMyAttendance",
    "getClass",
    "deleteClass",
    "startClass",
    "endClass",
    "downloadSlides",
    "getBoard",
    "joinMedia",
    "muteStudents",
    "getClassResults",
    "listAttendance",
    "exportAttendance",
    "addToMaterials",
  ];
  return {
    ...Object.fromEntries(ofClass.map((name) => [name, { classId }])),
    createClass,
    markAttendance,
    setAttendanceGrading,
    getAttendanceGrading: { courseId },
    checkIn: { classId, code: "123456" },
    listClasses: { courseId },
    updateClass: { classId, version: 1, title: "Hearts" },
    uploadClassFile: { classId, uploadId: "any" },
  };
}
