import { addMessages } from "../../ui/text.ts";
import team from "../en/grading-team.json";

addMessages(team);

declare module "../../ui/text.ts" {
  interface Catalogs {
    gradingTeam: typeof team;
  }
}
