import { addMessages } from "../../../ui/text.ts";
import codeReview from "../en/code-review.json";
import "../annotations/messages.ts";

addMessages(codeReview);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    codeReview: typeof codeReview;
  }
}
