/** The list of deductions of an assignment or a question. Graders add one when they first need it. */
import { present } from "#base/assert.ts";
import type { Deduction, Work } from "./calculation/record.ts";
import type { Play } from "./play.ts";

export function deductionsOf(play: Play, work: Work, part: { readonly partId?: string } = {}) {
  const { chance } = play;
  const list: (Deduction & { readonly title: string; readonly deductionId: string })[] = [];

  async function add() {
    const [title, points] = [`deduction ${list.length + 1}`, chance.pick([1, 1.5])];
    list.push({
      title,
      points,
      deductionId: await play.staff.addDeduction(work.title, { ...part, title, points }),
    });
  }

  return {
    /** Those that a grader applies to one grade. */
    async pick() {
      if (list.length < 2 && chance.oneIn(2)) await add();
      const deductions = list.filter(() => chance.oneIn(3));
      return {
        deductions,
        deductionIds: deductions.map(({ deductionId }) => deductionId),
        told: deductions.map(({ title, points }) => ` less ${title} (${points})`).join(""),
      };
    },
    scale(factor: number): void {
      for (const deduction of list) deduction.points *= factor;
    },
    async change(): Promise<void> {
      if (list.length === 0) return;
      const deduction = chance.pick(list);
      const { title, deductionId } = deduction;
      const points = chance.pick([0, 0.5, 2]);
      play.tell(`${work.title}: ${title} now takes ${points}`);
      const { items } = await play.read("grace", "assignments.listDeductions", {
        activityId: play.idOf(work),
        ...part,
      });
      const { version } = present(
        items.find((each) => each.deductionId === deductionId),
        "it was added",
      );
      const { uses } = await play.read("grace", "assignments.previewDeduction", { deductionId, points });
      await play.teach("assignments.updateDeduction", { deductionId, version, uses, title, points });
      deduction.points = points;
      await play.finishWork();
    },
  };
}
