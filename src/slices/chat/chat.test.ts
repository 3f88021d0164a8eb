/** Chat from the users' view. `test/all-slices` checks who reads what, merging, erasure and deleting a course. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { systemRandom } from "#base/random.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { tokenOf } from "#kernel/testing.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import type { Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { moderationSlice } from "../moderation/slice.ts";
import { notificationsSlice } from "../notifications/slice.ts";
import { createEmbeddedRoom, setBanned, setRoomClosed, transcriptOf } from "./api.ts";
import { personLimit } from "./messages/flood.ts";
import { readMessages } from "./messages/message-store.ts";
import { typingMs } from "./rooms/presence.ts";
import { chatSlice } from "./slice.ts";
import { chatOf } from "./testing.ts";

eachCourse("chat", [moderationSlice, notificationsSlice, consentSlice, chatSlice], (built) => {
  const notified = async (who: Persona, roomId: string) => {
    await built().test.kernel.settle();
    const { items } = await chatOf(built()).call<{ items: { kind: string; subjectId: string }[] }>(
      who,
      "notifications.listNotifications",
      {},
    );
    return items.filter(({ subjectId }) => subjectId === roomId).map(({ kind }) => kind);
  };

  test("listeners get whole messages in order, and after a break exactly those that they missed", async () => {
    const { createRoom, post, listen, call, messages } = chatOf(built());
    const roomId = await createRoom();
    const first = await listen("classmate", roomId);
    const { messageId } = await post("student", roomId, "Clear skies?");
    assert.partialDeepStrictEqual(await first.messages(1), [
      { seq: 1, text: "Clear skies?", author: { name: built().people.student.name }, isFromStaff: false },
    ]);
    const [heard] = await first.until("message");
    first.close();

    await Promise.all([
      post("instructor", roomId, "Yes", { replyToSeq: 1 }),
      post("assistant", roomId, "Yes"),
    ]);
    await call("classmate", "chat.setReaction", { roomId, messageId, reaction: "like", isSet: true });
    const second = await listen("classmate", roomId, heard?.seq);
    assert.deepEqual(
      (await second.messages(3)).map((message) => message?.seq),
      [2, 3, 1],
    );
    second.close();
    const history = await messages("classmate", roomId);
    assert.deepEqual(history[0]?.reactions, [{ reaction: "like", count: 1, isMine: true }]);
    assert(history.some(({ replyTo }) => replyTo?.excerpt === "Clear skies?"));
    assert(!JSON.stringify(await built().test.events()).includes("Clear skies"), "the event log has no text");
  });

  test("a message that is sent again after a reconnect appears once", async () => {
    const { createRoom, messages } = chatOf(built());
    const { test: kernel, people } = built();
    const roomId = await createRoom();
    const send = () =>
      kernel.must(people.student.token, "chat.postMessage", { roomId, text: "Hi" }, { key: "k" });
    assert.deepEqual(await send(), await send());
    assert.equal((await messages("student", roomId)).length, 1);
  });

  test("an edit is marked, and a deleted message leaves no text, not even in its replies", async () => {
    const { createRoom, post, call, outcome, messages } = chatOf(built());
    const roomId = await createRoom();
    const { messageId } = await post("student", roomId, "My passwrod is otter");
    await post("classmate", roomId, "Delete that", { replyToSeq: 1 });
    const edit = { roomId, messageId, text: "My password is otter" };
    assert.equal(await outcome("instructor", "chat.editMessage", edit), "forbidden");
    await call("student", "chat.editMessage", edit);
    assert.partialDeepStrictEqual(await messages("classmate", roomId, { beforeSeq: 2 }), [
      { text: edit.text, editedAt: built().test.clock.now() },
    ]);
    await call("student", "chat.deleteMessage", { roomId, messageId });
    assert(!JSON.stringify(await messages("instructor", roomId)).includes("otter"));
    assert.equal(await outcome("student", "chat.editMessage", edit), "not_found");
  });

  onSqlite().test("a flood is refused with a time to wait, and stops no one else", async () => {
    const { createRoom, post, outcome, messages } = chatOf(built());
    const roomId = await createRoom();
    for (let count = 0; count < personLimit.attemptsMax; count++) await post("student", roomId, "Spam");
    assert.equal(await outcome("student", "chat.postMessage", { roomId, text: "Spam" }), "rate_limited");
    assert.equal(await outcome("classmate", "chat.postMessage", { roomId, text: " " }), "invalid_input");
    await post("classmate", roomId, "Please stop");
    built().test.clock.advance(personLimit.windowMs + 1);
    await post("student", roomId, "Sorry");
    const page = await messages("student", roomId, { afterSeq: personLimit.attemptsMax });
    assert.deepEqual(
      page.map(({ text }) => text),
      ["Please stop", "Sorry"],
    );
  });

  test("a mention of someone outside the group notifies no one, and the author is told", async () => {
    const { call, openRoom, post, outcome } = chatOf(built());
    const {
      people,
      course: { courseId },
    } = built();
    const { groupSetId = "" } = await call("instructor", "courses.createGroupSet", {
      courseId,
      name: "Labs",
      groupCount: 1,
    });
    const groups = await call<{ items: { groupId: string }[] }>("instructor", "courses.listGroups", {
      groupSetId,
    });
    const groupId = groups.items[0]?.groupId ?? "";
    await call("instructor", "courses.setGroupOfPerson", {
      groupSetId,
      groupId,
      personId: people.student.id,
    });
    assert.equal(await outcome("classmate", "chat.openRoom", { courseId, groupId }), "not_found");
    const roomId = await openRoom("student", { groupId });

    const outside = [people.classmate.id, people.observer.id, people.outsider.id, "no-one"];
    const { outsiderIds } = await post("student", roomId, "Look", {
      mentionIds: [people.assistant.id, ...outside],
    });
    assert.deepEqual(outsiderIds, outside);
    assert.deepEqual(await notified("classmate", roomId), []);
    assert.deepEqual(await notified("assistant", roomId), ["chat_mention"]);
    const found = await call<{ people: { personId: string }[] }>("student", "chat.findChatPeople", {
      courseId,
      roomId,
    });
    assert.deepEqual(
      new Set(found.people.map(({ personId }) => personId)),
      new Set([people.instructor.id, people.assistant.id]),
    );
  });

  test("a room notifies once until it's read, and never while it's muted", async () => {
    const { createRoom, post, call } = chatOf(built());
    const {
      people,
      course: { courseId },
    } = built();
    const roomId = await createRoom();
    const mention = () => post("student", roomId, "Hey", { mentionIds: [people.classmate.id] });
    const unread = async () => {
      const { rooms } = await call<{ rooms: { roomId: string; unread: number }[] }>(
        "classmate",
        "chat.countUnreadMessages",
        { courseId },
      );
      return rooms.find((room) => room.roomId === roomId)?.unread ?? 0;
    };
    for (let count = 0; count < 3; count++) await mention();
    assert.deepEqual([(await notified("classmate", roomId)).length, await unread()], [1, 3]);
    await call("classmate", "chat.markRoomRead", { roomId, seq: 99 });
    await mention();
    assert.deepEqual([(await notified("classmate", roomId)).length, await unread()], [2, 1]);
    await call("classmate", "chat.markRoomRead", { roomId, seq: 4 });
    await call("classmate", "chat.muteRoom", { roomId, isMuted: true });
    await mention();
    assert.deepEqual([(await notified("classmate", roomId)).length, await unread()], [2, 0]);
  });

  test("direct messages follow the school's rule, and no one else can read them", async () => {
    const { openRoom, post, call, outcome, exported } = chatOf(built());
    const {
      people,
      course: { courseId },
    } = built();
    const toClassmate = { courseId, personId: people.classmate.id };
    assert.equal(await outcome("student", "chat.openRoom", toClassmate), "direct_messages_not_allowed");
    const roomId = await openRoom("student", { personId: people.instructor.id });
    assert.equal(await openRoom("instructor", { personId: people.student.id }), roomId);
    await post("student", roomId, "Do you have a minute?");
    assert.deepEqual(await notified("instructor", roomId), ["chat_direct_message"]);
    for (const who of ["admin", "assistant", "classmate"] as const)
      assert.equal(await outcome(who, "chat.listMessages", { roomId }), "not_found");
    assert((await exported("instructor", "instructor")).includes("chat_direct_message"));
    assert(!(await exported("admin", "instructor")).includes(roomId));
    const view = { viewerId: people.admin.id, courseId: null };
    const viewing = tokenOf({ ...people.instructor.actor, view });
    for (const name of ["notifications.listNotifications", "notifications.countNotifications"])
      assert(!JSON.stringify(await built().test.must(viewing, name, {})).includes(roomId));

    await call("admin", "chat.updateChatSettings", { directMessages: "everyone" });
    const ofStudents = { roomId: await openRoom("student", toClassmate), text: "Hi" };
    await call("admin", "chat.updateChatSettings", { directMessages: "with_staff" });
    assert.equal(await outcome("student", "chat.postMessage", ofStudents), "room_closed");
    const found = await call<{ people: { name: string }[] }>("student", "chat.findChatPeople", {
      courseId,
      search: "rami",
    });
    assert.deepEqual(
      found.people.map(({ name }) => name),
      [people.assistant.name],
    );
  });

  test("a hidden message disappears from open pages, and only its readers can report a direct one", async () => {
    const { createRoom, openRoom, post, listen, call, outcome, exported } = chatOf(built());
    const content = { courseId: built().course.courseId, kind: "chat_message" };
    const roomId = await createRoom();
    const { messageId } = await post("student", roomId, "Something rude");
    const reader = await listen("classmate", roomId);
    await call("assistant", "moderation.hideContent", { ...content, contentId: messageId });
    assert.partialDeepStrictEqual(await reader.messages(1), [{ state: "hidden", text: "" }]);
    reader.close();

    const directId = await openRoom("assistant", { personId: built().people.student.id });
    const direct = {
      ...content,
      contentId: (await post("assistant", directId, "Something worse")).messageId,
    };
    assert.equal(await outcome("instructor", "moderation.hideContent", direct), "not_found");
    assert.equal(
      await outcome("instructor", "moderation.reportContent", { ...direct, reason: "abuse" }),
      "not_found",
    );
    await call("student", "moderation.reportContent", { ...direct, reason: "abuse" });
    const cases = await call("instructor", "moderation.listCases", { courseId: content.courseId });
    assert.match(JSON.stringify(cases), /Something worse/);
    assert.doesNotMatch(await exported("assistant", "assistant"), /moderation\/cases/);
    assert.match(await exported("student", "student"), /moderation\/cases\.json/);
  });

  test("someone who is banned from an embedded room hears nothing more of it", async () => {
    const { post, listen, outcome } = chatOf(built());
    const {
      test: { kernel, clock },
      people,
      course: { courseId },
    } = built();
    const { read, write } = stepsOf({ store: kernel.store, clock, random: systemRandom });
    const roomId = await write((step) => createEmbeddedRoom(step, { courseId, name: "Lecture" }));
    const banned = await listen("classmate", roomId);
    await post("classmate", roomId, "Boo");
    await banned.messages(1);
    await write((step) => setBanned(step, { roomId, personId: people.classmate.id, isBanned: true }));
    await post("student", roomId, "Finally");
    await banned.until("refused");
    assert.equal((await banned.messages(1)).length, 1);
    banned.close();

    await write((step) => setRoomClosed(step, roomId, true));
    assert.equal(await outcome("student", "chat.postMessage", { roomId, text: "Bye" }), "room_closed");
    const transcript = await read((db) => transcriptOf(db, roomId, { afterSeq: 1, limit: 10 }));
    assert.partialDeepStrictEqual(transcript, [{ authorId: people.student.id, text: "Finally" }]);
  });

  test("a deleted room is gone at once, and its messages soon after", async () => {
    const { createRoom, post, call, outcome } = chatOf(built());
    const roomId = await createRoom();
    const { messageId } = await post("student", roomId, "Soon gone");
    await call("student", "chat.setReaction", { roomId, messageId, reaction: "love", isSet: true });
    await call("instructor", "chat.deleteRoom", { roomId });
    assert.equal(await outcome("instructor", "chat.listMessages", { roomId }), "not_found");
    const { kernel } = built().test;
    await kernel.settle();
    const { value } = await kernel.store.read((db) =>
      readMessages(db, (all) => all.where("room_id", "=", roomId)),
    );
    assert.deepEqual(value, []);
  });

  onSqlite().test("people see who is here, and who is typing until they stop", async () => {
    const {
      test: { kernel, clock },
      people,
    } = built();
    const hello = { room: "chat.presence", id: await chatOf(built()).createRoom() };
    type View = { count: number; typing: { name: string }[] };
    const reader = await connectMember<View>(kernel, hello, people.instructor.token);
    const writer = await connectMember<View>(kernel, hello, people.student.token);
    await writer.send("typing", true);
    await reader.until(() => reader.view.typing.length > 0);
    assert.partialDeepStrictEqual(reader.view, { count: 2, typing: [{ name: people.student.name }] });
    await kernel.rooms.settle();
    clock.advance(typingMs);
    await reader.until(() => reader.view.typing.length === 0);
    assert.equal(reader.ended, null);

    await built().test.must(people.classmate.token, "consent.setChoice", {
      purpose: "directory",
      isGiven: false,
    });
    const unlisted = await connectMember<View>(kernel, hello, people.classmate.token);
    await reader.until(() => reader.view.count === 3);
    assert(
      !JSON.stringify(reader.view).includes(people.classmate.id),
      "who withholds their name is only counted",
    );
    for (const member of [reader, writer, unlisted]) member.close();
  });
});
