/** The demo school's forum: categories, a pinned poll, a discussion, and a report that waits for a moderator. */
import { present } from "#base/assert.ts";
import type { PersonKey } from "./school.ts";
import type { DemoCalls } from "./seed-talk.ts";

interface Settings {
  readonly categories: readonly { readonly categoryId: string }[];
}

export async function seedForum({ call }: DemoCalls, code: string, courseId: string): Promise<void> {
  if (code !== "SKY-101") return;
  const { categories } = await call<Settings>("ines", "forum.updateForumSettings", {
    courseId,
    version: 1,
    allowsAnonymous: true,
    categories: [{ name: "General" }, { name: "Lectures" }, { name: "Observing" }],
  });
  const [general = "", , observing = ""] = categories.map(({ categoryId }) => categoryId);

  const poll = await call<{ threadId: string }>("ines", "forum.startDiscussion", {
    courseId,
    categoryId: general,
    title: "Which evening works for the telescope?",
    body: "We have the roof for one evening next week. Choose all that work for you.",
    poll: { options: ["Monday", "Wednesday", "Friday"], isMultiple: true },
  });
  await call("ines", "forum.organizeThread", { threadId: poll.threadId, pinned: true });
  await call("amina", "forum.voteInPoll", { threadId: poll.threadId, choices: [1, 2] });
  await call("lena", "forum.voteInPoll", { threadId: poll.threadId, choices: [1] });

  const { threadId } = await call<{ threadId: string }>("lena", "forum.startDiscussion", {
    courseId,
    categoryId: observing,
    title: "Which observing spots have no streetlights?",
    body: "The football field behind the library has a good view of the Milky Way.",
  });
  async function reply(who: PersonKey, body: string, more = {}): Promise<string> {
    const thread = await call<{ replies: { replyId: string }[] }>(who, "forum.replyToThread", {
      threadId,
      body,
      ...more,
    });
    return present(thread.replies.at(-1), "the reply was added").replyId;
  }
  const tip = await reply("mira", "The last stop of bus 12 is by the lake. Bring a warm jacket.");
  await call("lena", "forum.voteForPost", { threadId, replyId: tip });
  const complaint = await reply(
    "amina",
    "Clouds again, for the third evening. This assignment is so frustrating.",
  );
  const rude = await reply("jonas", "Maybe look at the forecast first, genius. Are you really that dumb?", {
    anonymous: true,
    replyTo: complaint,
  });
  await call("mira", "moderation.reportContent", {
    courseId,
    kind: "reply",
    contentId: rude,
    reason: "abuse",
    note: "Amina was only talking about the weather.",
  });
}
