/**
 * Everyone in a course reads its websites, and people who teach it change them. Every instructor can read the school's
 * library and add to it. There, only admins and the person who added a website can change it.
 */

import type { CourseAccess } from "#contributions/membership.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import {
  allowIf,
  type Decision,
  denyNotFound,
  hasRole,
  isAdministration,
  isPerson,
  type SignedInQuestion,
  signedInPolicy,
} from "#kernel/declare/policy.ts";
import { decideInCourse, onlyMembers, onlyStaff, teaches } from "#slices/courses/api.ts";
import { inLibrary, type WebsitesTable, type WebsitesTables } from "./tables.ts";
import { keptWebsites } from "./website/websites.ts";

/** `access` is null in the library. */
export interface InPlace {
  readonly courseId: string;
  readonly access: CourseAccess | null;
}

export interface FoundWebsite extends InPlace {
  readonly website: WebsitesTable;
}

/** Lyceum itself, admins and instructors. */
export const usesLibrary = hasRole("instructor", "admin");

/** Whether someone who can see a website also sees its runs. */
export function seesRuns({ access }: InPlace): boolean {
  return access === null || teaches(access);
}

export function mayChange(actor: Actor, { access, website }: FoundWebsite): boolean {
  return access === null ? isAdministration(actor) || isPerson(actor, website.created_by) : teaches(access);
}

type Rule = typeof onlyMembers;

async function decideInPlace(
  question: SignedInQuestion,
  { courseId, noun }: { courseId: string; noun: string },
  rule: Rule,
): Promise<Decision<InPlace>> {
  if (courseId !== inLibrary) return decideInCourse(question, { courseId, noun }, rule);
  const decision = await usesLibrary.decide(question);
  if (decision.allowed) return { ...decision, found: { courseId, access: null } };
  return noun === "course" ? decision : denyNotFound(noun);
}

function placePolicy(claim: string, rule: Rule) {
  return signedInPolicy<{ readonly courseId?: string | undefined }, InPlace>(claim, (question) =>
    decideInPlace(question, { courseId: question.input.courseId ?? inLibrary, noun: "course" }, rule),
  );
}

export const seesPlace = placePolicy("is in the course; for the library, is an instructor", onlyMembers);
export const addsWebsites = placePolicy("teaches the course; for the library, is an instructor", onlyStaff);

async function decideAbout(
  question: SignedInQuestion,
  { websiteId, ...about }: { websiteId: string | undefined; noun: string },
  rule: Rule,
): Promise<Decision<FoundWebsite>> {
  if (websiteId === undefined) return denyNotFound(about.noun);
  const website = await keptWebsites(question.database).where("id", "=", websiteId).executeTakeFirst();
  if (website === undefined) return denyNotFound(about.noun);
  const decision = await decideInPlace(question, { ...about, courseId: website.course_id }, rule);
  return decision.allowed ? { ...decision, found: { ...decision.found, website } } : decision;
}

function websitePolicy(claim: string, rule: Rule) {
  return signedInPolicy<{ readonly websiteId: string }, FoundWebsite>(claim, (question) =>
    decideAbout(question, { websiteId: question.input.websiteId, noun: "website" }, rule),
  );
}

export const seesWebsite = websitePolicy(
  "is in the website's course; in the library, is an instructor",
  onlyMembers,
);
export const inspectsWebsite = websitePolicy(
  "teaches the website's course; in the library, is an instructor",
  onlyStaff,
);

export const changesWebsite = signedInPolicy<{ readonly websiteId: string }, FoundWebsite>(
  "teaches the website's course; in the library, added it or is an admin",
  async (question) => {
    const decision = await inspectsWebsite.decide(question);
    if (!decision.allowed) return decision;
    const owned = allowIf(
      mayChange(question.actor, decision.found),
      "Only admins and the person who added this website can change it.",
    );
    return owned.allowed ? decision : owned;
  },
);

export const readsPage = signedInPolicy<{ readonly pageId: string }, FoundWebsite>(
  "is in the page's course; in the library, is an instructor",
  async (question) => {
    const websiteId = await websiteOfArticle(question.database, question.input.pageId);
    return decideAbout(question, { websiteId, noun: "page" }, onlyMembers);
  },
);

async function websiteOfArticle(database: Database, pageId: string): Promise<string | undefined> {
  const page = await tablesOf<WebsitesTables>(database)
    .selectFrom("web_pages")
    .select("website_id")
    .where("id", "=", pageId)
    .where("edition", "!=", "")
    .executeTakeFirst();
  return page?.website_id;
}
