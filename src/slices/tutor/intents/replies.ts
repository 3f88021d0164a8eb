/** What the tutor says to messages that aren't about the subject. */
import { present } from "#base/assert.ts";
import type { Distress } from "#engines/distress/patterns.ts";
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import type { Chunk, Chunks, Verdict } from "../pipeline/chunks.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";
import { noMaterials, reply } from "../quotation/nothing-found.ts";
import type { SmallTalk } from "./intent.ts";

const fixedReplies: Partial<Record<SmallTalk, string>> = {
  unhelpful: "Sorry about that. Try asking in other words, or ask your instructor.",
  doubt: "I can be wrong. Open the source to check it, or ask your instructor.",
  privacy:
    "Only you can open this conversation, but instructors see questions about the subject. The line below the question field says whether they see your name, and who else can read them.",
  account:
    "You can manage how you sign in on your account page. If you're locked out, ask your school's admin.",
};
const encouragement =
  "That happens to everyone. Let's start small: tell me one word or step that isn't clear, or choose a topic.";

/** A kind word and a person to talk to. It's never written by a model, and nothing is searched. */
export async function* comfort(
  topic: Distress,
  { supportContact }: Pick<AnswerOptions, "supportContact">,
): Chunks<Verdict> {
  const person = supportContact
    ? `You can get support at your school: ${supportContact}`
    : "Your instructor, a school counselor or someone else you trust would want to know.";
  const paragraphs =
    topic === "crisis"
      ? [
          "I'm so sorry you're going through this, and I'm glad you said something. I'm only a program, and you deserve help from a person. Please talk to someone today.",
          person,
          "**If you or someone else is in danger, call your local emergency number now.** You can find a free, confidential helpline in your country at [findahelpline.com](https://findahelpline.com).",
          "If I misunderstood and you were asking about the course, please ask again in other words.",
        ]
      : [
          "I'm sorry, that sounds hard. You don't have to deal with it alone, and talking to a person often helps.",
          person,
          "If you'd like to keep studying, ask me about one small thing and we'll start there.",
        ];
  yield { text: paragraphs.join("\n\n") };
  return { outcome: "distress", offersInstructor: true };
}

/** Where to get help, for a message that may show distress. */
export function supportLine({ supportContact }: Pick<AnswerOptions, "supportContact">): Chunk {
  const offer =
    "If things are hard for you right now, you don't have to handle it alone. If you're in danger, call your local emergency number. You can find a free, confidential helpline at [findahelpline.com](https://findahelpline.com).";
  const contact = supportContact ? `You can get support at your school: ${supportContact}` : [];
  return { text: [offer, contact, ""].flat().join("\n\n") };
}

/** Puts a line of help before a reply. It comes first, so that it's seen, and doesn't wait for a chat model. */
export async function* withSupport(
  reply: Chunks<Verdict>,
  options: Pick<AnswerOptions, "supportContact">,
): Chunks<Verdict> {
  const line = supportLine(options);
  yield line;
  let verdict: Verdict | undefined;
  async function* finishing(): Chunks {
    verdict = yield* reply;
  }
  for await (const chunk of finishing()) {
    yield chunk.provisional ? { provisional: { ...chunk.provisional, offersSupport: true } } : chunk;
    if (chunk.restart) yield line;
  }
  return { ...present(verdict, "a reply ends with its verdict"), offersSupport: true };
}

/** Says why the tutor is closed, as its refusal would. */
export async function* decline(reason: string): Chunks<Verdict> {
  yield { text: reason };
  return { outcome: "declined", offersInstructor: false };
}

/** Answers a greeting, thanks, a complaint, or a question about the tutor or the whole course. */
export async function* answerSmallTalk(
  kind: SmallTalk,
  tools: Tools,
  { courseTitle }: AnswerOptions,
): Chunks<Verdict> {
  if (kind === "thanks") return yield* reply("small_talk", "Glad to help. Ask me again any time.");
  const fixed = fixedReplies[kind];
  if (fixed !== undefined) {
    yield { text: fixed };
    return { outcome: "small_talk", offersInstructor: kind === "unhelpful" || kind === "doubt" };
  }
  const topics = await tools.topics();
  if (topics.length === 0) return yield* reply("no_materials", noMaterials);
  const course = asMarkdown(courseTitle);
  const text =
    kind === "greeting"
      ? `Hi, I'm the automatic tutor for ${course}. Ask in your own words, and I'll show you what the materials say and where. I can also tell you what's due.`
      : `${course} includes these materials:\n\n${topics.map((title) => `- ${asMarkdown(title)}`).join("\n")}`;
  return yield* reply("small_talk", kind === "lost" ? encouragement : text, topics);
}
