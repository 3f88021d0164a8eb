/**
 * Who must not read which marked text while the fuzz changes the school. A text that someone publishes, copies or moves
 * is no longer hidden, and people with a new role may read more. Those are no longer checked.
 */
import { createHash } from "node:crypto";
import type { Row, TableRows } from "#app/testing/known-ids.ts";
import type { Marker, Role } from "#app/testing/marked-course.ts";

/** Admins and instructors can view the school as one of their students, and then read what that student reads. */
const mayLookAsOthers: readonly Role[] = ["admin", "teacher"];
/** Tables with people's roles in the school and in courses. */
const tablesOfRoles = ["people", "enrollments", "observer_links"];
/** Tables that name many things but do not decide who may read them. */
const tablesOfNews = ["notifications", "material_readings", "announcement_reads"];

const aWord = /zq[a-z]+x|[0-9a-f]{64}/g;

export interface MarkerWatch {
  /** Records what has changed since the start. */
  look(tables: TableRows): void;
  hiddenFrom(role: Role, personId: string | null): readonly string[];
}

export function watchMarkers(markers: readonly Marker[], tables: TableRows): MarkerWatch {
  const idsByWord = idsBeside(new Set(markers.map(({ word }) => word)), tables);
  const before = stateOf(tables);
  const moved = new Set<string>();
  const changedPeople = new Set<string>();
  return {
    look(current) {
      const now = stateOf(current);
      const isChanged = (key: string) => before.get(key) !== now.get(key);
      for (const { word, state } of markers)
        if (
          isChanged(word) ||
          [...(idsByWord.get(word) ?? [])].some(isChanged) ||
          (state === "for a group" && isChanged("group_members"))
        )
          moved.add(word);
      for (const key of new Set([...before.keys(), ...now.keys()]))
        if (key.startsWith("role of ") && isChanged(key)) changedPeople.add(key.slice("role of ".length));
    },
    hiddenFrom(role, personId) {
      if (mayLookAsOthers.includes(role) || changedPeople.has(personId ?? "")) return [];
      return markers
        .filter(({ word, readers }) => !readers.includes(role) && !moved.has(word))
        .map(({ word }) => word);
    },
  };
}

/**
 * The ids of the things that contain each word, and of everything they belong to: a file, its assignment, its module.
 */
function idsBeside(words: ReadonlySet<string>, tables: TableRows): ReadonlyMap<string, ReadonlySet<string>> {
  // Archiving or deleting a course only closes it, and people's roles are checked separately.
  const apart = new Set(
    tables.flatMap(([table, rows]) =>
      ["courses", "people"].includes(table) ? rows.map(({ id }) => id) : [],
    ),
  );
  const thingsIn = (row: Row) => [...idsOf(row)].filter((id) => !apart.has(id));
  const rowById = new Map(tables.flatMap(([, rows]) => rows.map((row) => [row.id, row] as const)));
  const found = new Map<string, Set<string>>();
  const follow = (ids: Set<string>, row: Row) => {
    for (const id of thingsIn(row)) {
      if (ids.has(id)) continue;
      ids.add(id);
      const owner = rowById.get(id);
      if (owner !== undefined) follow(ids, owner);
    }
  };
  for (const [, rows] of tables)
    for (const row of rows)
      for (const word of JSON.stringify(row).match(aWord) ?? []) {
        if (!words.has(word)) continue;
        const ids = found.get(word) ?? new Set();
        follow(ids, row);
        found.set(word, ids);
      }
  return found;
}

/** A hash of the rows with each word and each id, and of each person's roles. */
function stateOf(tables: TableRows): ReadonlyMap<string, string> {
  const rowsBy = new Map<string, string[]>();
  const add = (key: string, row: string) => {
    const rows = rowsBy.get(key);
    if (rows === undefined) rowsBy.set(key, [row]);
    else rows.push(row);
  };
  for (const [table, rows] of tables) {
    if (tablesOfNews.includes(table)) continue;
    for (const row of rows) {
      const text = JSON.stringify(row);
      if (table === "group_members") add(table, text);
      for (const word of new Set(text.match(aWord))) add(word, text);
      for (const id of idsOf(row)) {
        add(id, text);
        if (tablesOfRoles.includes(table)) add(`role of ${id}`, text);
      }
    }
  }
  return new Map(
    [...rowsBy].map(([key, rows]) => [key, createHash("sha256").update(rows.join("\n")).digest("base64url")]),
  );
}

function idsOf(row: Row): ReadonlySet<string> {
  return new Set(
    Object.values(row).filter((value): value is string => typeof value === "string" && value.length === 36),
  );
}
