/** The texts about two-step sign-in, for the sign-in and account pages. */

import { addMessages } from "../../../ui/text.ts";
import secondStep from "../en/second-step.json";

addMessages(secondStep);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    secondStep: typeof secondStep;
  }
}
