/** Tells a reader why a material is locked. */
import type { MaterialLock } from "#contributions/reading.ts";
import type { Lock, ReaderFacts } from "../contents/release.ts";

/** What a reason may name, by id. */
export interface LockNames {
  /** The titles of prerequisites that the reader may know. */
  readonly titles: ReadonlyMap<string, string>;
  readonly groupNames: ReadonlyMap<string, string>;
  readonly reader: Pick<ReaderFacts, "othersIds">;
}

const nothing = {
  at: null,
  materialId: null,
  materialTitle: null,
  assignmentId: null,
  groupIds: [] as string[],
};

/** The lock with its reason as a sentence. It doesn't name what the reader may not know. */
export function sayLock(lock: Lock, { titles, groupNames, reader }: LockNames): MaterialLock {
  switch (lock.kind) {
    case "from":
      return { ...nothing, kind: lock.kind, at: lock.at, reason: `Opens on ${instantText(lock.at)}.` };
    case "until":
      return {
        ...nothing,
        kind: lock.kind,
        at: lock.at,
        reason: `Closed on ${instantText(lock.at)}.`,
      };
    case "after_material": {
      const title = titles.get(lock.id) ?? null;
      const reason =
        title === null
          ? "Opens after a material that isn't published yet."
          : `Opens when you've read “${title}”.`;
      const materialId = title === null ? null : lock.id;
      return { ...nothing, kind: lock.kind, materialId, materialTitle: title, reason };
    }
    case "work_over":
    case "after_assignment": {
      if (lock.kind === "work_over" || reader.othersIds.has(lock.id))
        return {
          ...nothing,
          kind: "after_assignment",
          reason: "Opens when an assignment or quiz is over for everyone.",
        };
      const reason = "Opens when you've submitted an earlier assignment or quiz.";
      return { ...nothing, kind: lock.kind, assignmentId: lock.id, reason };
    }
    case "group": {
      const names = lock.groupIds.map((id) => groupNames.get(id)).filter((name) => name !== undefined);
      const reason =
        names.length === 1
          ? `Only for the group ${names[0]}.`
          : `Only for these groups: ${names.join(", ")}.`;
      return { ...nothing, kind: lock.kind, groupIds: [...lock.groupIds], reason };
    }
  }
}

function instantText(at: number): string {
  return `${new Date(at).toISOString().replace("T", " ").slice(0, 16)} UTC`;
}
