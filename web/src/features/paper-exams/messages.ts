import "../../shared/grading/grading-messages.ts";
import "../../shared/grading/team-messages.ts";
import "./paper-exams.css";
import { addMessages } from "../../ui/text.ts";
import paperExams from "./en/pages.json";

addMessages(paperExams);

declare module "../../ui/text.ts" {
  interface Catalogs {
    paperExams: typeof paperExams;
  }
}
