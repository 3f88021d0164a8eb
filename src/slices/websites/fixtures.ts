/** Websites for tests: a small one on this machine, and one that has already been fetched. */
import { createHash } from "node:crypto";
import { systemClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { serveForTest, type TestServer } from "#engines/outbound/testing.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { pageAdded } from "./events.ts";
import { rawCopies } from "./pages/pages.ts";
import type { WebPagesTable, WebsitesTables } from "./tables.ts";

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
  const pages = new Map(Object.entries(contents));
  if (!pages.has("/robots.txt")) pages.set("/robots.txt", "User-agent: *\nCrawl-delay: 0\n");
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

/** Adds a website with one page and one run, without a server. `number` makes its ids. */
export async function addSampleWebsite(
  { store, services }: Kernel,
  sample: { courseId: string; title: string; text: string; number: number; now: number },
) {
  const { courseId: course_id, title, text, now } = sample;
  const [websiteId = "", pageId = "", runId = ""] = [1, 2, 3].map(
    (kind) => `01900000-0000-7000-800${kind}-${String(sample.number).padStart(12, "0")}`,
  );
  const url = "https://sea.example/tides";
  const { sha256, bytes } = await storeBytes(services, "system:test", Buffer.from(articlePage(title, text)));
  const page: WebPagesTable = {
    id: pageId,
    course_id,
    website_id: websiteId,
    url,
    final_url: url,
    run_id: runId,
    fetched_at: now,
    etag: "",
    last_modified: "",
    file_name: "tides.html",
    media_type: "text/html",
    bytes,
    sha256,
    title,
    text,
    fingerprint: sha256,
    edition: sha256,
    author: "",
    published_at: null,
    language: "en",
    license: "CC BY 4.0",
    topics: [],
    difficulty: 35,
  };
  const steps = stepsOf<WebsitesTables>({
    store,
    clock: { ...systemClock, now: () => now },
    random: seededRandom(1),
  });
  await steps.write(async (step) => {
    await step.tx
      .insertInto("websites")
      .values({
        id: websiteId,
        course_id,
        url,
        kind: "page",
        title,
        check_interval: "never",
        pages_max: 1,
        last_run_id: runId,
        checked_at: now,
        created_by: "system",
        library_id: null,
        next_run_at: null,
        removed_at: null,
      })
      .execute();
    await step.tx
      .insertInto("website_runs")
      .values({
        id: runId,
        course_id,
        website_id: websiteId,
        mode: "fetch",
        start_url: url,
        addresses: 1,
        is_cut: false,
        counts: { new: 1, changed: 0, removed: 0, failed: 0, skipped: 0, unchanged: 0 },
        problem: null,
        started_at: now,
        ended_at: now,
      })
      .execute();
    await rawCopies.insert(step, page);
    step.emit(pageAdded, { pageId, websiteId, courseId: course_id || null });
  });
  return { websiteId, pageId, runId };
}
