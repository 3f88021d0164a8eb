const escapeCharacter = "\u001b";
const terminalCode = new RegExp(`${escapeCharacter}(\\[[0-?]*[ -/]*[@-~]|\\(B)?`, "g");

/**
 * A program's output without its colors and other control sequences (ECMA-48). Node's `stripVTControlCharacters` takes
 * minutes for a text with many unfinished ones.
 */
export const withoutColors = (text: string) => text.replace(terminalCode, "");
