/**
 * Writes the notes of a class as Markdown. They name no one, because a material outlives its course in copies, and isn't
 * changed when a person is erased.
 */
import { plainText } from "#shared/text/plain-text.ts";
import type { ClassQuestion, PollResult } from "../schema.ts";
import type { Results } from "./results.ts";

export interface ChatLine {
  /** Null for the tutor. */
  readonly authorId: string | null;
  /** Markdown. */
  readonly text: string;
}

export interface NotesContent extends Results {
  readonly description: string;
  readonly recordingPath: string | null;
  /** The id of the page's image of the whiteboard. */
  readonly boardImageId: string | null;
  readonly chat: readonly ChatLine[];
  readonly hostIds: ReadonlySet<string>;
}

const cutOffLine = "*The rest didn't fit on this page. It's on the page of the class.*";

/** Leaves out the end if the notes would have more than `lengthMax` characters. */
export function writeNotes(content: NotesContent, lengthMax: number): string {
  const { description, recordingPath, boardImageId, polls, questions } = content;
  const blocks = [
    ...description.split("\n").map(plain).filter(Boolean),
    ...(recordingPath === null ? [] : [`[Watch the recording](${recordingPath})`]),
    ...section(
      "Whiteboard",
      boardImageId === null ? [] : [`![The whiteboard of the class](image:${boardImageId})`],
    ),
    ...section("Polls", polls.map(pollBlock)),
    ...section("Questions", questions.map(questionLine)),
    ...section("Chat", chatLines(content)),
  ];
  let length = cutOffLine.length;
  const fitting = blocks.filter((block) => {
    length += block.length + 2;
    return length <= lengthMax;
  });
  return [...fitting, ...(fitting.length < blocks.length ? [cutOffLine] : [])].join("\n\n");
}

const section = (title: string, blocks: readonly string[]) =>
  blocks.length === 0 ? [] : [`## ${title}`, ...blocks];

/** What people typed, on one line and without any formatting. */
const plain = (text: string) =>
  text
    .replaceAll(/\s+/g, " ")
    .trim()
    .replaceAll(/[\\`*_~$[\]<>|#]/g, "\\$&");

function pollBlock({ question, options }: PollResult): string {
  const total = options.reduce((sum, { votes }) => sum + votes, 0);
  const rows = options.map(
    ({ text, votes }) =>
      `| ${plain(text)} | ${votes} | ${total === 0 ? 0 : Math.round((100 * votes) / total)}% |`,
  );
  return [`### ${plain(question)}`, "", "| Option | Votes | Share |", "|---|--:|--:|", ...rows].join("\n");
}

function questionLine({ text, votes, isAnswered }: ClassQuestion): string {
  return `- ${plain(text)} *(${votes} ${votes === 1 ? "vote" : "votes"}, ${isAnswered ? "answered" : "not answered"})*`;
}

/** Students get a number, so that a conversation can still be followed. */
function chatLines({ chat, hostIds }: NotesContent): string[] {
  const studentIds = new Set(chat.flatMap(({ authorId }) => authorId ?? []).filter((id) => !hostIds.has(id)));
  const labels = new Map([...studentIds].map((id, index) => [id, `Student ${index + 1}`]));
  const labelOf = (id: string | null) => (id === null ? "Tutor" : (labels.get(id) ?? "Instructor"));
  return chat.map(({ authorId, text }) => `**${labelOf(authorId)}:** ${plain(plainText(text))}`);
}

/** Replaces each `@` that is followed by one of these names. */
export function withoutMentions(text: string, names: ReadonlySet<string>): string {
  return text.replaceAll(/@([^@\n]{1,100})/g, (whole, rest: string) => {
    for (let length = rest.length; length > 0; length--)
      if (names.has(rest.slice(0, length))) return `@someone${rest.slice(length)}`;
    return whole;
  });
}
