/** For the tests of a kind. */
import type { BuiltCourse, Persona } from "#slices/courses/fixtures.ts";
import { activitiesByIds } from "./activity/rows.ts";
import { loadStandings } from "./standing/load-standings.ts";
import type { Standing } from "./standing/standing.ts";

/** The standing of a student of the test's course, as they see it. */
export async function standingIn(
  { test: { kernel, clock }, people }: BuiltCourse,
  id: string,
  who: Persona,
): Promise<Standing> {
  const { value } = await kernel.store.read(async (database) => {
    const looking = { database, slices: kernel.registry.slices, now: clock.now() };
    const question = { studentIds: [people[who].id], reader: "own" } as const;
    return (await loadStandings(looking, await activitiesByIds(database, [id]), question))(
      { id },
      people[who].id,
    );
  });
  return value;
}
