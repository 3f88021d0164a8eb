/** The poll of a discussion. Ballots are secret: no read says who chose what. */
import { evenInView } from "#kernel/access/private-tables.ts";
import type { Poll } from "../schema.ts";
import type { ThreadsTable } from "../tables.ts";
import type { Db, Viewer } from "../threads.ts";

/** Students see results once they have voted or the thread is closed, so that others don't sway them. */
export async function loadPoll(db: Db, row: ThreadsTable, viewer: Viewer): Promise<Poll | null> {
  const setup = row.poll;
  if (setup === null) return null;
  const ballots = (from: Db) =>
    from.selectFrom("forum_ballots").where("course_id", "=", row.course_id).where("post_id", "=", row.id);
  const own = viewer.seesOwnBallot
    ? await ballots(db).select("choices").where("person_id", "=", viewer.personId).executeTakeFirst()
    : undefined;
  const groups = await ballots(evenInView(db))
    .select((each) => ["choices", each.fn.countAll<number>().as("count")])
    .groupBy("choices")
    .execute();
  const tallies = groups.map(({ choices, count }) => ({ choices, count: Number(count) }));
  const total = (some: typeof tallies) => some.reduce((sum, { count }) => sum + count, 0);
  const showsResults = own !== undefined || row.state === "closed" || viewer.teaches(row.course_id);
  const chosen = own?.choices ?? [];
  return {
    isMultiple: setup.isMultiple,
    voterCount: total(tallies),
    options: setup.options.map((text, index) => ({
      text,
      isChosen: chosen.includes(index),
      count: showsResults ? total(tallies.filter(({ choices }) => choices.includes(index))) : null,
    })),
  };
}
