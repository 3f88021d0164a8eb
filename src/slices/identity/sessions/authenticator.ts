/** Turns a token into an actor. The seal is opened outside of transactions, and the row is read inside each. */

import type { JsonObject } from "#base/json.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import type { Database } from "#engines/store/port.ts";
import type { Authenticator } from "#kernel/access/authenticator.ts";
import {
  type Actor,
  assistantOf,
  type Person,
  previewedStudentId,
  type SchoolRole,
  type SessionScope,
} from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import { lastFourOf, looksLikeAccessToken, splitAccessToken } from "../access-tokens/access-tokens.ts";
import { holds, rolesInScope } from "../policy.ts";
import { requireAssistantAllowed } from "../school/school.ts";
import type { IdentityTables } from "../tables.ts";

/**
 * Accepts the tokens of sessions and programs. The sealer remembers what it has opened, so reading one again is cheap.
 */
export function createAuthenticator(tokens: TokenSealer): Authenticator {
  return {
    async verify(token, now) {
      const claims = looksLikeAccessToken(token)
        ? await openAccessToken(tokens, token, now)
        : await tokens.open("session", token, now);
      if (claims === null) throw invalid("This token is not valid or has expired. Sign in again.");
      return { sessionId: String(claims.sid), expiresAt: Number(claims.until) };
    },

    actorOf: actorOfSession,
  };
}

/** The part of authentication that needs no key, for processes that only get a token's claims and never the token itself. */
export const actorOfSession: Authenticator["actorOf"] = async (database, { sessionId }, now) => {
  // Nearly all calls come from people's sessions, so these come first and usually take a single query.
  const rows = await sessionRows(database, sessionId);
  if (rows.length === 0) {
    const program = actorOfToken(await byAccessToken(database, { id: sessionId }), { sessionId, now });
    const assistant = assistantOf(program);
    if (assistant !== undefined) await requireAssistantAllowed(database, assistant.host);
    return program;
  }
  const [row] = rows;
  if (row === undefined || !holds(row, now)) throw invalid("This session has ended. Sign in again.");
  const actor: Person = {
    ...actorOfRows(sessionId, row, rows),
    ...(row.untrusted_credential != null && { isLocked: true }),
  };
  if ((row.view_until ?? 0) <= now) return actor;
  const { view_person_id: personId, view_course_id: courseId } = row;
  if (personId !== null) return viewOf(database, actor, { personId, courseId });
  return courseId === null ? actor : previewOf(actor, courseId);
};

const sessionRows = oncePerSnapshot((database, id: string) => bySession(database, { id }));

/** One row per role of the person, or one with null if there is none. */
const bySession = prepared<IdentityTables>()((db, p: Parameter<{ id: string }>) =>
  db
    .selectFrom("sessions")
    .innerJoin("people", "people.id", "sessions.person_id")
    .leftJoin("person_roles", "person_roles.person_id", "people.id")
    .selectAll("sessions")
    .select(["people.id as personId", "people.active as active", "person_roles.role as role"])
    .where("sessions.id", "=", p("id")),
);

const byAccessToken = prepared<IdentityTables>()((db, p: Parameter<{ id: string }>) =>
  db
    .selectFrom("access_tokens")
    .innerJoin("people", "people.id", "access_tokens.person_id")
    .leftJoin("person_roles", "person_roles.person_id", "people.id")
    .select([
      "people.id as personId",
      "people.active as active",
      "access_tokens.scope as scope",
      "access_tokens.expires_at as ends_at",
      "access_tokens.revoked_at as revoked_at",
      "access_tokens.limits as limits",
      "person_roles.role as role",
    ])
    .where("access_tokens.id", "=", p("id")),
);

/** The person that a program acts for, with the limits of its token. */
function actorOfToken(
  rows: Awaited<ReturnType<typeof byAccessToken>>,
  { sessionId, now }: { readonly sessionId: string; readonly now: number },
): Person {
  const [row] = rows;
  if (row === undefined || !holds(row, now)) throw invalid("This session has ended. Sign in again.");
  const actor = { ...actorOfRows(sessionId, row, rows), isProgram: true } as const;
  return row.limits === null ? actor : { ...actor, limits: row.limits };
}

const rolesOfPerson = prepared<IdentityTables>()((db, p: Parameter<{ id: string }>) =>
  db
    .selectFrom("people")
    .leftJoin("person_roles", "person_roles.person_id", "people.id")
    .select(["people.id as personId", "person_roles.role as role"])
    .where("people.id", "=", p("id")),
);

/** The actor that `viewer` views as, or `viewer` if that is no longer allowed or the other person is gone. */
async function viewOf(
  database: Database,
  viewer: Person,
  { personId, courseId }: { readonly personId: string; readonly courseId: string | null },
): Promise<Actor> {
  const rows = await rolesOfPerson(database, { id: personId });
  // Whether someone still teaches the course is up to its own policy (`loadCourseAccess`).
  if (rows.length === 0 || (courseId === null && !viewer.roles.includes("admin"))) return viewer;
  // Within a course, the person is viewed as a student, whatever else they are.
  const scope = courseId === null ? "full" : "student";
  const view = { viewerId: viewer.personId, courseId };
  return { ...actorOfRows(viewer.sessionId, { personId, scope }, rows), view };
}

/** A new student of the course. Whether `viewer` still teaches it is up to `loadCourseAccess`. */
function previewOf({ personId: viewerId, sessionId, roles }: Person, courseId: string): Person {
  const view = { viewerId, courseId, preview: { byAdmin: roles.includes("admin") } };
  return {
    kind: "person",
    personId: previewedStudentId,
    sessionId,
    scope: "student",
    roles: ["student"],
    view,
  };
}

/** The actor with all rights of a person, to explain what they can do. Null if there is none. */
export async function actorOfPerson(database: Database, personId: string): Promise<Actor | null> {
  const rows = await rolesOfPerson(database, { id: personId });
  if (rows.length === 0) return null;
  return { ...actorOfRows("", { personId, scope: "full" }, rows), isExplained: true };
}

function actorOfRows(
  sessionId: string,
  { personId, scope }: { readonly personId: string; readonly scope: SessionScope },
  rows: readonly { readonly role: SchoolRole | null }[],
): Person {
  const roles = rows.flatMap(({ role }) => (role === null ? [] : [role]));
  return { kind: "person", personId, sessionId, scope, roles: rolesInScope(roles, scope) };
}

async function openAccessToken(tokens: TokenSealer, token: string, now: number): Promise<JsonObject | null> {
  const { sealed, lastFour } = splitAccessToken(token);
  const claims = await tokens.open("access-token", sealed, now);
  return claims !== null && lastFourOf(String(claims.sid)) === lastFour ? claims : null;
}

function invalid(message: string): Refusal {
  return new Refusal("unauthenticated", message);
}
