/** The pages of the question bank. */
import { bankRoutes } from "./bank/routes.ts";
import { itemFileRoutes } from "./files/routes.ts";
import { generationRoutes } from "./generation/routes.ts";

export const questionBankRoutes = [...bankRoutes, ...generationRoutes, ...itemFileRoutes] as const;
