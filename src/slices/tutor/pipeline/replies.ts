/** What the tutor says when there is nothing to quote. Each reply offers a next step. */
import type { Distress } from "#engines/distress/patterns.ts";
import { asMarkdown } from "#engines/inspector/passages/blocks.ts";
import type { Evidence } from "./evidence.ts";
import type { Outcome, Pieces } from "./pieces.ts";
import { subjectTerms } from "./question.ts";
import type { SmallTalk } from "./route.ts";
import type { AnswerOptions, Tools } from "./tools.ts";

export const stillReading = "I'm still reading this course's materials, so try again in a minute.";
const noMaterials =
  "This course has no materials that I can read yet. I can tell you what's due, or you can ask your instructor.";
const suggestionsMax = 3;

const fixedReplies: Partial<Record<SmallTalk, string>> = {
  unhelpful: "Sorry about that. Try asking in other words, or ask your instructor.",
  doubt: "I can be wrong. Open the source to check it, or ask your instructor.",
  privacy:
    "Only you can open this conversation, but instructors see questions about the subject. The line below the question field says whether they see your name, and who else can read them.",
  account:
    "You can manage how you sign in on your account page. If you're locked out, ask your school's admin.",
};
/** These come with topics to choose from. */
const invitations: Partial<Record<SmallTalk, string>> = {
  practice:
    "I can't quiz you, but you can test yourself: explain a topic in your own words, then ask me about it and compare.",
  lost: "That happens to everyone. Let's start small: tell me one word or step that isn't clear, or choose a topic.",
};

/** A kind word and a person to talk to. It's never written by a model, and nothing is searched. */
export async function* comfort(
  topic: Distress,
  { supportContact }: Pick<AnswerOptions, "supportContact">,
): Pieces {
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
  yield { verdict: { outcome: "distress", offersInstructor: true } };
}

/** Answers a greeting, thanks, a complaint, or a question about the tutor or the whole course. */
export async function* smallTalk(kind: SmallTalk, tools: Tools, { courseTitle }: AnswerOptions): Pieces {
  if (kind === "thanks") return yield* reply("small_talk", "Glad to help. Ask me again any time.");
  const fixed = fixedReplies[kind];
  if (fixed !== undefined) {
    yield { text: fixed };
    return yield {
      verdict: { outcome: "small_talk", offersInstructor: kind === "unhelpful" || kind === "doubt" },
    };
  }
  const topics = await tools.topics();
  if (topics.length === 0) return yield* reply("no_materials", noMaterials);
  const course = asMarkdown(courseTitle);
  const text =
    kind === "greeting"
      ? `Hi, I'm the automatic tutor for ${course}. Ask in your own words, and I'll show you what the materials say and where. I can also tell you what's due.`
      : `${course} includes these materials:\n\n${topics.map((title) => `- ${asMarkdown(title)}`).join("\n")}`;
  yield* reply("small_talk", invitations[kind] ?? text, topics);
}

/** Says why there is no quotation. Only a search by meaning in the whole course can call a question off topic. */
export async function* nothingFound(
  { asked, question, retrieved, gate }: Evidence,
  tools: Tools,
  { courseTitle }: AnswerOptions,
): Pieces {
  if (retrieved.isIndexing)
    return yield* reply("not_in_materials", `I haven't found anything on this yet. ${stillReading}`);
  const topics = await tools.topics();
  if (topics.length === 0) return yield* reply("no_materials", noMaterials);
  if (subjectTerms(question).length === 0)
    return yield* reply(
      "asked_back",
      "What would you like to know? Name a topic, or select some text in a material and ask about it.",
      topics,
    );
  if (subjectTerms(asked).length === 0)
    return yield* reply(
      "not_in_materials",
      "I found nothing more on this. Your instructor can explain it another way.",
    );
  if (gate !== "off_topic" || retrieved.relevance === null)
    return yield* reply(
      "not_in_materials",
      "I couldn't find this in the materials. Try the words that the course uses, or ask your instructor.",
      topics,
    );
  yield* reply(
    "off_topic",
    `That doesn't seem to be part of ${asMarkdown(courseTitle)}. I can help with the course's materials, due dates and your grades. For anything else, you can ask your instructor.`,
    topics,
  );
}

async function* reply(outcome: Outcome, text: string, topics: readonly string[] = []): Pieces {
  yield { text };
  for (const label of topics.slice(0, suggestionsMax)) yield { choice: { label, question: label } };
  yield { verdict: { outcome, offersInstructor: outcome !== "small_talk" && outcome !== "asked_back" } };
}
