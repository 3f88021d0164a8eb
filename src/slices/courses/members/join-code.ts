/** Join codes: short enough to write on a board, without characters that look alike. */

/** No 0 and O, no 1, I and L, and no U, which looks like V. That leaves 30 characters. */
const alphabet = "23456789ABCDEFGHJKMNPQRSTVWXYZ";
const codeLength = 8;
/** Higher bytes would make the first characters of the alphabet more frequent. */
const byteLimit = 256 - (256 % alphabet.length);

/** A new code, as it is stored. There are about 6.5e11, all equally likely. */
export function newJoinCode(random: (count: number) => Uint8Array): string {
  let code = "";
  while (code.length < codeLength)
    for (const byte of random(codeLength))
      if (byte < byteLimit && code.length < codeLength) code += alphabet.charAt(byte % alphabet.length);
  return code;
}

/** A code as people see it: `ABCD-2345`. */
export function showJoinCode(stored: string): string {
  return `${stored.slice(0, codeLength / 2)}-${stored.slice(codeLength / 2)}`;
}

/** Converts a typed code to the stored form: in capitals, without spaces and hyphens. */
export function readJoinCode(typed: string): string {
  return typed.toUpperCase().replaceAll(/[\s\p{Pd}]/gu, "");
}
