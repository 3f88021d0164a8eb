/** The texts about two-step sign-in, for the sign-in and account pages. */
import secondStep from "../en/second-step.json";
import { addMessages } from "../../../ui/text.ts";

addMessages(secondStep);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    secondStep: typeof secondStep;
  }
}
