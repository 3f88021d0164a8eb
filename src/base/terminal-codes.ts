const escapeCharacter = "\u001b";
const bell = "\u0007";
/**
 * Matches an operating system command (OSC), such as the address of a link. A match ends at the next escape character, which
 * keeps the search linear.
 */
const systemCommand = `\\][^${bell}${escapeCharacter}]*(${bell}|${escapeCharacter}\\\\)`;
const terminalCode = new RegExp(`${escapeCharacter}(\\[[0-?]*[ -/]*[@-~]|\\(B|${systemCommand})?`, "g");

/**
 * A program's output without its colors and other control sequences (ECMA-48). Node's `stripVTControlCharacters` takes
 * minutes for a text with many unfinished ones.
 */
export const withoutColors = (text: string) => text.replace(terminalCode, "");

/** The same, but the colors stay. */
export const withOnlyColors = (text: string) =>
  text.replace(terminalCode, (code) => (/^.\[[\d;]*m$/.test(code) ? code : ""));
