/** The addresses of games. Those under `/play` are pages of their own, so links to them load a new document. */
import { pathOf } from "../../client/client.ts";

interface GameAddress {
  readonly courseId: string;
  readonly gameId: string;
}

export const gamePath = ({ courseId, gameId }: GameAddress) => `/courses/${courseId}/quizzes/games/${gameId}`;
export const joinPath = (code: string) => `/play/${code}`;
export const hostPath = (gameId: string) => `/play/host/${gameId}`;
export const homeworkPath = (gameId: string) => `/play/homework/${gameId}`;

/** Returns the address of each image in a game's questions. Guests need the code. */
export function gameImageUrl(gameId: string, code: string | null = null): (imageId: string) => string {
  return (imageId) =>
    `${pathOf("games.getGameImage")}?${new URLSearchParams({ gameId, imageId, ...(code === null ? {} : { code }) })}`;
}

/** A code in two groups, as people read it out. */
export const spacedCode = (code: string) => `${code.slice(0, 3)} ${code.slice(3)}`;

/** The digits of a code that was typed or pasted. */
export const digitsIn = (typed: string) => typed.normalize("NFKC").replaceAll(/\D/g, "");
