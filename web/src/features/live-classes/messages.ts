import { addMessages } from "../../ui/text.ts";
import classes from "./en/pages.json";
import "./live-classes.css";

addMessages(classes);

declare module "../../ui/text.ts" {
  interface Catalogs {
    classes: typeof classes;
  }
}
