/**
 * A book as a local website: added by one address, with the node killed during the first run, then answered from with
 * citations, and checked again after one page has changed and one is gone. BOOK is a folder with a Markdown file for each
 * section of OpenStax's Python book. See "Public data" in eval/README.md. Screenshots stay in `tmp/websites`.
 */

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { marked } from "marked";
import { answers, startChildServer } from "#app/cluster/local/child-server.ts";
import { type PersonKey, people } from "#app/demo/school.ts";
import { demoPassword } from "#app/testing/demo-school.ts";
import { bareEnvironment } from "#app/testing/environment.ts";
import { present } from "#base/assert.ts";
import { assertEvery } from "#base/assert-every.ts";
import { freePorts } from "#base/free-ports.ts";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { readEvents } from "#kernel/events/event-log.ts";
import { plainText } from "#shared/text/plain-text.ts";
import { serveSite, type TestSite } from "#slices/websites/fixtures.ts";
import type { WebPageSummary, Website } from "#slices/websites/schema.ts";
import { type Demo, openDemo } from "../../../web/test/demo.ts";
import { CannotRun } from "../needs.ts";
import type { ProofOptions } from "../run.ts";
import { eventually } from "./school.ts";
import { askInBrowser, askTutor, createCourse, indexed, screenshotsIn } from "./sources/course.ts";

export const hasSample = false;

const root = resolve(import.meta.dirname, "../../..");
const settings = { LYCEUM_WEBSITE_NETWORKS: "127.0.0.1" };
const killedAfterPages = 50;
/** The tutor takes 30 questions a minute from each person. */
const questionsMax = 25;
const [changedFile, removedFile] = ["01-03-variables.md", "01-07-comments.md"];

type Book = ReadonlyMap<string, string>;
type Screenshots = ReturnType<typeof screenshotsIn>;
type Print = ProofOptions["print"];

const pathOf = (file: string) => `/book/${file.replace(/\.md$/, ".html")}`;

export async function prove({ print }: ProofOptions): Promise<void> {
  const folder = process.env.BOOK;
  if (folder === undefined || !existsSync(folder))
    throw new CannotRun(
      "Set BOOK to the folder of OpenStax's Python book. eval/README.md says where to get it.",
    );
  const files = readdirSync(folder).filter((file) => /^\d.*\.md$/.test(file));
  const book: Book = new Map(files.sort().map((file) => [file, readFileSync(join(folder, file), "utf8")]));
  await using site = await serveSite({
    "/robots.txt": "User-agent: *\nCrawl-delay: 0.1\n",
    "/book/": pageOf("# Introduction to Python Programming", book),
    ...Object.fromEntries([...book].map(([file, markdown]) => [pathOf(file), pageOf(markdown, book)])),
  });
  let [courseId, websiteId] = ["", ""];
  const demo = await openDemo(settings, {
    async beforeStart(data) {
      ({ courseId, websiteId } = await addAndKill(data, site));
      print(`killed the node after ${site.requests.length} requests`);
    },
  });
  await using _closing = { [Symbol.asyncDispose]: demo.close };
  const ended = () =>
    eventually(async () => {
      const { lastRun } = await demo.call<Website>("ines", "websites.getWebsite", { websiteId });
      return lastRun?.endedAt ? lastRun : undefined;
    });
  const none = { new: 0, changed: 0, removed: 0, failed: 0, skipped: 1, unchanged: 0 };
  assert.deepEqual((await ended()).counts, { ...none, new: book.size });
  const requests = site.requests.filter((request) => request.startsWith("/book/"));
  print(
    `${book.size} pages are new, each once. The kill cost ${requests.length - book.size - 1} more requests`,
  );
  assert(requests.length <= book.size + 2, "only the page that was being fetched is fetched again");
  await compareTexts(demo, websiteId, book, print);

  const addition = "A quokka variable is one that is assigned exactly once and never read.";
  site.pages.set(
    pathOf(changedFile),
    pageOf(`${book.get(changedFile)}\n\n### Quokka variables\n\n${addition}`, book),
  );
  site.pages.delete(pathOf(removedFile));
  site.requests.length = 0;
  await demo.call("ines", "websites.checkWebsite", { websiteId });
  assert.deepEqual((await ended()).counts, { ...none, changed: 1, removed: 1, unchanged: book.size - 2 });
  const byStatus = Map.groupBy(site.requests, (request) => request.slice(-3));
  print(`second run: ${[...byStatus].map(([status, { length }]) => `${length} × ${status}`).join(", ")}`);
  assert.equal(byStatus.get("304")?.length, book.size - 1);
  const { value: events } = await demo.kernel.store.read((database) =>
    readEvents(database, { after: 0, limit: 10_000 }),
  );
  const count = (change: string) => events.filter(({ type }) => type === `web_page.${change}`).length;
  assert.deepEqual(["added", "changed", "removed"].map(count), [book.size, 1, 1]);
  const screenshots = screenshotsIn("websites");
  await lookAsInstructor(demo, { courseId, websiteId }, screenshots);

  await indexed(demo);
  await askQuestions(demo, courseId, print);
  const { citations } = await askTutor(demo, "mira", { courseId, question: "How do I write a comment?" });
  assert(
    !citations.some(({ origin }) => origin?.url.endsWith(pathOf(removedFile))),
    "the removed page isn't cited",
  );
  const recommended = await demo.call<{ items: { kind: string }[] }>(
    "mira",
    "recommendations.listRecommendations",
    { courseId },
  );
  assert(
    recommended.items.some(({ kind }) => kind === "web_page"),
    "pages are recommended",
  );
  await lookAsStudent(demo, { courseId, addition }, screenshots);
  assert.deepEqual(screenshots.problems, []);
  print(
    "the changed page is quoted, its citation says where and when it was fetched, and opens at the quote",
  );
}

/** A section inside what a real site has around it: a header, the whole table of contents, a banner and a footer. */
function pageOf(markdown: string, book: Book): string {
  const titleOf = (text: string) => /^# (.*)/.exec(text)?.[1] ?? "";
  const contents = [...book].map(([file, text]) => `<li><a href="${pathOf(file)}">${titleOf(text)}</a></li>`);
  return `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>${titleOf(markdown)} | Python book</title>
    <meta name="author" content="OpenStax"></head><body>
    <div class="header"><a href="/">All books</a> <a href="/account">Log in</a></div>
    <div class="cookie-banner">We use cookies to improve your experience.</div>
    <div class="sidebar"><ol>${contents.join("")}</ol></div>
    <div class="content">${marked.parse(markdown, { async: false })}</div>
    <div class="footer">Subscribe to our newsletter. <a rel="license" href="https://creativecommons.org/licenses/by/4.0/">License</a></div>
    </body></html>`;
}

/** Adds the website on a node of its own, and ends that with SIGKILL in the middle of the run. */
async function addAndKill(data: string, site: TestSite) {
  const [port = 0] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const node = startChildServer({
    name: "Lyceum",
    command: [process.execPath, join(root, "src/app/main.ts"), "serve", "--data", data],
    logFile: join(data, "../node.log"),
    spawnOptions: {
      env: { ...bareEnvironment, ...settings, LYCEUM_HTTP_PORT: `${port}`, LYCEUM_GRPC_PORT: "0" },
    },
    stopSignal: "SIGKILL",
    isReady: () => answers(`${url}/readyz`),
  });
  await using _killing = { [Symbol.asyncDispose]: async () => void (await node.stop()) };
  await node.ready();
  async function post<Output>(operation: string, input: object, token = ""): Promise<Output> {
    const path = operation.replace(".", "/").replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    const headers = {
      "content-type": "application/json",
      ...(token ? { authorization: `Bearer ${token}` } : {}),
    };
    const response = await fetch(`${url}/api/v1/${path}`, {
      method: "POST",
      headers,
      body: JSON.stringify(input),
    });
    if (!response.ok) assert.fail(`${operation}: ${await response.text()}`);
    return (await response.json()) as Output;
  }
  const { token } = await post<{ token: string }>("identity.signIn", {
    email: people.ines.email,
    password: demoPassword,
  });
  const call = <Output>(_who: PersonKey, operation: string, input: object) =>
    post<Output>(operation, input, token);
  const courseId = await createCourse(call);
  const { websiteId } = await call<Website>("ines", "websites.addWebsite", {
    courseId,
    url: `${site.origin}/book/`,
  });
  await eventually(async () => site.requests.length > killedAfterPages || undefined);
  return { courseId, websiteId };
}

/** How much of the book arrived, and how much that isn't from the book. */
async function compareTexts(demo: Demo, websiteId: string, book: Book, print: Print): Promise<void> {
  const pages: WebPageSummary[] = [];
  for (let cursor: string | null | undefined; cursor !== null;) {
    type Listed = { items: WebPageSummary[]; nextCursor: string | null };
    const listed: Listed = await demo.call("ines", "websites.listWebPages", { websiteId, cursor });
    pages.push(...listed.items);
    cursor = listed.nextCursor;
  }
  const words = { all: 0, lost: 0, foreign: 0 };
  for (const [file, markdown] of book) {
    const { pageId, title } = present(
      pages.find(({ url }) => url.endsWith(pathOf(file))),
      `${file} is a page`,
    );
    assert.equal(title, /^# (.*)/.exec(markdown)?.[1]);
    const { text } = await demo.call<{ text: string }>("ines", "websites.getWebPage", { pageId });
    const wordsIn = (source: string) => Map.groupBy(wordsOf(plainText(source)), (word) => word);
    const [original, read] = [wordsIn(markdown.replace(/^# .*/, "")), wordsIn(text)];
    const missing = (from: typeof read, among: typeof read) =>
      [...from].reduce(
        (sum, [word, { length }]) => sum + Math.max(0, length - (among.get(word)?.length ?? 0)),
        0,
      );
    words.all += missing(original, new Map());
    words.lost += missing(original, read);
    words.foreign += missing(read, original);
  }
  print(`of ${words.all} words, ${words.lost} were lost, and ${words.foreign} came from around the articles`);
  assert(words.lost + words.foreign < words.all / 100, "the articles are the book's sections");
  const having = (has: (page: WebPageSummary) => unknown) => pages.filter(has).length;
  print(
    `${having(({ topics }) => topics.length)} pages have topics, and ${having(({ readingLevel }) => readingLevel)} a reading level`,
  );
  assert.equal(
    having(({ author, language, license }) => `${author} ${language} ${license}` === "OpenStax en CC BY 4.0"),
    book.size,
  );
}

async function askQuestions(demo: Demo, courseId: string, print: Print): Promise<void> {
  const questions = readFileSync(join(root, "eval/sets/python-book.jsonl"), "utf8")
    .trim()
    .split("\n")
    .map((line): { question: string; kind: string; files: string[] } => JSON.parse(line))
    .filter(({ kind, files }) => kind === "answerable" && !files.includes(removedFile))
    .filter((_, at, all) => at % Math.ceil(all.length / questionsMax) === 0);
  let right = 0;
  const cited = [];
  for (const { question, files } of questions) {
    const { citations, text } = await askTutor(demo, "mira", { courseId, question });
    cited.push(...citations);
    assert(citations.length === 0 || text.includes("from outside the course"), text);
    right += Number(files.some((file) => citations[0]?.origin?.url.endsWith(pathOf(file))));
  }
  assertEvery(cited, ({ origin }) => origin !== undefined, "every citation has its address and date");
  print(`the first citation is the right page for ${right} of ${questions.length} questions`);
  assert(right >= 0.6 * questions.length);
}

async function lookAsStudent(
  demo: Demo,
  { courseId, addition }: Record<"courseId" | "addition", string>,
  { look }: Screenshots,
) {
  const { page, source } = await askInBrowser(demo, courseId, "What is a quokka variable?");
  await source.getByText(/Outside the course: 127\.0\.0\.1:\d+, fetched /).waitFor();
  await look(page, "answer");
  await source.click();
  const highlighted = () => page.evaluate<string>('String([...(CSS.highlights.get("cited") ?? [])][0])');
  await eventually(async () => (await highlighted()).includes(addition) || undefined, 30_000);
  await look(page, "article");
}

async function lookAsInstructor(
  demo: Demo,
  { courseId, websiteId }: Record<"courseId" | "websiteId", string>,
  { look }: Screenshots,
) {
  const teacher = await demo.openAs("ines", `/courses/${courseId}/websites/${websiteId}`);
  await teacher.getByRole("list", { name: "Pages" }).waitFor();
  await look(teacher, "pages");
  await teacher.getByRole("radio", { name: "History" }).click();
  await teacher.getByRole("button", { name: "Removed: 1" }).click();
  await teacher.getByText("The page doesn't exist.").waitFor();
  await look(teacher, "history");
  await teacher.goto(`/courses/${courseId}/websites`);
  await teacher.getByRole("list", { name: "Websites" }).waitFor();
  await look(teacher, "websites");
  await teacher.getByRole("button", { name: "Add website" }).click();
  await teacher.getByRole("textbox", { name: "Address" }).fill("http://127.0.0.1:1/");
  await look(teacher, "add");
  await teacher.getByRole("dialog").getByRole("button", { name: "Add website" }).click();
  await teacher.getByText("The site can't be reached.").waitFor();
  await look(teacher, "down");
}
