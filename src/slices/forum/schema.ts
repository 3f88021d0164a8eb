/** The API's types for questions, and all limits. */
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField, PersonName } from "#slices/courses/api.ts";

const titleLengthMax = 200;
export const bodyLengthMax = 10_000;
/** Replies per thread. */
export const repliesMax = 10_000;
export const repliesPerPage = 100;
/** Endorsed answers per question. */
export const endorsedMax = 5;
/** People mentioned in one post. */
export const mentionsMax = 10;
/** Pinned threads per course. */
export const pinsMax = 10;
export const categoriesMax = 20;
export const categoryNameLengthMax = 40;
export const pollOptionsMax = 10;
const pollOptionLengthMax = 120;
/** An author's own replies that are deleted with their thread. */
export const deletedRepliesMax = 50;
/** Edits per text. */
export const editsMax = 20;
/** Questions merged into one. All of them change with it. */
export const mergedMax = 50;
/** Classmates who can say "me too". Each is notified of answers. */
export const sameQuestionsMax = 150;
/** Files per question or answer. */
export const attachmentsMax = 5;
export const attachmentBytesMax = 25 * 1024 ** 2;
/** How long someone is shown as writing an answer after the last sign of it. */
export const answeringMsMax = 3 * minuteMs;
/** Open questions per person and course. */
export const openThreadsMax = 50;

export const threadIdField = idField("the thread");
export const replyIdField = idField("the reply");
export const categoryIdField = idField("a category of the forum");
export const attachmentIdsField = z
  .array(idField("a file you added"))
  .max(attachmentsMax)
  .default([])
  .meta({ description: "Files that you added with `addAttachment`." });

/** `staff`: only the student who asked and instructors see it. `class`: the students of the course too. */
export const Visibility = z.enum(["staff", "class"]).meta({ id: "ThreadVisibility" });
export type Visibility = z.output<typeof Visibility>;
export const PostKind = z.enum(["answer", "follow_up"]).meta({ id: "PostKind" });
export type PostKind = z.output<typeof PostKind>;
export const AuthorRole = z.enum(["staff", "classmate", "asker"]).meta({ id: "AuthorRole" });
export type AuthorRole = z.output<typeof AuthorRole>;
export const anonymousField = z.boolean().meta({
  description: "Whether to hide your name from other students. People who teach the course can see it.",
});

export const titleField = lineField(titleLengthMax, "The title, in one line.");
export const bodyField = z
  .string()
  .min(1, { abort: true })
  .max(bodyLengthMax)
  .regex(/\S/, "Write something first.")
  .meta({ description: "Plain text or Markdown. To mention someone, write `[@Name](#person=ID)`." });

const threadStates = ["open", "answered", "closed"] as const;
export const ThreadState = z.enum(threadStates).meta({ id: "ThreadState" });
export type ThreadState = z.output<typeof ThreadState>;

export const ThreadKind = z.enum(["question", "discussion"]).meta({
  id: "ThreadKind",
  description: "A discussion waits for no answer. Its state is `answered` until it's closed.",
});

export const Category = z.object({ categoryId: z.string(), name: z.string() }).meta({ id: "ForumCategory" });
export type Category = z.output<typeof Category>;

export const ForumSettings = z
  .object({
    allowsAnonymous: z
      .boolean()
      .meta({ description: "Whether students can hide their name from classmates." }),
    categories: z.array(Category),
    version: z.int(),
  })
  .meta({ id: "ForumSettings" });
export type ForumSettings = z.output<typeof ForumSettings>;

export const PollInput = z
  .strictObject({
    options: z
      .array(lineField(pollOptionLengthMax, "An option."))
      .min(2, "Add at least 2 options.")
      .max(pollOptionsMax),
    isMultiple: z
      .boolean()
      .default(false)
      .meta({ description: "Whether people can choose several options." }),
  })
  .meta({ id: "ForumPollInput" });
export type PollInput = z.output<typeof PollInput>;

export const Poll = z
  .object({
    options: z.array(
      z
        .object({
          text: z.string(),
          isChosen: z.boolean().meta({ description: "Whether you chose it." }),
          count: z
            .int()
            .nullable()
            .meta({ description: "Null for students, until they vote or it's closed." }),
        })
        .meta({ id: "ForumPollOption" }),
    ),
    isMultiple: z.boolean(),
    voterCount: z.int(),
  })
  .meta({ id: "ForumPoll" });
export type Poll = z.output<typeof Poll>;

const voteFields = {
  voteCount: z.int().meta({ description: "The number of people who found it helpful." }),
  hasVoted: z.boolean().meta({ description: "Whether you're one of them." }),
};

export const Attachment = z
  .object({ attachmentId: z.string(), file: FileReference })
  .meta({ id: "ThreadAttachment" });
export type Attachment = z.output<typeof Attachment>;

export const Thread = z
  .object({
    threadId: z.string(),
    courseId: z.string(),
    asker: PersonName.nullable().meta({
      description: "Null if the author is anonymous and you're a student.",
    }),
    isOwn: z.boolean().meta({ description: "Whether this is your question." }),
    visibility: Visibility,
    anonymous: anonymousField,
    materialId: z.string().nullable(),
    page: z.int().nullable(),
    assignmentId: z.string().nullable(),
    title: z.string(),
    body: z.string(),
    state: ThreadState,
    waitingSince: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null unless it needs an answer." }),
    replyCount: z.int().meta({ description: "The number of answers and follow-ups." }),
    sameCount: z.int().meta({ description: "The number of other students who have this question." }),
    isSameAsMine: z.boolean().meta({ description: "Whether you marked it as your question too." }),
    isMerged: z.boolean().meta({
      description: "Whether it was merged into another question, whose answers then apply to it too.",
    }),
    mergedInto: z.string().nullable().meta({
      description: "The question that it was merged into. Null if you can't see that one.",
    }),
    version: z.int(),
    editedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null unless it was edited." }),
    createdAt: z.int().meta({ description: "Milliseconds UTC." }),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
    kind: ThreadKind,
    isByStaff: z.boolean().meta({ description: "Whether someone who teaches the course started it." }),
    categoryId: z.string().nullable(),
    isPinned: z.boolean(),
    hasPoll: z.boolean(),
    isHidden: z.boolean().meta({ description: "Whether a moderator hid it from the class." }),
    ...voteFields,
    isDraft: z.boolean().meta({ description: "Whether it's a discussion that hasn't been published." }),
    isDeleted: z.boolean().meta({ description: "Whether only other people's replies are left of it." }),
  })
  .meta({ id: "Thread" });
export type Thread = z.output<typeof Thread>;

export const Reply = z
  .object({
    replyId: z.string(),
    author: PersonName.nullable().meta({
      description: "Null if the author is anonymous and you're a student.",
    }),
    authorRole: AuthorRole,
    kind: PostKind,
    isOwn: z.boolean(),
    isShared: z
      .boolean()
      .meta({ description: "Whether the answer is from another question that this one was merged into." }),
    body: z.string(),
    endorsedBy: PersonName.nullable().meta({
      description: "The person who marked the answer as correct.",
    }),
    version: z.int(),
    editedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null unless it was edited." }),
    attachments: z.array(Attachment),
    createdAt: z.int().meta({ description: "Milliseconds UTC." }),
    anonymous: anonymousField,
    isHidden: z.boolean().meta({
      description: "Whether a moderator hid it. Other students then get neither its text nor its author.",
    }),
    replyTo: z
      .object({ replyId: z.string(), author: PersonName.nullable(), excerpt: z.string() })
      .meta({ id: "QuotedReply" })
      .nullable(),
    ...voteFields,
  })
  .meta({ id: "Reply" });
export type Reply = z.output<typeof Reply>;

/** A thread with one page of its replies, earliest first. */
export const ThreadDetail = z
  .object({
    thread: Thread,
    attachments: z.array(Attachment),
    replies: z.array(Reply),
    merged: z
      .array(
        z.object({ threadId: z.string(), title: z.string(), asker: PersonName }).meta({ id: "MergedThread" }),
      )
      .meta({ description: "Questions merged into this one. Only for people who teach the course." }),
    answering: z
      .array(PersonName)
      .meta({ description: "Others who are writing an answer now. Only for people who teach the course." }),
    page: z.int().meta({ description: `From 1. Each page has ${repliesPerPage} replies.` }),
    pageCount: z.int(),
    endorsedElsewhere: z.array(Reply).meta({ description: "Endorsed answers from other pages." }),
    poll: Poll.nullable(),
    isFollowing: z.boolean(),
  })
  .meta({ id: "ThreadDetail" });
export type ThreadDetail = z.output<typeof ThreadDetail>;
