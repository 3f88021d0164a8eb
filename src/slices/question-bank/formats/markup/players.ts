/** Texts run nothing from other sites, so an embedded video or other player becomes a link to it. */
import { elementsIn, type HtmlElement, named } from "#shared/html/tree.ts";

/** The element with the attribute `src` or `data` that says what is played: the player itself, or one inside it. */
export function sourceOf(player: HtmlElement): HtmlElement | undefined {
  return [player, ...named(elementsIn(player.children), /^(source|embed)$/)].find(
    ({ attribs }) => attribs.src || attribs.data,
  );
}

/** Canvas opens a tool, such as Panopto, through an address of its own, which does nothing outside Canvas. */
export const isToolLaunch = (address: string): boolean => address.includes("/external_tools/retrieve");

/** Where people can open this in a browser. Null if it's no web address, or a launch that doesn't name its tool. */
export function webAddressOf(address: string): string | null {
  const written = isToolLaunch(address)
    ? (new URLSearchParams(address.slice(address.indexOf("?") + 1)).get("url") ?? "")
    : address;
  const url = URL.parse(written.trim().replace(/^\/\//, "https://"));
  if (url === null || !/^https?:$/.test(url.protocol)) return null;
  const panopto = url.searchParams.get("custom_context_delivery");
  if (panopto !== null && /^\/panopto\//i.test(url.pathname))
    return `${url.origin}/Panopto/Pages/Viewer.aspx?${new URLSearchParams({ id: panopto })}`;
  const isYouTube = /(^|\.)youtube(-nocookie)?\.com$/.test(url.hostname);
  const video = isYouTube ? /^\/(?:embed|v)\/(?!videoseries)([\w-]+)/.exec(url.pathname)?.[1] : undefined;
  return video === undefined ? url.href : `https://www.youtube.com/watch?v=${video}`;
}
