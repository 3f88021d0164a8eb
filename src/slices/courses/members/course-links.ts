/**
 * Invitation links to courses. The secret in a link is derived from an id and the master key, so we can show it again.
 * The store, its backups and its log only contain a hash.
 */
import { createHash } from "node:crypto";
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Services } from "#kernel/declare/services.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { courseArchived } from "../access/decide-in-course.ts";
import type { CourseLinksTable, CoursesTables } from "../tables.ts";
import type { CourseLink, CourseLinkState } from "./course-link-schema.ts";

type Db = Kysely<CoursesTables>;

const secretIdBytes = 18;
/** How many of the 32 derived bytes a token uses. 144 bits are impossible to guess, and short enough for a QR code on a wall. */
const tokenBytes = 18;

/** The secret of a new link, with its id and hash. */
export function newLinkSecret(
  random: (count: number) => Uint8Array,
  services: Pick<Services, "tokens">,
): { readonly secretId: string; readonly secretHash: string } {
  const secretId = Buffer.from(random(secretIdBytes)).toString("base64url");
  return { secretId, secretHash: hashOf(tokenOf(services, secretId)) };
}

/** The complete link. The secret comes after `#`, which browsers don't send, so it doesn't end up in logs. */
export function addressOfLink(services: Services, secretId: string): string {
  return `${services.publicUrl()}/enroll#${tokenOf(services, secretId)}`;
}

function tokenOf({ tokens }: Pick<Services, "tokens">, secretId: string): string {
  const secret = tokens.secretFor("course link", secretId);
  return Buffer.from(secret.subarray(0, tokenBytes)).toString("base64url");
}

function hashOf(token: string): string {
  return createHash("sha256").update(token).digest("base64url");
}

/** Whether a link works now, or why not. */
export function stateOfLink(
  link: Pick<CourseLinksTable, "revoked_at" | "expires_at" | "uses" | "uses_max">,
  now: number,
): CourseLinkState {
  if (link.revoked_at !== null) return "revoked";
  if (link.expires_at <= now) return "expired";
  return link.uses_max !== null && link.uses >= link.uses_max ? "used_up" : "open";
}

/** Reasons to refuse opening a link and joining with it. */
export const linkRefusals = {
  link_invalid: "not_found",
  link_revoked: "failed_precondition",
  link_expired: "failed_precondition",
  link_used_up: "failed_precondition",
  course_not_open: "failed_precondition",
  course_archived: "failed_precondition",
} as const;

const closedWords: Readonly<Record<Exclude<CourseLinkState, "open">, string>> = {
  revoked: "This link is no longer valid. Ask the person who sent it for a new one.",
  expired: "This link has expired. Ask the person who sent it for a new one.",
  used_up:
    "This link has already been used by the maximum number of people. Ask the person who sent it for a new one.",
};

/** The link for a token or for a complete pasted link, with its course, or null. */
export async function findLink(db: Db, tokenOrLink: string) {
  const token = tokenOrLink.slice(tokenOrLink.lastIndexOf("#") + 1).trim();
  const link = await db
    .selectFrom("course_links")
    .selectAll()
    .where("secret_hash", "=", hashOf(token))
    .executeTakeFirst();
  if (link === undefined) return null;
  const course = await db
    .selectFrom("courses")
    .selectAll()
    .where("id", "=", link.course_id)
    .executeTakeFirstOrThrow();
  return course.trashed_at !== null || course.staged ? null : { link, course };
}

/** The link and its course if it can be used now. Otherwise refuses with the reason. */
export async function usableLink(db: Db, tokenOrLink: string, now: number) {
  const found = await findLink(db, tokenOrLink);
  if (found === null)
    throw new Refusal("link_invalid", "This link doesn't work. Ask the person who sent it for a new one.", {
      kind: "not_found",
    });
  const state = stateOfLink(found.link, now);
  if (state !== "open") throw new Refusal(`link_${state}`, closedWords[state]);
  if (found.course.archived_at !== null) throw courseArchived();
  if (!found.course.published)
    throw new Refusal(
      "course_not_open",
      "This course isn't open yet. Keep the link and try again when your instructor says so.",
    );
  return found;
}

/** The links for the API, in the given order. */
export async function linksOf(db: Db, rows: readonly CourseLinksTable[], now: number): Promise<CourseLink[]> {
  const people = await peopleByIds(
    db,
    rows.map((row) => row.made_by),
  );
  return rows.map((row) => ({
    linkId: row.id,
    courseId: row.course_id,
    label: row.label,
    role: row.role,
    sectionId: row.section_id ?? null,
    state: stateOfLink(row, now),
    uses: row.uses,
    usesMax: row.uses_max,
    madeBy: people.get(row.made_by)?.name ?? "",
    madeAt: row.made_at,
    expiresAt: row.expires_at,
    revokedAt: row.revoked_at,
  }));
}
