/** Where an HTTP request came from, as the kernel is told. */
import type { FastifyRequest } from "fastify";
import type { Origin } from "#kernel/declare/operation.ts";
import { configKeyHeader, examCookieName } from "#shared/exam-browser.ts";
import { cookieValue } from "./session-cookie.ts";

declare module "fastify" {
  interface FastifyInstance {
    /** The school's address, whatever the Host header says. */
    publicUrl(): string;
  }
}

/** The command line identifies itself, so that the audit trail can tell it from the app and other programs. */
export function originOf({ headers, ip, url, server }: FastifyRequest): Origin {
  const agent = headers["user-agent"]?.slice(0, 200) ?? null;
  const origin: Origin = { transport: agent?.startsWith("lyceum-cli/") ? "cli" : "http", address: ip, agent };
  const header = headers[configKeyHeader]?.toString() ?? null;
  const cookie = cookieValue(headers.cookie ?? "", examCookieName);
  if (header === null && cookie === null) return origin;
  return { ...origin, examBrowser: { publicUrl: server.publicUrl(), path: url, header, cookie } };
}
