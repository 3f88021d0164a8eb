/** Values that the tables of the courses slice store as JSON. */
import { z } from "zod";

/** From leaving a course until coming back, in milliseconds UTC. `taught` if they were on its staff then. */
export const Absence = z.object({ from: z.number(), until: z.number(), taught: z.boolean().optional() });
