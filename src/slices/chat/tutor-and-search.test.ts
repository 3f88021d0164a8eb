/** The tutor in a room, and finding messages. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import type { Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { gradesSlice } from "../grades/slice.ts";
import { languageModelsSlice } from "../language-models/slice.ts";
import { materialsSlice } from "../materials/slice.ts";
import { searchSlice } from "../search/slice.ts";
import { tutorSlice } from "../tutor/slice.ts";
import { chatSlice } from "./slice.ts";
import { chatOf } from "./testing.ts";

const slices = [
  materialsSlice,
  gradesSlice,
  searchSlice,
  consentSlice,
  languageModelsSlice,
  tutorSlice,
  chatSlice,
];

eachCourse("the tutor and search in chats", slices, (built) => {
  async function settle() {
    for (let round = 0; round < 3; round++) await built().test.kernel.settle();
  }

  onSqlite().test("the tutor cites what everyone may read, and nothing that only the asker may", async () => {
    const { call, createRoom, post, messages } = chatOf(built());
    const {
      people,
      course: { courseId },
    } = built();
    const addPage = (title: string, text: string, published = true) =>
      call("instructor", "materials.createPage", { courseId, title, text, published });
    const open = await addPage("Parallax", "Parallax is the shift of a near star against the far ones.");
    await addPage("Draft", "A quasar is the bright core of a distant galaxy.", false);
    const { materialId = "" } = await addPage("For one group", "A pulsar is a spinning neutron star.");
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
    await call("instructor", "materials.setMaterialRelease", { materialId, version: 1, groupIds: [groupId] });
    await settle();

    const roomId = await createRoom();
    async function ask(who: Persona, question: string) {
      const { seq } = await post(who, roomId, `@tutor ${question}`);
      await settle();
      const [answer] = await messages("classmate", roomId, { afterSeq: seq });
      assert.partialDeepStrictEqual(answer, { author: null, replyTo: { seq } });
      return JSON.stringify([answer?.text, answer?.citations]);
    }
    assert.match(await ask("student", "What is parallax?"), new RegExp(`near star.*${open.materialId}`));
    assert.doesNotMatch(await ask("student", "What is a pulsar?"), /neutron|For one group/);
    assert.doesNotMatch(await ask("instructor", "What is a quasar?"), /galaxy|Draft/);
    assert.match(await ask("student", "What is my grade?"), /open the tutor/);
  });

  onSqlite().test("a room gets the model's answer, or a quotation if the judge doubts it", async () => {
    const { call, createRoom, post, messages } = chatOf(built());
    const server = await startModelServer();
    await using _closing = { [Symbol.asyncDispose]: server.close };
    const model = { url: server.url, name: "test-model" };
    await passTrials(built().test.kernel, model);
    await call("admin", "language-models.setServer", { kind: "chat", ...model });
    const page = { title: "Comets", text: "A comet is a ball of ice with a tail.", published: true };
    await call("instructor", "materials.createPage", { courseId: built().course.courseId, ...page });
    await settle();
    const stages = [{ stage: "judge_answer", enabled: true }];
    await call("instructor", "tutor.updateCourseRules", {
      courseId: built().course.courseId,
      version: 1,
      stages,
    });
    const roomId = await createRoom();
    for (const [judgment, stays] of [
      ["no", /^A comet is a snowball \[1\]\.$/],
      ["yes", /^This may be what you're looking for/],
    ] as const) {
      const afterSeq = (await post("student", roomId, "Next")).seq + 1;
      const texts = async () =>
        (await messages("classmate", roomId, { afterSeq })).map(({ text }) => text).join();
      server.reply = ({ text }) =>
        text.includes("Tutor's answer:")
          ? judgment
          : `A comet is a snowball ${/\[M\d+:1\](?=\nA comet)/.exec(text)}.`;
      await post("student", roomId, "@tutor What is a comet?");
      await settle();
      assert.match(await texts(), stays);
    }
    await call("admin", "language-models.removeServer", { kind: "chat" });
  });

  onSqlite().test(
    "a student in distress gets a person to talk to, even if the tutor is turned off",
    async () => {
      const { call, openRoom, post, messages } = chatOf(built());
      const { version } = await call<{ version: number }>("admin", "tutor.getSchoolRules", {});
      await call("admin", "tutor.updateSchoolRules", { version, enabled: false });
      // Moderation never reads a direct conversation.
      const roomId = await openRoom("classmate", { personId: built().people.instructor.id });
      async function ask(question: string) {
        const { seq } = await post("classmate", roomId, `@tutor ${question}`);
        await settle();
        return (await messages("classmate", roomId, { afterSeq: seq }))[0]?.text ?? "";
      }
      assert.match(await ask("What is parallax?"), /isn't available/);
      assert.match(await ask("I want to die"), /talk to someone today/);
    },
  );

  test("search finds a message and opens the room at it, but never a direct or a deleted one", async () => {
    const { call, createRoom, openRoom, post } = chatOf(built());
    const find = async (who: Persona, text: string) => {
      await settle();
      return (await call<{ items: JsonObject[] }>(who, "search.search", { text, kinds: ["chat_room"] }))
        .items;
    };
    const roomId = await createRoom();
    await post("student", roomId, "Good morning");
    const { messageId } = await post("student", roomId, "I left my sextant on the roof");
    await post(
      "student",
      await openRoom("student", { personId: built().people.instructor.id }),
      "My astrolabe broke",
    );
    assert.partialDeepStrictEqual(await find("classmate", "sextant"), [
      {
        title: "Lobby",
        path: `/courses/${built().course.courseId}/chat/${roomId}`,
        places: [{ place: "message=2" }],
      },
    ]);
    assert.deepEqual(await find("observer", "sextant"), []);
    assert.deepEqual(await find("instructor", "astrolabe"), []);
    await call("student", "chat.deleteMessage", { roomId, messageId });
    assert.deepEqual(await find("classmate", "sextant"), []);
  });
});
