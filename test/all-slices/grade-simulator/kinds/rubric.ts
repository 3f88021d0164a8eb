import { present } from "#base/assert.ts";
import { sum } from "../calculation/points.ts";
import type { Work } from "../calculation/record.ts";
import type { Play } from "../play.ts";

/** Two criteria, which are worth what the assignment doesn't leave to its tests. */
export async function addRubric(play: Play, work: Work, testPoints: number) {
  const own = work.maximum - testPoints;
  const assignmentId = play.idOf(work);
  const levels = Object.entries({ Good: 0.5, Fair: 0.3, Poor: 0 }).map(([title, share]) => ({
    title,
    points: share * own,
  }));
  await play.teach("assignments.setRubric", {
    assignmentId,
    version: 0,
    testPoints,
    criteria: ["Ideas", "Style"].map((title) => ({ title, levels })),
  });
  const { criteria } = present(
    (await play.read("grace", "assignments.getRubric", { assignmentId })).rubric,
    "it was set",
  );
  return {
    /** A level for each criterion, or sometimes points between its levels. */
    pick() {
      const picked = criteria.map(({ criterionId, levels }) => {
        const { levelId, points } = play.chance.pick(levels);
        const between = play.chance.oneIn(5) ? { points: play.somePoints(own / 2) } : null;
        return { chosen: { criterionId, levelId, ...between }, points: between?.points ?? points };
      });
      return { chosen: picked.map(({ chosen }) => chosen), points: sum(picked.map(({ points }) => points)) };
    },
  };
}
