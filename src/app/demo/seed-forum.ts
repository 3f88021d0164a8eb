/** The demo school's forum: categories, a pinned poll, a discussion, and a report that waits for a moderator. */
import type { PersonKey } from "./school.ts";
import type { DemoCalls } from "./seed-talk.ts";

interface Settings {
  readonly categories: readonly { readonly categoryId: string }[];
}

export async function seedForum({ call }: DemoCalls, code: string, courseId: string): Promise<void> {
  if (code !== "SKY-101") return;
  const { categories } = await call<Settings>("ines", "queries.updateForumSettings", {
    courseId,
    version: 1,
    allowsAnonymous: true,
    categories: [{ name: "General" }, { name: "Lectures" }, { name: "Observing" }],
  });
  const [general = "", , observing = ""] = categories.map(({ categoryId }) => categoryId);

  const poll = await call<{ queryId: string }>("ines", "queries.startDiscussion", {
    courseId,
    categoryId: general,
    title: "Which evening works for the telescope?",
    body: "We have the roof for one evening next week. Choose all that work for you.",
    poll: { options: ["Monday", "Wednesday", "Friday"], isMultiple: true },
  });
  await call("ines", "queries.organizeQuery", { queryId: poll.queryId, pinned: true });
  await call("amina", "queries.voteInPoll", { queryId: poll.queryId, choices: [1, 2] });
  await call("lena", "queries.voteInPoll", { queryId: poll.queryId, choices: [1] });

  const { queryId } = await call<{ queryId: string }>("lena", "queries.startDiscussion", {
    courseId,
    categoryId: observing,
    title: "Which observing spots have no streetlights?",
    body: "The football field behind the library has a good view of the Milky Way.",
  });
  async function reply(who: PersonKey, body: string, more = {}): Promise<string> {
    const thread = await call<{ answers: { answerId: string }[] }>(who, "queries.answerQuery", {
      queryId,
      body,
      ...more,
    });
    return thread.answers.at(-1)?.answerId ?? "";
  }
  const tip = await reply("mira", "The last stop of bus 12 is by the lake. Bring a warm jacket.");
  await call("lena", "queries.voteForPost", { queryId, answerId: tip });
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
    kind: "answer",
    contentId: rude,
    reason: "abuse",
    note: "Amina was only talking about the weather.",
  });
}
