/** Who may download a person's data. */
import { withFact } from "#kernel/access/explain-policy.ts";
import {
  allow,
  allowIf,
  both,
  denyNotFound,
  isAdministration,
  isPerson,
  type Policy,
  signedInPolicy,
} from "#kernel/declare/policy.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import { signedInThemselves } from "../policy.ts";
import type { IdentityTables } from "../tables.ts";

/**
 * You for your own data, and admins for everyone's. Only people who are signed in, so that a stolen token can't take
 * all of it.
 */
export const exportsPerson: Policy<{ readonly personId?: string | undefined }> = {
  claim: "asks for their own data, or is an admin, and is signed in without an access token",
  async decide(question) {
    const themselves = await signedInThemselves.decide(question);
    const { actor, input } = question;
    if (!themselves.allowed || actor.kind !== "person") return themselves;
    const isOwn = input.personId === undefined || input.personId === actor.personId;
    return both(
      themselves,
      allowIf(isOwn || actor.roles.includes("admin"), "You can only export your own data."),
    );
  },
};

const exportById = prepared<IdentityTables>()((db, p: Parameter<{ id: string }>) =>
  db
    .selectFrom("person_exports")
    .innerJoin("people", "people.id", "person_exports.person_id")
    .select(["person_exports.person_id as personId", "asked_by as askedBy", "expires_at as expiresAt"])
    .where("person_exports.id", "=", p("id")),
);

/** The person who started the export, while it is valid and they'd still be allowed to start it. */
export const beganExport = signedInPolicy<{ readonly exportId: string }>(
  "started this export",
  async ({ actor, input, database, now }) => {
    const [row] = await exportById(database, { id: input.exportId });
    const isOwn = row !== undefined && isPerson(actor, row.askedBy);
    const isValid =
      isOwn && row.expiresAt > now && (isPerson(actor, row.personId) || isAdministration(actor));
    const decision = isValid ? allow : denyNotFound("export");
    return withFact(decision, "export", input.exportId, { exists: row !== undefined, own: isOwn });
  },
);
