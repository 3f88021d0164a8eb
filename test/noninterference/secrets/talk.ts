/** Secrets of the forum, chat, moderation, live classes and the tutor. */
import { hourMs } from "#base/time-units.ts";
import { type Scene, secret, staff, staffAndStudent, wholeClass } from "../secret.ts";

const post = { title: "Which day?", body: "Say what suits you." };

/** Starts a live class, and returns its room. */
export async function liveClass({ teacher, test }: Scene) {
  const startsAt = test.clock.now();
  const { classId } = await teacher.does("live-classes.createClass", {
    title: "Live",
    startsAt,
    endsAt: startsAt + 3 * hourMs,
  });
  await teacher.does("live-classes.startClass", { classId });
  return { room: "live-classes.class", id: classId };
}

export const talkSecrets = [
  secret("a ballot", ["student"], async ({ teacher, student, friend, either }) => {
    const { threadId } = await teacher.does("forum.startDiscussion", {
      ...post,
      poll: { options: ["Yes", "No"] },
    });
    // The totals are no secret, so they stay the same.
    await student.does("forum.voteInPoll", { threadId, choices: [either(0, 1)] });
    await friend.does("forum.voteInPoll", { threadId, choices: [either(1, 0)] });
  }),
  secret("a poll's results before you vote", staffAndStudent, async ({ teacher, student, either }) => {
    const { threadId } = await teacher.does("forum.startDiscussion", {
      ...post,
      poll: { options: ["Yes", "No"] },
    });
    await student.does("forum.voteInPoll", { threadId, choices: [either(0, 1)] });
  }),
  secret("who wrote an anonymous post", staffAndStudent, async ({ student, friend, classmate, either }) => {
    const author = either(student, friend);
    const { attachmentId } = await author.does("forum.addAttachment", {
      uploadId: await author.uploads("A leaf"),
    });
    const { threadId } = await author.does("forum.createThread", {
      ...post,
      visibility: "class",
      anonymous: true,
      attachmentIds: [attachmentId],
    });
    await author.does("forum.editThread", {
      threadId,
      version: 1,
      body: `[@Ming](#person=${classmate.id}), any day?`,
    });
    await classmate.does("forum.replyToThread", { threadId, body: "Monday." });
    await author.does("forum.followUpThread", { threadId, body: "Why?" });
  }),
  secret(
    "who replied anonymously, voted or follows",
    staffAndStudent,
    async ({ student, friend, classmate, either }) => {
      const someone = either(student, friend);
      const { threadId } = await classmate.does("forum.startDiscussion", post);
      await someone.does("forum.replyToThread", { threadId, body: "Friday.", anonymous: true });
      await someone.does("forum.voteForPost", { threadId });
      await someone.does("forum.followThread", { threadId });
      const question = await classmate.does("forum.createThread", { ...post, visibility: "class" });
      await someone.does("forum.askSameQuestion", { threadId: question.threadId });
    },
  ),
  secret("that someone asked a private question", staffAndStudent, ({ student, teacher, maybe, text }) =>
    maybe(async () => {
      const { threadId } = await student.does("forum.createThread", { title: text(), body: text() });
      await teacher.does("forum.announceAnswering", { threadId });
    }),
  ),
  secret("who reported a post", staffAndStudent, async ({ classmate, student, friend, either, text }) => {
    const { threadId: contentId } = await classmate.does("forum.startDiscussion", post);
    await either(student, friend).does("moderation.reportContent", {
      kind: "thread",
      contentId,
      reason: "spam",
      note: text(),
    });
  }),
  secret("the support contact", staff, ({ teacher, maybe }) =>
    maybe(() => teacher.does("moderation.setSupportContact", { personId: teacher.id })),
  ),
  secret(
    "whom a student is worried about",
    ["teacher", "student"],
    async ({ classmate, friend, student, either, text }) => {
      const one = await classmate.does("forum.startDiscussion", post);
      const other = await friend.does("forum.startDiscussion", post);
      const contentId = either(one, other).threadId;
      await student.does("moderation.reportContent", {
        kind: "thread",
        contentId,
        reason: "distress",
        note: text(),
      });
    },
  ),
  secret("a direct conversation", ["student"], async ({ admin, student, friend, either, text }) => {
    await admin.does("chat.updateChatSettings", { directMessages: "everyone" });
    const [from, to] = [either(student, friend), either(friend, student)];
    const { roomId } = await from.does("chat.openRoom", { personId: to.id });
    const { attachmentId } = await from.does("chat.addChatFile", { uploadId: await from.uploads(text()) });
    const { messageId } = await from.does("chat.postMessage", {
      roomId,
      text: text(),
      attachmentIds: [attachmentId],
    });
    await to.does("chat.setReaction", { roomId, messageId, reaction: "like", isSet: true });
    await to.does("chat.muteRoom", { roomId, isMuted: true });
    await to.does("chat.blockPerson", { roomId, isBlocked: true });
  }),
  secret(
    "who writes to the assistant",
    ["student", "assistant"],
    async ({ student, friend, assistant, either }) => {
      const from = either(student, friend);
      const { roomId } = await from.does("chat.openRoom", { personId: assistant.id });
      await from.does("chat.postMessage", { roomId, text: "Do you have a minute?" });
    },
  ),
  secret("a vote in a live class", ["student"], async (scene) => {
    const { teacher, student, friend, either } = scene;
    const room = await liveClass(scene);
    const { pollId } = await teacher.sends(room, "openPoll", { question: "Ready?", options: ["Yes", "No"] });
    await student.sends(room, "vote", { pollId, option: either(0, 1) });
    await friend.sends(room, "vote", { pollId, option: either(1, 0) });
    await teacher.sends(room, "closePoll", { pollId });
  }),
  secret("who asked in a live class, and its open poll", staffAndStudent, async (scene) => {
    const { teacher, student, friend, either } = scene;
    const room = await liveClass(scene);
    const { pollId } = await teacher.sends(room, "openPoll", { question: "Ready?", options: ["Yes", "No"] });
    for (const each of [student, friend]) await each.sends(room, "vote", { pollId, option: either(0, 1) });
    await either(student, friend).sends(room, "ask", { text: "Why four chambers?" });
  }),
  secret("what happens in a live class", wholeClass, async (scene) => {
    const { teacher, friend, either, text, maybe } = scene;
    const room = await liveClass(scene);
    await teacher.sends(room, "setStage", { studentsDraw: either(true, false) });
    await teacher.sends(room, "openPoll", { question: text(), options: ["Yes", "No"] });
    await teacher.sends(room, "draw", {
      shapes: [{ id: "1", color: "#000000", size: either(2, 4), path: "M0,0L9,9" }],
      erased: [],
    });
    await maybe(() => friend.sends(room, "raiseHand", { isRaised: true }));
  }),
  secret(
    "who told the tutor what",
    ["student"],
    async ({ student, friend, either, text, system, courseId }) => {
      const asker = either(student, friend);
      const { attachmentId } = await asker.does("tutor.attachFile", {
        uploadId: await asker.uploads(text()),
      });
      await asker.does("tutor.askLlm", { question: `I feel hopeless. ${text()}`, attachmentId });
      const { turnId } = await asker.does("tutor.askLlm", { question: text() });
      await asker.does("tutor.rateAnswer", { turnId, rating: either("helpful", "unhelpful") });
      // Admins see who has consented, but not who then asks.
      for (const each of [student, friend]) await each.does("language-models.setConsent", { consent: "any" });
      const model = { kind: "chat", host: "model.example", name: "big", purpose: "tutor", prompt: "write@1" };
      const sent = { ...model, characters: 20, removed: 0, text: text() };
      await system("language-models.beginCall", {
        person: asker.id,
        course: courseId,
        day: "2026-01-01",
        answers: 1,
        cost: 0,
        sent,
      });
    },
  ),
];
