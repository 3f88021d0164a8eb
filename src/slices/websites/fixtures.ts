/** A small website for tests, on this machine. */
import { createHash } from "node:crypto";
import { serveForTest, type TestServer } from "#engines/outbound/testing.ts";

export interface TestSite extends TestServer {
  /** By path. Change it to change the site. Texts are HTML with an ETag. */
  readonly pages: Map<string, string | ((request: Request) => Response)>;
  /** The path and the status of each request so far: `/tides 304`. */
  readonly requests: string[];
}

/** Its robots.txt asks for no delay. `*` answers all other paths. */
export async function serveSite(
  contents: Readonly<Record<string, string | ((request: Request) => Response)>>,
): Promise<TestSite> {
  const pages = new Map(Object.entries({ "/robots.txt": "User-agent: *\nCrawl-delay: 0\n", ...contents }));
  const requests: string[] = [];
  function answer(request: Request, path: string): Response {
    const page = pages.get(path) ?? pages.get("*");
    if (page === undefined) return new Response("Not found", { status: 404 });
    if (typeof page === "function") return page(request);
    const etag = `"${createHash("sha1").update(page).digest("hex")}"`;
    if (request.headers.get("if-none-match") === etag) return new Response(null, { status: 304 });
    return new Response(page, { headers: { "content-type": "text/html; charset=utf-8", etag } });
  }
  const server = await serveForTest((request) => {
    const { pathname } = new URL(request.url);
    const response = answer(request, pathname);
    requests.push(`${pathname} ${response.status}`);
    return response;
  });
  return { ...server, pages, requests };
}

/** A page with a menu of these links, and enough text to be an article. */
export function articlePage(title: string, text: string, links: readonly string[] = []): string {
  const menu = links.map((link) => `<a href="${link}">Menu item</a>`).join(" ");
  return `<!doctype html><html lang="en"><head><title>${title} | Sea school</title></head><body><nav>${menu}</nav>
    <main><h1>${title}</h1><p>${text}</p>
    <p>This page is one of several about the sea, and it was written for people who are new to the subject.</p></main>
    <footer>Subscribe to our newsletter</footer></body></html>`;
}
