/** `npm run check` refuses an event that nothing emits, however else the code mentions it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventProblems } from "./emitted-events.ts";

const declared = { "notes/events.ts": 'export const noteAdded = eventType<{ id: string }>("note.added");' };
const silent = [
  'notes/events.ts: "note.added" is never emitted. Pass it to emit, or delete it and what follows it.',
];

test("an event that its slice emits is fine", () => {
  for (const code of [
    "emit(noteAdded, { id })",
    "step.emit(noteAdded, { id })",
    "emit(isNew ? noteAdded : noteChanged, { id })",
  ])
    assert.deepEqual(eventProblems({ ...declared, "notes/add-note.ts": code }), [], code);
});

test("following an event or naming it doesn't emit it", () => {
  for (const code of [
    "on([noteAdded], ({ id }) => id)",
    "const followed = [noteAdded]; emit(noteChanged, { type: noteAdded.type })",
    "save(); // emit(noteAdded, { id })",
    'const example = "emit(noteAdded, { id })"',
  ])
    assert.deepEqual(eventProblems({ ...declared, "notes/add-note.ts": code }), silent, code);
});

test("tests and other slices don't count", () => {
  for (const file of ["notes/notes.test.ts", "notes/fixtures.ts", "notes/testing.ts", "talks/add-talk.ts"])
    assert.deepEqual(eventProblems({ ...declared, [file]: "emit(noteAdded, { id })" }), silent, file);
});

test("a subscriber can't declare the event that it wants to follow", () => {
  const follows = 'on([eventType("note.added")], read)';
  assert.deepEqual(eventProblems({ "notes/events.ts": follows }), silent);
  assert.deepEqual(
    eventProblems({
      ...declared,
      "notes/add-note.ts": "emit(noteAdded, { id })",
      "talks/on-notes.ts": follows,
    }),
    ['talks/on-notes.ts: "note.added" is declared twice. Import it from its slice.'],
  );
});
