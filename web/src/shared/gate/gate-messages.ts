/** The texts that people see before they sign in. They're separate to keep the sign-in page small. */

import { addMessages } from "../../ui/text.ts";
import gate from "../en/gate.json";

addMessages(gate);

declare module "../../ui/text.ts" {
  interface Catalogs {
    gate: typeof gate;
  }
}
