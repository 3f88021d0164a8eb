/** Where in the course a question belongs: to the graded work that it's about, or to the first place that was cited. */

import { z } from "zod";
import { pathField, type Viewing } from "#contributions/subject.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { searchable } from "#kernel/declare/indexed-source.ts";
import { placeAddress } from "#shared/place-address.ts";
import { activityKind } from "#slices/activities/api.ts";
import { materialSubject } from "#slices/materials/api.ts";
import { answerKinds, webPageKind } from "../pipeline/tools.ts";
import type { SharedTurn } from "./shared-turns.ts";

export const AskedPlace = z
  .object({
    title: z.string(),
    heading: z.string().meta({ description: "Can be empty." }),
    place: z.string().meta({ description: "Such as page=3. Can be empty." }),
    path: pathField,
  })
  .meta({ id: "TutorAskedPlace" });
export type AskedPlace = z.output<typeof AskedPlace>;

/** Other sources can be private to one student, such as their own question, and would give them away. */
export const sharedKinds = [materialSubject.kind, ...answerKinds, webPageKind];

/** Returns the place of each of these turns. Null if it has none, or the viewer can't open it anymore. */
export async function placesOf(
  viewing: Viewing & { readonly slices: Contributors },
  courseId: string,
  turns: readonly SharedTurn[],
): Promise<(turn: SharedTurn) => AskedPlace | null> {
  const things = new Map<string | null, { title: string; path: string }>();
  for (const { kind, readable, path } of searchable.of(viewing.slices)) {
    const ids = new Set(turns.flatMap((turn) => (turn.source_kind === kind ? (turn.source_id ?? []) : [])));
    if (ids.size === 0 || !sharedKinds.includes(kind)) continue;
    for (const [id, { title }] of await readable(viewing, [...ids]))
      things.set(id, { title, path: path({ courseId, id }) });
  }
  const workIds = [...new Set(turns.flatMap(({ work_id }) => work_id ?? []))];
  if (workIds.length > 0)
    for (const { about } of activityKind.of(viewing.slices))
      for (const [id, { title }] of await about.seenBy(viewing, workIds))
        things.set(id, { title, path: about.path({ courseId, id }) });
  return (turn) => {
    const thing = things.get(turn.work_id ?? turn.source_id);
    if (thing === undefined) return null;
    if (turn.work_id !== null) return { ...thing, heading: "", place: "" };
    const place = turn.source_place ?? "";
    return {
      title: thing.title,
      heading: turn.source_heading ?? "",
      place,
      path: placeAddress(thing.path, place),
    };
  };
}
