import { addMessages } from "../../ui/text.ts";
import assignTo from "../en/assign.json";
import "./assign.css";

addMessages(assignTo);

declare module "../../ui/text.ts" {
  interface Catalogs {
    assignTo: typeof assignTo;
  }
}
