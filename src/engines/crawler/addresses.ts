/** Which addresses are the same page, and which belong to a site. */

/** Longer addresses don't fit into a PostgreSQL index. */
export const urlLengthMax = 1_500;

/** The address without what doesn't change the page. Null unless it's http or https, without a password. */
export function normalizedUrl(text: string, base?: string): string | null {
  const url = URL.parse(text.trim(), base);
  if (url === null || !/^https?:$/.test(url.protocol) || url.username + url.password !== "") return null;
  url.hash = "";
  for (const name of [...url.searchParams.keys()])
    if (/^(utm_\w+|fbclid|gclid)$/.test(name)) url.searchParams.delete(name);
  return url.href.length > urlLengthMax ? null : url.href;
}

/** Whether `url` is on the site that starts at `start`: on its host, and in its folder or below. */
export function isBelow(start: string, url: string): boolean {
  const folder = new URL(start).pathname.replace(/\/[^/]*\.[a-z]\w*$/i, "").replace(/\/$/, "");
  return isSameHost(start, url) && `${new URL(url).pathname}/`.startsWith(`${folder}/`);
}

export function isSameHost(one: string, other: string): boolean {
  const hostOf = (url: string) => new URL(url).host.replace(/^www\./, "");
  return hostOf(one) === hostOf(other);
}
