/** Finds names by the beginnings of their words, in any order, whatever their case and accents. */

function words(text: string): string[] {
  const plain = text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return plain.match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Scripts without spaces have no beginnings of words to go by. */
const fits = (word: string, part: string) =>
  /^[a-z\d]/.test(part) ? word.startsWith(part) : word.includes(part);
const has = (text: string) => (part: string) => words(text).some((word) => fits(word, part));

/** Whether `name` has any word of `typed`. */
export const mentions = (name: string, typed: string): boolean => words(typed).some(has(name));

/** The entries that match all of `typed`. The context can narrow a name down, and those that need it come last. */
export function matching<Entry extends { readonly name: string; readonly context: string }>(
  entries: readonly Entry[],
  typed: string,
): Entry[] {
  const wanted = words(typed);
  const byName = entries.filter(({ name }) => wanted.every(has(name)));
  const withContext = entries.filter(
    ({ name, context }) => mentions(name, typed) && wanted.every(has(`${name} ${context}`)),
  );
  return [...new Set([...byName, ...withContext])];
}
