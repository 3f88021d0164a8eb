import { addMessages } from "../../ui/text.ts";
import practice from "./en/pages.json";
import "./practice.css";

addMessages(practice);

declare module "../../ui/text.ts" {
  interface Catalogs {
    practice: typeof practice;
  }
}
