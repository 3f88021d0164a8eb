/** A peer review, with the assignment that it's about. Students submit that on time or never, so all reviews are due together. */
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { changePolicy } from "../dates.ts";
import type { Piece, Play, Player } from "../play.ts";
import { recordAttempt, recordWork } from "../recording.ts";

export async function addPeerReview(play: Play, title: string): Promise<Piece> {
  const [paper, handedInAt] = [`${title} paper`, play.startsAt + 6 * hourMs];
  await play.add.assignment(paper, { dueAt: handedInAt });
  const reviewed = recordWork(play, {
    title: paper,
    maximum: 100,
    dueAt: handedInAt,
    showsGrades: "on_release",
  });
  await play.add.review(title, paper, { days: 3, points: 5 });
  const work = recordWork(play, { title, maximum: 5, reviewed, dueAt: handedInAt + 3 * dayMs });
  await changePolicy(play, work);

  const reviewers = new Set<Player>();

  async function handIn() {
    for (const student of play.enrolled().filter((_, at) => at < 3 || play.chance.oneIn(2))) {
      play.tell(`${paper}: ${student.name} submits`);
      await play.students.submit(student.name, paper);
      recordAttempt(play, reviewed, student);
      reviewers.add(student);
    }
  }

  return {
    work,
    actions: [() => changePolicy(play, work)],
    planned: [
      { at: handedInAt - hourMs, action: handIn },
      { at: handedInAt + minuteMs, action: play.finishWork },
    ],
    async submit(student) {
      if (!reviewers.has(student)) return;
      play.tell(`${title}: ${student.name} writes their review`);
      await play.students.review(student.name, title);
      recordAttempt(play, work, student, { score: work.maximum });
    },
  };
}
