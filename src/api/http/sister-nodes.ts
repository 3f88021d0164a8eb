/**
 * The school's other nodes. If a node goes down, its pages continue on another one. Browsers only allow this if the
 * other node agrees (CORS) and the page's own policy lists it (CSP). Both lists only contain the nodes of the cluster.
 */
import cors from "@fastify/cors";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { LRUCache } from "lru-cache";
import type { Store } from "#engines/store/port.ts";

export interface SisterNodes {
  /** Whether `origin` belongs to one of the school's nodes. */
  has(origin: string): boolean;
  /** The origins of all nodes with pages. */
  origins(): readonly string[];
}

export function sisterNodes(store: Store): SisterNodes {
  // Needed for every request of a program, and parsing an address is slow.
  const originOf = new LRUCache<string, string>({ max: 100, memoMethod: (url) => new URL(url).origin });
  const origins = () =>
    (store.cluster?.view().nodes ?? []).flatMap(({ about }) =>
      about.httpUrl === null ? [] : [originOf.memo(about.httpUrl)],
    );
  return { origins, has: (origin) => origins().includes(origin) };
}

/** Response headers that pages can read. */
const exposedHeaders = [
  "accept-ranges",
  "content-length",
  "content-range",
  "location",
  "lyceum-digest",
  "lyceum-replayed",
  "lyceum-position",
  "retry-after",
  "tus-resumable",
  "upload-expires",
  "upload-offset",
  "x-request-id",
];

/** Tells programs the addresses of the school's nodes, in case this one goes down. */
const nodesHeader = "lyceum-nodes";

/**
 * Lets pages of the other nodes use this one with the session's cookie. Pages of other sites can only use it with an
 * access token and without cookies.
 */
export async function addSisterNodes(app: FastifyInstance, sisters: SisterNodes): Promise<void> {
  app.addHook("onRequest", (request, reply, done) => {
    const origins = request.headers.authorization === undefined ? [] : sisters.origins();
    if (origins.length > 0) reply.header(nodesHeader, origins.join(", "));
    done();
  });
  await app.register(cors, {
    delegator(request, decide) {
      const { origin } = request.headers;
      const isSister = origin !== undefined && sisters.has(origin);
      decide(null, {
        origin: isSister || (bringsToken(request) && "*"),
        credentials: isSister,
        methods: ["GET", "HEAD", "POST", "PATCH", "DELETE"],
        exposedHeaders,
        // Requests that aren't a preflight continue to their own route.
        strictPreflight: false,
        maxAge: 600,
      });
    },
  });
}

/** Whether a request has a token in a header, or is a browser's preflight for one. */
function bringsToken({ headers }: FastifyRequest): boolean {
  const announced = headers["access-control-request-headers"] ?? "";
  return (
    headers.authorization !== undefined ||
    announced.split(",").some((name) => name.trim().toLowerCase() === "authorization")
  );
}

/** The policy of a page, with connections to the other nodes. */
export function connectingTo(policy: string, origins: readonly string[]): string {
  const sockets = origins.map((origin) => origin.replace(/^http/, "ws"));
  return policy.replace("connect-src 'self'", ["connect-src 'self'", ...origins, ...sockets].join(" "));
}
