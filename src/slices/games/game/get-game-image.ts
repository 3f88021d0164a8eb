import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { allow, type Policy } from "#kernel/declare/policy.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { isLiveCourse } from "#slices/courses/api.ts";
import { imagesByIds } from "#slices/question-bank/api.ts";
import { seesGame } from "../policy.ts";
import { isItem } from "../rules/questions.ts";
import { gameIdField } from "../schema.ts";
import { type GamesTable, operation } from "../tables.ts";
import { gameById } from "./games.ts";

const Input = z.strictObject({
  gameId: gameIdField,
  imageId: z.string().max(40).meta({ description: "From `![description](image:ID)` in a question." }),
  code: z.string().max(20).optional().meta({ description: "The game's code, for guests." }),
});

const seesImages: Policy<z.output<typeof Input>, { readonly row: GamesTable }> = {
  claim: `${seesGame.claim}, or has the code of a game that allows guests`,
  async decide(question) {
    const { gameId, code } = question.input;
    const row = await gameById(question.database, gameId);
    const isGuest = row !== undefined && row.code === code && row.settings.allowsGuests;
    const isOpen = isGuest && (await isLiveCourse(question.database, row.course_id));
    return isOpen ? { ...allow, found: { row } } : seesGame.decide(question);
  },
};

/** Ids can't be guessed, and players only learn them when the question or its explanation is shown. */
export const getGameImage = operation({
  name: "games.getGameImage",
  summary: "Downloads an image in one of a game's questions.",
  kind: "read",
  returns: "blob",
  input: Input,
  output: FileReference,
  policy: seesImages,
  async handle({ input: { imageId }, found: { row }, db }) {
    const isInGame = row.questions.some((each) => isItem(each) && each.imageIds.includes(imageId));
    const [image] = await imagesByIds(db, row.course_id, isInGame ? [imageId] : []);
    if (image === undefined) throw new Refusal("not_found", "This game has no such image.");
    return image.file;
  },
});
