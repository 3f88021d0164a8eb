/** The names of teams. The server only knows their numbers. */
import { addMessages, text } from "../../ui/text.ts";
import teams from "./en/teams.json";

addMessages(teams);

declare module "../../ui/text.ts" {
  interface Catalogs {
    teams: typeof teams;
  }
}

const keys = ["foxes", "whales", "lions", "frogs", "owls", "penguins"] as const;

export const teamName = (team: number): string => text(`team.${keys[team] ?? "foxes"}`);
