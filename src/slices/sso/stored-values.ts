/** What the slice's JSON columns hold, where the API has no schema for it. */
import { z } from "zod";
import { Profile } from "#engines/sign-in/port.ts";

/** With the signer at the time of the check, because an admin could change the settings back afterward. */
export const SignedProfile = Profile.extend({ signer: z.string() });
export type SignedProfile = z.output<typeof SignedProfile>;
