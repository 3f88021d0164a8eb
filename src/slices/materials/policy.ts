/**
 * Who may see and change materials. Instructors see all of them, including drafts and removed ones. Everyone else in
 * the course sees the published ones. For them, nothing else exists.
 */

import type { CourseAccess } from "#contributions/membership.ts";
import type { MaterialLock } from "#contributions/reading.ts";
import type { Database } from "#engines/store/port.ts";
import { withFact } from "#kernel/access/explain-policy.ts";
import {
  allow,
  both,
  type Decision,
  type Denial,
  denyForbidden,
  denyNotFound,
  type Policy,
  signedInPolicy,
} from "#kernel/declare/policy.ts";
import {
  belongs,
  courseIdByCode,
  courseRow,
  decideInCourse,
  type InCourse,
  moduleOf,
  roleOf,
  teaches,
} from "#slices/courses/api.ts";
import { stateAt } from "./contents/release.ts";
import { datesOf } from "./material/materials.ts";
import { loadLocks, viewerOf } from "./reading/viewing.ts";
import type { MaterialsTables } from "./tables.ts";

/** What the decision depends on. */
export interface MaterialFacts {
  readonly published: boolean;
  readonly removed: boolean;
  /** Why the rules keep this reader out. Always empty for instructors. */
  readonly locks: readonly Pick<MaterialLock, "reason">[];
}

/** Whether someone may see a material. */
export function decideSee(access: CourseAccess, facts: MaterialFacts): Decision {
  if (teaches(access)) return allow;
  return belongs(access) && facts.published && !facts.removed ? allow : denyNotFound("material");
}

/** Whether someone may get the content of a material. No one gets a removed one, and students don't get locked ones. */
export function decideOpen(access: CourseAccess, facts: MaterialFacts): Decision {
  if (facts.removed) return denyNotFound("material");
  const seen = decideSee(access, facts);
  if (!seen.allowed || teaches(access) || facts.locks.length === 0) return seen;
  return denyForbidden(`This material is locked. ${facts.locks.map(({ reason }) => reason).join(" ")}`);
}

/** Whether someone may change a material. */
export function decideChange(access: CourseAccess, facts: MaterialFacts): Decision {
  const seen = decideSee(access, facts);
  if (!seen.allowed) return seen;
  return teaches(access)
    ? allow
    : denyForbidden("Only people who teach the course can change its materials.");
}

/** Whether someone may see a course's contents, or with `removed` what was removed from it. */
export function decideContents(access: CourseAccess, removed: boolean, unknown: Denial): Decision {
  if (!belongs(access)) return unknown;
  return !removed || teaches(access)
    ? allow
    : denyForbidden("Only people who teach the course can see removed materials.");
}

/** The materials of a course, including drafts and removed ones. */
export const materialRows = courseRow<MaterialsTables>()({
  table: "materials",
  noun: "material",
  idField: "materialId",
});

function ofMaterial(
  claim: string,
  decide: (access: CourseAccess, facts: MaterialFacts) => Decision,
  { heedsLocks = false } = {},
) {
  return materialRows.policy(claim, async ({ row, access }, { actor, database, now, slices }) => {
    const state = stateAt(datesOf(row), now);
    const isInDraft = !(await isInSeenModule(database, row));
    const facts = {
      published: state === "published" && !isInDraft,
      removed: row.removed_at !== null,
      locks: [],
    };
    const decision = withFact(decide(access, facts), "material", row.id, {
      published: state === "published",
      ...(state === "scheduled" ? { publishedAt: row.publish_at } : {}),
      inDraftModule: isInDraft,
      removed: facts.removed,
    });
    if (!heedsLocks || !decision.allowed || teaches(access)) return decision;
    const locks =
      (await loadLocks(database, { ...viewerOf(actor, access), slices }, [row], now)).get(row.id) ?? [];
    const lockedBecause = locks.length === 0 ? null : locks.map(({ reason }) => reason).join(" ");
    return both(
      decision,
      withFact(decide(access, { ...facts, locks }), "material", row.id, { lockedBecause }),
    );
  });
}

/** A draft module hides its contents. */
export async function isInSeenModule(
  database: Database,
  row: { readonly module_id: string },
): Promise<boolean> {
  return row.module_id === "" || ((await moduleOf(database, row.module_id))?.isSeen ?? false);
}

/** Instructors of the course. For published materials, everyone in it. */
export const seesMaterial = ofMaterial("can see the material", decideSee);

/** The same, unless the material is removed or locked for them. */
export const opensMaterial = ofMaterial(
  "can see the material, which is neither removed nor locked",
  decideOpen,
  {
    heedsLocks: true,
  },
);

/** Instructors of the course. */
export const changesMaterial = ofMaterial("teaches the material's course", decideChange);

/** Instructors, to see the contents as one of the course's students. */
export function seesAsStudent<Input, Found extends InCourse>(
  own: Policy<Input, Found>,
): Policy<Input & { readonly asPersonId?: string | undefined }, Found> {
  return {
    claim: `${own.claim}; teaches the course, to see it as a student`,
    async decide(question) {
      const decision = await own.decide(question);
      const { input, database } = question;
      if (!decision.allowed || input.asPersonId === undefined) return decision;
      const { courseId, access } = decision.found;
      if (!teaches(access))
        return both(decision, denyForbidden("Only people who teach the course can view it as a student."));
      const role = await roleOf(database, courseId, input.asPersonId);
      return both(decision, role === "student" ? allow : denyNotFound("student of the course"));
    },
  };
}

/** Identifies a course by its id, or by its code and term. */
export interface CourseChoice {
  readonly courseId?: string | undefined;
  readonly code?: string | undefined;
  readonly term?: string | undefined;
}

/** Everyone in the course. For removed materials, instructors only. */
export const seesContents = signedInPolicy<CourseChoice & { readonly removed: boolean }, InCourse>(
  "is in the course; teaches it, to see what was removed",
  async (question) => {
    const { input, database } = question;
    const unknown = unknownCourse(input);
    const courseId = input.courseId ?? (await courseIdByCode(database, input.code ?? "", input.term ?? ""));
    if (courseId === null) return unknown;
    return decideInCourse(question, { courseId, noun: "course" }, ({ access }) =>
      decideContents(access, input.removed, unknown),
    );
  },
);

function unknownCourse({ courseId, code, term }: CourseChoice): Denial {
  if (courseId !== undefined) return denyNotFound("course");
  const message = `There is no course ${code ?? ""} in ${term ?? ""}, or you can't see it.`;
  return { allowed: false, kind: "not_found", message };
}
