import { addMessages } from "../../ui/text.ts";
import quizResults from "../en/results.json";
import "../../assignments/grading/grading-messages.ts";
import "../../assignments/grading/grading.css";
import "../quiz/messages.ts";

addMessages(quizResults);

declare module "../../ui/text.ts" {
  interface Catalogs {
    quizResults: typeof quizResults;
  }
}
