/** The API's types for the audit trail. Times are milliseconds UTC. */
import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import type { AuditEntry as KeptEntry } from "#kernel/audit/audit.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { type NamedThing, nameThings } from "#kernel/declare/things.ts";
import { idField } from "./schema.ts";

const nameLengthMax = 200;
const instant = z.int().nonnegative();
const transportField = z.enum(["http", "grpc", "cli", "internal"]).meta({ id: "AuditTransport" });

/** Add these to the input of reads of the trail. All given filters must match. */
export const auditFilterFields = {
  actor: z
    .string()
    .max(nameLengthMax)
    .optional()
    .meta({ description: "Return only actions by this actor: person:<id>, system:<name> or anonymous." }),
  personId: z
    .string()
    .min(1)
    .max(64)
    .optional()
    .meta({ description: "Return only actions by or about this person, including signing in." }),
  subjectId: z
    .string()
    .min(1)
    .max(64)
    .optional()
    .meta({ description: "Return only actions about the person or thing with this id." }),
  operation: z.string().max(nameLengthMax).optional().meta({
    description:
      "Return only this command, such as courses.createCourse, or all commands of an area, such as courses.",
  }),
  from: instantField("start", "The start of the period.").optional(),
  until: instantField("end", "The end of the period. Not included.").optional(),
  transport: transportField.optional().meta({ description: "Return only actions made this way." }),
  outcome: z
    .string()
    .max(nameLengthMax)
    .optional()
    .meta({ description: "Return only `done`, only `refused`, or only refusals with this error code." }),
} as const;

/** Refuses an empty time range. */
export function requireRange({
  from,
  until,
}: {
  from?: number | undefined;
  until?: number | undefined;
}): void {
  if (from !== undefined && until !== undefined && until <= from)
    throw invalidField("until", "The end must be after the beginning.");
}

const AuditSubject = z
  .object({
    field: z.string().meta({ description: "The field of the command, such as `studentId`." }),
    id: z.string(),
    kind: z
      .string()
      .nullable()
      .meta({ description: "The kind, such as `person`, `course` or `material`. Null if unknown." }),
    name: z.string().nullable().meta({ description: "The current name. Null if it no longer exists." }),
    courseId: z.string().nullable().meta({ description: "The course it's in." }),
  })
  .meta({ id: "AuditSubject" });

export const AuditEntry = z
  .object({
    id: idField,
    at: instant,
    actor: z.string().meta({ description: "person:<id>, system:<name> or anonymous." }),
    actorName: z.string().nullable().meta({ description: "The person's current name. Otherwise null." }),
    operation: z.string().meta({ description: "The command, such as courses.createCourse." }),
    subject: z
      .record(z.string(), z.string())
      .meta({ description: "The ids in the command by field name, and an AI assistant's `host`." }),
    about: z.array(AuditSubject).meta({ description: "The same ids, with their names." }),
    outcome: z.string().meta({ description: "`done`, or the error code." }),
    requestId: z.string(),
    transport: transportField.meta({ description: "How the command was sent." }),
    address: z.string().nullable().meta({ description: "The network address it came from." }),
    agent: z.string().nullable().meta({ description: "The name that the client sends." }),
  })
  .meta({ id: "AuditEntry" });
export type AuditEntry = z.output<typeof AuditEntry>;

/** Entries with the names of all people and things in them. `subjectId` and `personId` are what was searched for. */
export async function namedEntries(
  database: Database,
  slices: readonly Slice[],
  found: readonly KeptEntry[],
  {
    subjectId,
    personId,
  }: { readonly subjectId?: string | undefined; readonly personId?: string | undefined },
): Promise<AuditEntry[]> {
  const ids = found.flatMap(({ actor, subject }) => [personIdOf(actor) ?? [], Object.values(subject)].flat());
  const things = await nameThings(database, slices, ids);
  const hidden = await ownerless(database, slices, things);
  const entries = found.flatMap((entry) => {
    if (!Object.values(entry.subject).some((id) => hidden.has(id))) return [entry];
    const subject = withoutOwner(entry.subject, things, hidden);
    // Finding an entry by person or by submission would reveal who submitted what.
    const actorId = personIdOf(entry.actor);
    const isFound =
      (subjectId === undefined || Object.values(subject).includes(subjectId)) &&
      (personId ?? actorId) === actorId;
    // What the student did themselves, such as requesting a regrade, has their name and address.
    return isFound && entry.subject.studentId !== actorId ? [{ ...entry, subject }] : [];
  });
  return entries.map(({ origin, ...entry }) => ({
    ...entry,
    ...origin,
    actorName: things.get(personIdOf(entry.actor) ?? "")?.title ?? null,
    about: Object.entries(entry.subject).map(([field, id]) => {
      const thing = things.get(id);
      return {
        field,
        id,
        kind: thing?.kind ?? null,
        name: thing?.title ?? null,
        courseId: thing?.courseId ?? null,
      };
    }),
  }));
}

/** The things whose owner must stay hidden: submissions that are graded anonymously. */
async function ownerless(
  database: Database,
  slices: readonly Slice[],
  things: ReadonlyMap<string, NamedThing>,
): Promise<ReadonlySet<string>> {
  const kinds = new Map(slices.flatMap(({ things: all }) => all ?? []).map((each) => [each.kind, each]));
  const hidden = new Set<string>();
  for (const [id, { kind }] of things) if (await kinds.get(kind)?.hidesOwner?.(database, id)) hidden.add(id);
  return hidden;
}

/** The subject of a command about anonymous work, without the submission and anyone who may have written it. */
function withoutOwner(
  subject: Readonly<Record<string, string>>,
  things: ReadonlyMap<string, NamedThing>,
  hidden: ReadonlySet<string>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(subject).filter(([, id]) => {
      const kind = things.get(id)?.kind;
      return kind !== undefined && kind !== "person" && !hidden.has(id);
    }),
  );
}

function personIdOf(actor: string): string | null {
  return actor.startsWith("person:") ? actor.slice("person:".length) : null;
}
