import { addMessages } from "../../../ui/text.ts";
import quizResults from "../en/results.json";
import "../../../shared/grading/grading-messages.ts";
import "../../../shared/grading/grading.css";
import "../quiz/messages.ts";

addMessages(quizResults);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    quizResults: typeof quizResults;
  }
}
