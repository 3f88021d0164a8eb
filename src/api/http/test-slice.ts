/** A small slice for tests of this transport: notes with sign-in, to test cookies, keys and errors. */

import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { hourMs } from "#base/time-units.ts";
import type { Authenticator } from "#kernel/access/authenticator.ts";
import { text } from "#kernel/declare/column.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { anyone, personOf, signedIn, systemOnly } from "#kernel/declare/policy.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { Archive, textEntry } from "#kernel/files/archive.ts";
import { FileReference, uploadIdField } from "#kernel/files/held-blobs.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import type { TicketDependencies, TicketedRead } from "#kernel/run/read-tickets.ts";
import { withoutHistory } from "#kernel/schema/difference.ts";
import type { TestKernel } from "#kernel/testing.ts";

const tables = declareTables({
  notes: table({
    columns: { id: text, owner: text, title: text, file: text.orNull },
    key: ["id"],
    personal: ["owner"],
    person: { inView: true },
  }),
});
type Tables = RowsOf<typeof tables>;

const operation = operationFor<Tables>();

const Note = z
  .object({ id: z.string(), title: z.string(), file: FileReference.nullable() })
  .meta({ id: "Note", description: "Someone's note." });

const signIn = operation({
  name: "notes.signIn",
  kind: "command",
  summary: "Opens a session.",
  input: z.strictObject({ name: z.string().min(1).max(20) }),
  output: z.object({ personId: z.string(), token: z.string() }),
  policy: anyone,
  refusals: { unknown_name: "unauthenticated" },
  async handle({ input }) {
    if (input.name === "stranger")
      throw new Refusal("unknown_name", "No one here has this name.", { kind: "unauthenticated" });
    return { personId: input.name };
  },
  secrets: {
    token: ({ output, now, services }) =>
      services.tokens.seal("test-session", { personId: output.personId }, now + hourMs),
  },
});

const signOut = operation({
  name: "notes.signOut",
  kind: "command",
  summary: "Ends the session.",
  input: z.strictObject({}),
  output: z.object({}),
  policy: signedIn,
  async handle() {
    return {};
  },
});

const makeNote = operation({
  name: "notes.makeNote",
  kind: "command",
  summary: "Creates a note.",
  input: z.strictObject({
    title: z.string().min(1).max(2_000),
    weight: z.int().min(1).max(9).default(1),
    kind: z.enum(["short", "long"]).optional(),
  }),
  output: Note,
  policy: signedIn,
  refusals: { note_exists: "conflict" },
  examples: [{ summary: "A short note", input: { title: "Bread & <milk>" } }],
  async handle({ input, actor, tx, newId }) {
    const known = await tx.selectFrom("notes").select("id").where("title", "=", input.title).execute();
    if (known.length > 0)
      throw new Refusal("note_exists", "There is already a note with this title.", { kind: "conflict" });
    const row = { id: newId(), owner: personOf(actor).personId, title: input.title, file: null };
    await tx.insertInto("notes").values(row).execute();
    return { id: row.id, title: row.title, file: null };
  },
});

const attachFile = operation({
  name: "notes.attachFile",
  kind: "command",
  accepts: "blob",
  summary: "Creates a note from a file.",
  input: z.strictObject({ title: z.string(), uploadId: uploadIdField }),
  output: Note,
  policy: signedIn,
  async handle({ input, actor, tx, newId, blob, blobs }) {
    if (blob === null) throw new Refusal("invalid_input", "The file is missing.");
    const id = newId();
    await blobs.hold(blob, `notes:${id}`);
    const { fileName, mediaType, bytes, sha256 } = blob;
    const file = { fileName, mediaType, bytes, sha256 };
    const owner = personOf(actor).personId;
    await tx
      .insertInto("notes")
      .values({ id, owner, title: input.title, file: JSON.stringify(file) })
      .execute();
    return { id, title: input.title, file };
  },
});

const listNotes = operation({
  name: "notes.listNotes",
  kind: "read",
  returns: "blobs",
  summary: "Lists your notes.",
  input: z.strictObject({ ...pageFields, titles: z.array(z.string()).optional() }),
  output: pageOf(Note),
  policy: signedIn,
  async handle({ input, actor, db }) {
    let query = db.selectFrom("notes").selectAll().where("owner", "=", personOf(actor).personId);
    if (input.titles !== undefined) query = query.where("title", "in", input.titles);
    const rows = await query.orderBy("id").limit(input.limit).execute();
    return { items: rows.map(noteOf), nextCursor: null };
  },
});

const getNoteFile = operation({
  name: "notes.getNoteFile",
  kind: "read",
  returns: "blob",
  summary: "Returns the file of a note.",
  input: z.strictObject({ id: z.string() }),
  output: FileReference,
  policy: signedIn,
  async handle({ input, actor, db }) {
    const row = await db
      .selectFrom("notes")
      .selectAll()
      .where("id", "=", input.id)
      .where("owner", "=", personOf(actor).personId)
      .executeTakeFirst();
    const file = row === undefined ? null : noteOf(row).file;
    if (file === null) throw new Refusal("not_found", "There is no note with this id and a file.");
    return file;
  },
});

const exportNotes = operation({
  name: "notes.exportNotes",
  kind: "read",
  returns: "text",
  summary: "Returns your notes as text.",
  input: z.strictObject({}),
  output: TextFile,
  policy: signedIn,
  async handle({ actor, db }) {
    const rows = await db
      .selectFrom("notes")
      .select("title")
      .where("owner", "=", personOf(actor).personId)
      .orderBy("id")
      .execute();
    const text = rows.map(({ title }) => `${title}\n`).join("");
    return { fileName: "notes.txt", mediaType: "text/plain", text };
  },
});

const downloadNotes = operation({
  name: "notes.downloadNotes",
  kind: "read",
  returns: "archive",
  summary: "Returns your files as a ZIP.",
  input: z.strictObject({}),
  output: Archive,
  policy: signedIn,
  async handle({ actor, db, now }) {
    const rows = await db
      .selectFrom("notes")
      .selectAll()
      .where("owner", "=", personOf(actor).personId)
      .where("file", "is not", null)
      .orderBy("id")
      .execute();
    const files = rows.flatMap((row) => noteOf(row).file ?? []);
    return {
      fileName: "notes.zip",
      entries: [
        textEntry("which.csv", "title\n", exactTime(now)),
        ...files.map(({ fileName, bytes, sha256 }, index) => ({
          path: `${index}/${fileName}`,
          bytes,
          sha256,
          text: null,
          modifiedAt: exactTime(now),
        })),
      ],
    };
  },
});

const echo = operation({
  name: "notes.echo",
  kind: "read",
  summary: "Returns its input.",
  input: z.strictObject({
    count: z.int().optional(),
    share: z.number().nullable().optional(),
    yes: z.boolean().optional(),
    tags: z.array(z.string()).optional(),
    numbers: z.array(z.int()).default([]),
    where: z.strictObject({ x: z.int() }).optional(),
    text: z.string().max(4_000).optional(),
    at: instantField("end", "A moment.").optional(),
  }),
  output: z.object({ json: z.string() }),
  policy: anyone,
  async handle({ input }) {
    return { json: JSON.stringify(input) };
  },
});

const breakDown = operation({
  name: "notes.breakDown",
  kind: "read",
  summary: "Always fails with a bug.",
  input: z.strictObject({}),
  output: z.object({}),
  policy: anyone,
  async handle() {
    throw new TypeError("the secret reason");
  },
});

const sweep = operation({
  name: "notes.sweep",
  kind: "command",
  summary: "Only for Lyceum itself.",
  input: z.strictObject({}),
  output: z.object({}),
  policy: systemOnly,
  async handle() {
    return {};
  },
});

function noteOf(row: Tables["notes"]): z.input<typeof Note> {
  return {
    id: row.id,
    title: row.title,
    file: row.file === null ? null : FileReference.parse(JSON.parse(row.file)),
  };
}

/** A read that anyone can do and that names this file, for links without a session. */
export function openRead({ sha256 }: { readonly sha256: string }): TicketedRead {
  return { operation: "notes.echo", input: { numbers: [], text: sha256 }, claims: null, atLeast: 0 };
}

/** What creating links to files needs. */
export function partsOfLinks({ tokens, kernel }: TestKernel): TicketDependencies {
  return { tokens, store: kernel.store };
}

export const notesSlice: Slice = {
  name: "notes",
  grpcService: "NotesService",
  summary: "Notes for the tests.",
  operations: [
    signIn,
    signOut,
    makeNote,
    attachFile,
    listNotes,
    getNoteFile,
    downloadNotes,
    exportNotes,
    echo,
    breakDown,
    sweep,
  ],
  ...withoutHistory("notes", tables),
};

/** The session operations of the notes. */
export const notesSessions = {
  opens: ["notes.signIn"],
  ends: ["notes.signOut"],
  anonymous: ["notes.signIn"],
} as const;

/** A person, while the token of `notes.signIn` is valid. */
export function notesAuthenticator(tokens: TokenSealer): Authenticator {
  return {
    async verify(token, now) {
      const claims = await tokens.open("test-session", token, now);
      if (claims === null) throw new Refusal("unauthenticated", "This session has ended. Sign in again.");
      return { sessionId: String(claims.personId), expiresAt: now + 1 };
    },
    async actorOf(_database, { sessionId }) {
      return { kind: "person", personId: sessionId, sessionId, roles: ["student"], scope: "full" };
    },
  };
}
