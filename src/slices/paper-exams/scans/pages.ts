/** Puts pages into papers, and takes them out again. The caller settles the papers, and has the pages cut. */

import { ofOwner, paperFiles } from "../files.ts";
import { isPlaced, pagesOfPaper } from "../papers/papers.ts";
import { reopenAnswers, unmatch } from "../papers/settle.ts";
import { paperPagesMax } from "../schema.ts";
import type { Db, PageRow, PaperRow, Writing } from "../tables.ts";

export async function setPage(tx: Db, page: PageRow, columns: Partial<PageRow>): Promise<void> {
  await tx
    .updateTable("paper_pages")
    .set({ ...columns, version: page.version + 1 })
    .where("id", "=", page.id)
    .execute();
}

/** Deletes what was cut from a page, so that it can't be shown as part of its old paper. */
export async function takeOut(step: Writing, page: PageRow, columns: Partial<PageRow>): Promise<void> {
  if (isPlaced(page) && page.paper_id !== null) await reopenAnswers(step, page.paper_id, page);
  await paperFiles.drop(step, { ...ofOwner(page), name: page.pictures.map(({ name }) => name) });
  await setPage(step.tx, page, {
    reason: null,
    cut_for: 0,
    pictures: [],
    readings: [],
    grid_digits: "",
    ...columns,
  });
}

/** Deletes a page for good. Returns false if it has more files than a step can delete. */
export async function deletePage(step: Writing, page: PageRow): Promise<boolean> {
  await paperFiles.drop(step, ofOwner(page));
  if ((await paperFiles.list(step.tx, ofOwner(page))).length > 0) return false;
  await step.tx.deleteFrom("paper_pages").where("id", "=", page.id).execute();
  return true;
}

type Place = Pick<PageRow, "number"> & Partial<Pick<PageRow, "turns" | "question_ids" | "has_codes">>;

/** If the paper has that page already, this one waits for a person, unless it `replaces` the other. Returns false if the paper is full. */
export async function putInto(
  step: Writing,
  page: PageRow,
  paper: PaperRow,
  place: Place,
  { replaces = false } = {},
): Promise<boolean> {
  const others = (await pagesOfPaper(step.tx, paper)).filter(({ id }) => id !== page.id);
  if (others.length >= paperPagesMax) return false;
  // A paper that has lost all its pages keeps its student, for undoing and for erasure. But a page from elsewhere may not be that
  // student's, so it ends the match.
  if (page.paper_id !== paper.id && !others.some(isPlaced)) await unmatch(step, paper);
  const other = others.find((each) => isPlaced(each) && each.number > 0 && each.number === place.number);
  const columns = { ...place, paper_id: paper.id, paper_number: paper.number };
  if (other !== undefined && !replaces)
    await takeOut(step, page, { ...columns, state: "unplaced", reason: "duplicate" });
  else {
    if (other !== undefined) await takeOut(step, other, { state: "discarded" });
    await takeOut(step, page, { ...columns, state: "placed" });
    await reopenAnswers(step, paper.id, { ...page, ...columns });
  }
  return true;
}
