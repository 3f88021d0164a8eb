/** What students don't submit: attendance, and columns that staff add. */
import { hourMs } from "#base/time-units.ts";

import type { Mark, Student } from "../calculation/record.ts";
import { enterGrade, recordMaximum } from "../gradebook.ts";
import type { Piece, Play } from "../play.ts";
import { recordWork } from "../recording.ts";

export async function addColumn(play: Play, title: string): Promise<Piece> {
  const { chance } = play;
  const maximum = chance.pick([0, 20, 50]);
  await play.add.column(title, { pointsMax: maximum });
  const work = recordWork(play, { title, maximum });

  async function changeMaximum() {
    const [pointsMax, scalesGrades] = [
      chance.pick([15, 40, 60].filter((points) => points !== work.maximum)),
      chance.oneIn(2),
    ];
    play.tell(
      `${title}: now has ${pointsMax} points, and grades ${scalesGrades ? "are scaled" : "keep their points"}`,
    );
    await play.course.updateColumn(title, { pointsMax, scalesGrades });
    recordMaximum(work, pointsMax, scalesGrades);
  }

  const enterAll = async () => {
    for (const student of play.enrolled()) await enterGrade(play, work, student);
  };
  return { work, actions: maximum > 0 ? [enterAll, changeMaximum] : [enterAll] };
}

/** Three roll calls in the first hours of the term, whose marks staff set and correct later. */
export async function addAttendance(play: Play, title: string): Promise<Piece> {
  const { chance, course } = play;
  const classes = [1, 2, 3].map(() => new Map<Student, Mark>());
  for (const at of classes.keys()) await play.add.class(`Class ${at + 1}`, play.startsAt + (at + 1) * hourMs);
  await play.add.attendance(title);
  const attendance = { classes, freeAbsences: 0 };
  const work = recordWork(play, { title, maximum: 10, attendance });

  async function mark() {
    const marks = chance.pick(classes);
    const name = `Class ${classes.indexOf(marks) + 1}`;
    for (const student of play.enrolled().filter(({ timesAway }) => timesAway[0]?.until === play.startsAt)) {
      const status = chance.pick(["present", "present", "late", "absent", "absent", "excused"] as const);
      play.tell(`${title}: ${student.name} is ${status} in ${name}`);
      await play.students.mark(name, status, student.name);
      marks.set(student, status);
    }
  }

  async function forgive() {
    const freeAbsences = chance.below(3);
    play.tell(`${title}: ${freeAbsences} absences are free`);
    await play.teach("live-classes.setAttendanceGrading", {
      courseId: course.courseId,
      title,
      points: work.maximum,
      freeAbsences,
    });
    attendance.freeAbsences = freeAbsences;
  }

  return { work, actions: [mark, mark, mark, forgive] };
}
