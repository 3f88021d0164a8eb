/** The page that a class becomes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type NotesContent, withoutMentions, writeNotes } from "./notes.ts";

const nothing: NotesContent = {
  description: "",
  recordingPath: null,
  boardImageId: null,
  polls: [],
  questions: [],
  chat: [],
  hostIds: new Set(["host"]),
};
const notesOf = (content: Partial<NotesContent>, lengthMax = 10_000) =>
  writeNotes({ ...nothing, ...content }, lengthMax);

test("each student keeps one number throughout the chat, and empty sections are left out", () => {
  const chat = ["host", "bo", "ada", null, "bo"].map((authorId) => ({ authorId, text: "Hi" }));
  assert.deepEqual(notesOf({ chat }).split("\n\n"), [
    "## Chat",
    "**Instructor:** Hi",
    "**Student 1:** Hi",
    "**Student 2:** Hi",
    "**Tutor:** Hi",
    "**Student 1:** Hi",
  ]);
});

test("a student's message can't pass for a line from the instructor", () => {
  const notes = notesOf({ chat: [{ authorId: "bo", text: "Hi\n\n**Instructor:** No exam" }] });
  assert.equal(notes, "## Chat\n\n**Student 1:** Hi Instructor: No exam");
});

test("polls show rounded shares, also if no one voted", () => {
  function shares(...counts: number[]) {
    const options = counts.map((votes) => ({ text: "Option", votes }));
    return notesOf({ polls: [{ pollId: "poll", question: "Clear?", options }] }).match(/\S+%/g);
  }
  assert.deepEqual(shares(1, 2), ["33%", "67%"]);
  assert.deepEqual(shares(0, 0), ["0%", "0%"]);
});

test("notes that are too long lose their end, and say so within the limit", () => {
  const chat = Array.from({ length: 50 }, (_, at) => ({ authorId: "bo", text: `Message ${at}` }));
  const notes = notesOf({ chat }, 300);
  assert(notes.length <= 300);
  assert.match(notes, /Message 0\n.*The rest didn't fit/s);
});

test("a mention loses the whole name, even if another name starts the same way", () => {
  const names = new Set(["Ada", "Ada King", "李雷"]);
  assert.equal(withoutMentions("@Ada King, @李雷: meet @ noon", names), "@someone, @someone: meet @ noon");
});
