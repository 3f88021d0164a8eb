/** Applies the lines of an import of people. People who have changed since the preview are skipped and reported. */

import { hasRole } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Applier } from "#kernel/imports/spec.ts";
import { revokeAccessTokensOf } from "../access-tokens/access-tokens.ts";
import { renewLinksOfNewAdmin } from "../access-tokens/admins-by-token.ts";
import { personActivated, personAdded, personDeactivated, personUpdated } from "../events.ts";
import { insertInvitation, mailInvitation } from "../invitations/invitations.ts";
import { isAdmin, personIdOfEmail, setRoles, tryInsertPerson, updatePersonRow } from "../people/people.ts";
import { isNumberTaken, studentNumberTaken } from "../people/student-numbers.ts";
import { closeLinks } from "../personal-data/close-account.ts";
import { revokeSessionsOf } from "../sessions/sessions.ts";
import type { IdentityTables, PeopleImportRowsTable, PeopleImportsTable } from "../tables.ts";
import { rolesOfText } from "./schema.ts";
import { unlessAllowed } from "./still-allowed.ts";

/** A row of the file changes a dozen rows at most, or a few more for someone with many sessions. */
const linesPerStepMax = 32;
const sessionsPerStepMax = 50;

type Line = PeopleImportRowsTable;
type ImportStep = Step<IdentityTables>;

export const peopleApplier: Applier<IdentityTables, PeopleImportsTable, Line> = {
  problem: unlessAllowed(hasRole("admin")),
  pending: (lines, row) => lines.where("position", ">=", row.rows_applied).limit(linesPerStepMax),
  async apply(step, row, lines) {
    const results: Partial<Line>[] = [];
    let ended = 0;
    for (const line of lines) {
      const { sessions = 0, ...result } = await applyLine(step, line, row.by_mail);
      results.push(result);
      ended += sessions;
      if (ended > sessionsPerStepMax) break;
    }
    return results;
  },
  advance: (_row, position) => ({ rows_applied: position + 1 }),
};

interface Applied extends Partial<Line> {
  /** How many sessions were ended. Each is a changed row. */
  readonly sessions?: number;
}

const applied: Applied = {};
const skip = (reason: string): Applied => ({ skipped: reason });
const changedMeanwhile = skip("This person changed after the preview. Import the file again to compare.");

async function applyLine(step: ImportStep, line: Line, byMail: boolean): Promise<Applied> {
  switch (line.outcome) {
    case "add":
      return add(step, line, byMail);
    case "change":
      return change(step, line, byMail);
    case "same":
      return remember(step, line);
    case "deactivate":
      return deactivate(step, line);
    case "kept":
    case "invalid":
      return applied;
  }
}

async function add(step: ImportStep, line: Line, byMail: boolean): Promise<Applied> {
  const { tx, now, newId, emit } = step;
  const person = { name: line.name, email: line.email, roles: rolesOfText(line.roles), passwordHash: null };
  if (await isNumberTaken(tx, line.student_number, null)) return skip(studentNumberTaken);
  const added = await tryInsertPerson(
    tx,
    { id: newId(), ...person, studentNumber: line.student_number },
    now,
  );
  if (added === null) return skip("Someone with this email address was added after the preview.");
  const invitation = await insertInvitation(tx, { id: newId(), personId: added.id, now });
  if (byMail) await mailInvitation(step, invitation);
  emit(personAdded, { personId: added.id });
  await remember(step, { ...line, person_id: added.id });
  return { person_id: added.id };
}

async function change(step: ImportStep, line: Line, byMail: boolean): Promise<Applied> {
  const { tx, emit } = step;
  const before = await unchanged(step, line);
  if (before === null) return changedMeanwhile;
  if (await isNumberTaken(tx, line.student_number, before.id)) return skip(studentNumberTaken);
  await updatePersonRow(tx, before.id, {
    sortName: line.name,
    active: true,
    student_number: line.student_number ?? undefined,
  });
  const roles = rolesOfText(line.roles);
  if (roles.includes("admin") && !(await isAdmin(tx, before.id)))
    await renewLinksOfNewAdmin(step, { id: before.id, hasJoined: before.password_hash !== null }, byMail);
  await setRoles(tx, before.id, roles);
  if (!before.active) emit(personActivated, { personId: before.id });
  emit(personUpdated, { personId: before.id });
  return remember(step, line);
}

async function deactivate(step: ImportStep, line: Line): Promise<Applied> {
  const { tx, emit } = step;
  const before = await unchanged(step, line);
  if (before === null) return changedMeanwhile;
  if (await isAdmin(tx, before.id)) return skip("An import can't deactivate an admin.");
  await tx
    .updateTable("people")
    .set({ active: false, version: before.version + 1 })
    .where("id", "=", before.id)
    .execute();
  const sessions = await revokeSessionsOf(step, before.id, null);
  const tokens = await revokeAccessTokensOf(step, before.id);
  await closeLinks(tx, before.id);
  await tx
    .updateTable("people_roster")
    .set({ deactivated: true })
    .where("person_id", "=", before.id)
    .execute();
  emit(personDeactivated, { personId: before.id });
  return { sessions: sessions + tokens };
}

/** The person as in the preview, or null if they have changed since. */
async function unchanged({ tx }: ImportStep, line: Line) {
  if (line.person_id === null) return null;
  const row = await tx
    .selectFrom("people")
    .select(["id", "active", "version", "password_hash"])
    .where("id", "=", line.person_id)
    .executeTakeFirst();
  return row !== undefined && row.version === line.person_version ? row : null;
}

/** Saves what this file says about the person, to compare it with the next one. */
async function remember({ tx }: ImportStep, line: Line): Promise<Applied> {
  const personId = line.person_id ?? (await personIdOfEmail(tx, line.email));
  if (personId === null) return applied;
  const imported = {
    import_id: line.import_id,
    name: line.said_name,
    roles: line.said_roles,
    deactivated: false,
  };
  await tx
    .insertInto("people_roster")
    .values({ person_id: personId, ...imported })
    .onConflict((conflict) => conflict.column("person_id").doUpdateSet(imported))
    .execute();
  return applied;
}
