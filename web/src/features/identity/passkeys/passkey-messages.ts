/** The texts about passkeys, for the sign-in and account pages. */
import passkeys from "../en/passkeys.json";
import { addMessages } from "../../../ui/text.ts";

addMessages(passkeys);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    passkeys: typeof passkeys;
  }
}
