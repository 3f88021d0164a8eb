/** The texts about passkeys, for the sign-in and account pages. */

import { addMessages } from "../../../ui/text.ts";
import passkeys from "../en/passkeys.json";

addMessages(passkeys);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    passkeys: typeof passkeys;
  }
}
