/** The kinds of content that a school imports: the slices' `portableContent`, and the items among a copy's parts. */
import type { ImportStep, PortableKind, PortableKindName } from "#contributions/portable.ts";
import { portableContent } from "#contributions/portable.ts";
import type { Database } from "#engines/store/port.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { ArrivalStep } from "#kernel/imports/portable-part.ts";
import { changedBy } from "#slices/courses/api.ts";
import { carriedOf, type TravelingPart, travelingParts } from "../carried-rows.ts";

/** All kinds by name. Kinds that come from course parts have nothing to `add`, because such an item consists only of its rows. */
export function contentKinds(slices: readonly Slice[]): ReadonlyMap<string, PortableKind> {
  const ofParts = [...travelingParts(slices).values()].flatMap(
    ({ portable, read, idOf }): PortableKind | [] =>
      "ownerOf" in portable
        ? []
        : {
            kind: portable.name as PortableKindName,
            textLengthMax: 0,
            path: portable.path ?? (({ courseId }) => `/courses/${courseId}`),
            add: async () => {},
            remove: (step, id) => portable.remove(arrivalStep(step), id),
            async existing(db, courseId) {
              const rows = await read({ db: db as never, courseId });
              return rows.flatMap((row) => idOf(row as never) ?? []).map((id) => ({ id }));
            },
          },
  );
  return new Map([...portableContent.of(slices), ...ofParts].map((kind) => [kind.kind, kind]));
}

/**
 * Builds the step that a course part gets during an import. `knownIds` are the ids in its rows that refer to something in the
 * course. The part can add to `notes`.
 */
export function arrivalStep<Tables>(
  step: ImportStep<Tables>,
  {
    knownIds = new Set<string | null>(),
    isInstructor = false,
    mayPublish = false,
    keepsDates = true,
    notes = [] as string[],
  } = {},
): ArrivalStep<never> {
  const same = <Value>(value: Value) => value;
  return {
    ...(step as unknown as ImportStep<never>),
    by: changedBy(step.actor),
    isInstructor,
    mayPublish,
    keepsDates,
    note: (sentence) => void notes.push(sentence),
    newIdOf: same,
    newIdIfCopied: (id) => (knownIds.has(id) ? id : null),
    shift: same,
    relinked: same,
  };
}

/**
 * What a course has of a part's items. `twinOf` finds the one that a row would repeat: one with the same name, or any
 * for settings, whose id is null.
 */
export async function loadPresent(db: Database, courseId: string, part: TravelingPart) {
  const { portable, idOf } = part;
  const rows = await part.read({ db: db as never, courseId });
  const nameOf = (row: unknown) =>
    idOf(row as never) === null ? "" : portable.nameOf?.(carriedOf(part, row));
  const byName = new Map(rows.map((row) => [nameOf(row), { id: idOf(row as never) }]));
  byName.delete(undefined);
  return { count: rows.length, twinOf: (row: unknown) => byName.get(nameOf(row)) };
}
