/** What people send to the room of a class. `docs/reference/live.md` describes them for other clients. */
import { z } from "zod";
import { lineField } from "#kernel/declare/line-field.ts";
import { BoardShape, boardPagesMax, pollOptionsMax, shapeIdField, slidesMax, stageKinds } from "../schema.ts";

const durable = <Shape extends z.ZodRawShape>(shape: Shape) => ({
  data: z.strictObject(shape),
  durable: true,
});
const whileMuted = "open" as const;
const id = z.string().max(40);

/** Everyone can send these. */
const studentMessages = {
  raiseHand: { ...durable({ isRaised: z.boolean() }), whileMuted },
  ask: { ...durable({ text: lineField(300, "The question.") }), isPost: true },
  upvote: { ...durable({ questionId: id, isOn: z.boolean() }), whileMuted },
  /** Students can only dismiss their own questions. */
  closeQuestion: { ...durable({ questionId: id, as: z.enum(["answered", "dismissed"]) }), whileMuted },
  vote: { ...durable({ pollId: id, option: z.int().min(0) }), whileMuted },
  /** Adds or replaces shapes, and erases others. */
  draw: durable({ shapes: z.array(BoardShape).max(40), erased: z.array(shapeIdField).max(200) }),
};

/** Only hosts can send these. */
export const hostMessages = {
  /** Changes only what it names. */
  setStage: durable({
    shows: z.enum(stageKinds).optional(),
    slide: z.int().min(1).max(slidesMax).optional(),
    boardPage: z.int().min(1).max(boardPagesMax).optional(),
    /** The game itself decides who can play it. */
    game: z.strictObject({ gameId: z.uuid(), code: z.string().regex(/^\d{1,12}$/) }).optional(),
    studentsSpeak: z.boolean().optional(),
    studentsDraw: z.boolean().optional(),
  }),
  openPoll: durable({
    question: lineField(300, "The question."),
    options: z.array(lineField(100, "An option.")).min(2, "Add at least 2 options.").max(pollOptionsMax),
  }),
  closePoll: durable({ pollId: id }),
  lowerHand: durable({ personId: id }),
  invite: durable({ personId: id, isInvited: z.boolean() }),
  remove: durable({ personId: id, isRemoved: z.boolean() }),
};

export const classMessages = { ...studentMessages, ...hostMessages };

/** The data of a message, after it was checked. */
export type MessageData<Type extends keyof typeof classMessages> = z.output<
  (typeof classMessages)[Type]["data"]
>;
