import { invalidField } from "#kernel/declare/errors.ts";

/** The address as browsers write it. Only accepts complete https addresses without a password. */
export function requireAddress(text: string): string {
  const refuse = (message: string) => invalidField("url", message);
  const trimmed = text.trim();
  if (!URL.canParse(trimmed))
    throw refuse("This isn't a web address. Copy the whole address, starting with https://.");
  const url = new URL(trimmed);
  if (url.protocol === "http:")
    throw refuse("Use an address that starts with https://. Other addresses aren't secure.");
  if (url.protocol !== "https:") throw refuse("Use an address that starts with https://.");
  if (url.username !== "" || url.password !== "")
    throw refuse(
      "Everyone in the course could see the username or password in this address. Remove it first.",
    );
  return url.href;
}
