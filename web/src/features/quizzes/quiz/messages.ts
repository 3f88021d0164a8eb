import { addMessages } from "../../../ui/text.ts";
import quiz from "../en/quiz.json";
import "./quiz.css";

addMessages(quiz);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    quiz: typeof quiz;
  }
}
