/**
 * Serves the web app. Browsers keep files with a hash in their name forever, but ask for pages each time. Every other
 * path that a browser opens is a page of the app.
 */
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { basename, join, relative, sep } from "node:path";
import fastifyStatic from "@fastify/static";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { framedBySelf, type Headers } from "./security-headers.ts";

const forGood = "public, max-age=31536000, immutable";
const askAgain = "no-cache";

export interface WebApp {
  /** The page for a path that isn't a file, or null. */
  readonly page: (request: FastifyRequest, reply: FastifyReply) => FastifyReply | null;
}

/** Serves the files in `root`, the output of the web build. There is no web app if `root` is null or doesn't exist. */
export async function addWebApp(
  app: FastifyInstance,
  root: string | null,
  headers: () => Headers,
): Promise<WebApp> {
  if (!isBuilt(root)) return { page: () => null };
  await app.register(fastifyStatic, {
    root,
    serve: false,
    cacheControl: false,
    preCompressed: true,
    setHeaders(reply, path) {
      // A live class shows games in a frame.
      const own = basename(path).startsWith("play.html") ? framedBySelf(headers()) : headers();
      reply.headers(own).header("cache-control", path.includes("/assets/") ? forGood : askAgain);
    },
  });
  // One visit loads many files, which cost almost nothing.
  const options = { config: { rateLimit: false } } as const;
  const files = await pathsUnder(root);
  // A route for each folder, because hundreds of routes are slow to set up. Other paths never reach the disk.
  for (const route of new Set([...files].map((path) => path.replace(/^(\/[^/]+\/).+/, "$1*"))))
    app.get<{ Params: { "*"?: string } }>(route, options, (request, reply) => {
      const path = route.replace("*", () => request.params["*"] ?? "");
      return files.has(path) ? reply.sendFile(path) : reply.callNotFound();
    });
  return {
    page(request, reply) {
      if (!wantsPage(request)) return null;
      const path = request.url.split("?")[0] ?? "";
      return reply.sendFile(entryFile(path));
    },
  };
}

/** Signing in and playing a game have small pages of their own, which don't load the app. */
function entryFile(path: string): string {
  if (path === "/sign-in") return "sign-in.html";
  return path === "/play" || path.startsWith("/play/") ? "play.html" : "index.html";
}

/** The code of the scripts that the build has put into the HTML. */
export async function inlineScriptsOf(root: string | null): Promise<string[]> {
  if (!isBuilt(root)) return [];
  const html = await readFile(join(root, "index.html"), "utf8");
  return [...html.matchAll(/<script>([^<]*)<\/script>/g)].map(([, code = ""]) => code);
}

function isBuilt(root: string | null): root is string {
  return root !== null && existsSync(join(root, "index.html"));
}

/** The addresses of all files in `root`, except hidden ones. */
async function pathsUnder(root: string): Promise<ReadonlySet<string>> {
  const entries = await readdir(root, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => !entry.isDirectory())
    .map((entry) => `/${relative(root, join(entry.parentPath, entry.name)).replaceAll(sep, "/")}`);
  return new Set(paths.filter((path) => !path.includes("/.")));
}

/** Whether a browser is opening a page, and not a program looking for something that doesn't exist. */
function wantsPage(request: FastifyRequest): boolean {
  if (request.method !== "GET" && request.method !== "HEAD") return false;
  if (request.url.startsWith("/api/") || request.url.startsWith("/files/")) return false;
  const path = request.url.split("?")[0] ?? "";
  const accept = request.headers.accept ?? "*/*";
  // Health checks and curl also use the address of the school itself.
  if (path === "/") return /text\/html|\*\/\*/.test(accept);
  const lastPart = path.split("/").at(-1) ?? "";
  return !lastPart.includes(".") && accept.includes("text/html");
}
