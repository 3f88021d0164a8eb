/** What the slice's JSON columns hold. */
import { z } from "zod";

export const KnownAs = z.object({
  personIds: z.array(z.string()).readonly(),
  /** The email addresses of their accounts. No one else has them. */
  addresses: z.array(z.string()).readonly(),
  /** The names of their accounts. */
  names: z.array(z.string()).readonly(),
  /** What else their rows say: former addresses, and names as in files. */
  others: z.array(z.string()).readonly(),
});
export type KnownAs = z.output<typeof KnownAs>;

/** A way into an account. Its email address is one too, because password links go there. */
export const Credential = z.object({
  /** `password`, `address`, or the id of a passkey or of an external identity. */
  id: z.string(),
  /** Changes whenever the credential changes in a way that could put it in someone else's hands. */
  version: z.string(),
  /** The key that last signed for an external identity. It stays trusted if the settings change. */
  key: z.string().exactOptional(),
});
export type Credential = z.output<typeof Credential>;

/** How someone who is waiting for an account will sign in to it. */
export const FirstCredential = z.object({
  /** `noPassword` with a passkey. */
  passwordHash: z.string(),
  passkey: z
    .object({
      /** The id that the device knows the account by. */
      personId: z.string(),
      credentialId: z.string(),
      publicKey: z.string(),
      counter: z.number(),
      synced: z.boolean(),
      transports: z.array(z.string()),
    })
    .nullable(),
});
export type FirstCredential = z.output<typeof FirstCredential>;

const count = z.int().nonnegative();

export const ErasureShare = z
  .object({
    slice: z.string().meta({ description: "The area of the school, such as `assignments`." }),
    removed: count.meta({ description: "Entries that are deleted or emptied." }),
    kept: count.meta({ description: "Entries that stay, without the person's name." }),
    files: count.meta({ description: "Files that are deleted. Known when the erasure is done." }),
  })
  .meta({ id: "ErasureShare" });

export const MergedShare = z
  .object({
    slice: z.string(),
    moved: count.meta({ description: "The number of rows moved to the kept account." }),
    ended: count.meta({
      description: "The number of rows that were dropped, or that the kept account already had.",
    }),
  })
  .meta({ id: "MergedShare" });
