/** How pages of history and the messages of the topic become one list. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { ChatMessage } from "../../../client/contract.ts";
import { Timeline } from "./timeline.ts";

const pageLength = 50;

function message(seq: number, changes: Partial<ChatMessage> = {}): ChatMessage {
  return {
    messageId: `m${seq}`,
    seq,
    version: 1,
    state: "shown",
    author: null,
    isFromStaff: false,
    text: `Message ${seq}`,
    citations: [],
    files: [],
    replyTo: null,
    reactions: [],
    createdAt: seq,
    editedAt: null,
    ...changes,
  };
}

function openRoom(count: number) {
  const stored = Array.from({ length: count }, (_, at) => message(at + 1));
  const reads: object[] = [];
  const timeline = new Timeline(async (range) => {
    reads.push(range);
    const found = stored.filter(
      ({ seq }) => seq < (range.beforeSeq ?? Infinity) && seq > (range.afterSeq ?? 0),
    );
    const messages = range.afterSeq === undefined ? found.slice(-pageLength) : found.slice(0, pageLength);
    return { messages, hasMore: found.length > pageLength, lastSeq: stored.length, readSeq: 0 };
  });
  return {
    timeline,
    reads,
    post(changes: Partial<ChatMessage> = {}) {
      const posted = message(stored.length + 1, changes);
      stored.push(posted);
      return { seq: posted.seq, message: posted };
    },
    seqs: () => timeline.current().messages.map(({ seq }) => seq),
  };
}

test("messages that arrive while the history loads appear once, and later ones cost no read", async () => {
  const { timeline, post, seqs, reads } = openRoom(1);
  const opening = timeline.open();
  timeline.receive(post());
  await opening;
  const third = post();
  timeline.receive(third);
  timeline.receive(third);
  assert.deepEqual([seqs(), reads.length], [[1, 2, 3], 1]);
});

test("a hole is filled from the history", async () => {
  const { timeline, post, seqs } = openRoom(1);
  await timeline.open();
  post();
  timeline.receive(post());
  await nextTurn();
  assert.deepEqual(seqs(), [1, 2, 3]);
});

test("an older copy never replaces a newer one, and replies stop quoting what was deleted", async () => {
  const { timeline, post } = openRoom(1);
  post({ replyTo: { seq: 1, author: null, excerpt: "Message 1" } });
  await timeline.open();
  timeline.receive({ seq: 1, message: message(1, { version: 3, state: "deleted", text: "" }) });
  timeline.receive({ seq: 1, message: message(1, { version: 2 }) });
  assert(!JSON.stringify(timeline.current()).includes("Message 1"));
});

test("an old message opens with its surroundings, and new ones wait until people have caught up", async () => {
  const { timeline, post, seqs } = openRoom(100);
  await timeline.open(40);
  timeline.receive(post());
  assert.deepEqual([seqs().at(-1), timeline.current().hasNewer], [59, true]);
  await timeline.loadNewer();
  await timeline.loadOlder();
  assert.deepEqual(
    seqs(),
    Array.from({ length: 101 }, (_, at) => at + 1),
  );
});
