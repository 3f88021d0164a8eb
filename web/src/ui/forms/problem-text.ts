import type { FieldProblem } from "../../client/client.ts";

/**
 * An error whose field isn't on the screen. Most explain themselves. One like "Must be a number." doesn't, so it
 * gets the name of its field in plain words.
 */
export function problemText({ field, message }: FieldProblem): string {
  const name = field.split(".").findLast((part) => /^[a-z]/i.test(part));
  if (name === undefined || !/^(Must|Required)\b/.test(message)) return message;
  const words = name.replaceAll(/(?=[A-Z])/g, " ").toLowerCase();
  return `${words.charAt(0).toUpperCase()}${words.slice(1)}: ${message}`;
}
