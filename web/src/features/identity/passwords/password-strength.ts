/**
 * A quick estimate of how hard a password is to guess. Length matters most (NIST SP 800-63B). The server also rejects
 * common passwords, because it has the list.
 */
export const passwordLengthMin = 8;
const goodLength = 12;
const strongLength = 16;

/** The first three are rejected. */
export type Strength = "short" | "monotonous" | "ownEmail" | "fair" | "good" | "strong";

export function strengthOf(password: string, email: string): Strength {
  const folded = password.normalize("NFKC").toLowerCase();
  const address = email.trim().toLowerCase();
  const length = [...password].length;
  if (length < passwordLengthMin) return "short";
  if (new Set(folded).size <= 2) return "monotonous";
  if (folded === address || folded === address.split("@")[0]) return "ownEmail";
  if (length < goodLength) return "fair";
  return length < strongLength ? "good" : "strong";
}
