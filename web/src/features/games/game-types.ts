/** The server's types for games. */
import type { ReadOutput, Rooms } from "../../client/contract.ts";

export type Game = ReadOutput<"games.getGame">;
export type Report = ReadOutput<"games.getGameReport">;
export type Stage = ReadOutput<"games.getHomework">["stage"];
export type Player = NonNullable<ReadOutput<"games.getHomework">["player"]>;
export type Question = NonNullable<Stage["question"]>;
export type Reveal = NonNullable<Stage["reveal"]>;
export type Distribution = NonNullable<Reveal["distribution"]>;
export type Answer = NonNullable<Player["answer"]>;
export type HostView = NonNullable<Rooms["games.game"]["me"]["host"]>;
