/** Whether SCORM packages have an address that works and is safe. A node says so when it starts, and so does `doctor`. */
import type { Finding } from "../finding.ts";
import type { Config } from "./config.ts";

/** Whether the node can serve SCORM packages. On localhost, that needs no setting. */
export function servesPackages({ contentUrl, publicUrl, host, tlsCert }: Config): boolean {
  const address = publicUrl ?? `${tlsCert === null ? "http" : "https"}://${host}`;
  return contentUrl !== null || /^http:\/\/(localhost|127\.0\.0\.1|\[?::1\]?)(:|$)/.test(address);
}

/** Empty if all is well. */
export async function contentHostFindings(config: Config): Promise<Finding[]> {
  const problem = await problemOf(config);
  const advice =
    "Set LYCEUM_CONTENT_URL to an https address in another domain. See docs/operate/security.md.";
  return problem === null ? [] : [{ level: "warn", message: `${problem} ${advice}` }];
}

async function problemOf(config: Config): Promise<string | null> {
  if (!servesPackages(config)) return "SCORM packages can't be opened, because they need a second address.";
  if (config.contentUrl === null || config.publicUrl === null) return null;
  if (config.publicUrl.startsWith("https:") && config.contentUrl.startsWith("http:"))
    return "SCORM packages can't be opened, because browsers block http inside an https page.";
  const { getDomain } = await import("tldts");
  const [own, theirs] = [config.publicUrl, config.contentUrl].map((url) =>
    getDomain(url, { allowPrivateDomains: true }),
  );
  return own !== null && own === theirs
    ? `A SCORM package can set cookies for all of ${own}, and lock students out of the school with them.`
    : null;
}
