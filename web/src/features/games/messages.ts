import { addMessages } from "../../ui/text.ts";
import games from "./en/pages.json";
import "./game/games.css";

addMessages(games);

declare module "../../ui/text.ts" {
  interface Catalogs {
    games: typeof games;
  }
}
