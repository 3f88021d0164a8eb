/** One item that a slice refuses must not stop the whole import. */
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";

/** Why a slice has refused, or null if it hasn't. Slices refuse before they write. */
export async function refusalOf(work: () => Promise<void>): Promise<string | null> {
  try {
    await work();
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error.message;
    if (error instanceof z.ZodError) return `Lyceum can't store it. ${error.issues[0]?.message}`;
    throw error;
  }
}
