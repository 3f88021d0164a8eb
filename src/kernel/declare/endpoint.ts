/**
 * Endpoints are for protocols that others have defined, such as OpenID Connect, SAML and LTI. They need fixed addresses,
 * forms and redirects, which operations don't have. An endpoint only translates: it has no database, and calls
 * operations for everything that it reads or changes.
 */
import { createHash } from "node:crypto";
import type { z } from "zod";
import type { Origin, TypedOperation } from "./operation.ts";
import type { Services } from "./services.ts";

export interface Endpoint {
  /** With `:name` for each parameter: `/sso/:providerId/acs`. */
  readonly path: string;
  readonly methods: readonly ("GET" | "HEAD" | "POST" | "PUT" | "DELETE")[];
  /** Default: 64 KiB. */
  readonly bodyBytesMax?: number;
  /** An error that it throws is sent as a problem document. */
  handle(request: EndpointRequest): Promise<EndpointReply>;
}

/** Other sites can cause these requests, so no call is made with the session cookie. */
export interface EndpointRequest {
  readonly method: string;
  /** The address below the school's public one, whatever the Host header says. */
  readonly url: URL;
  readonly params: Readonly<Record<string, string>>;
  readonly query: URLSearchParams;
  /** Empty unless the body is `application/x-www-form-urlencoded`. */
  readonly form: URLSearchParams;
  /** The body as text, of any media type. */
  readonly body: string;
  /** A header by its name in lower case, or null. */
  readonly header: (name: string) => string | null;
  readonly origin: Origin;
  /** Who is signed in in this browser, or null. Only for checking that it's the one in which they began something. */
  readonly signedInPersonId: () => Promise<string | null>;
  /** Milliseconds UTC. */
  readonly now: number;
  readonly services: Pick<Services, "tokens" | "publicUrl">;
  /**
   * Runs an operation: as Lyceum itself if it's `systemOnly`, and otherwise as someone who isn't signed in. Refuse
   * strangers with the kind `unauthenticated`, which isn't stored.
   */
  readonly call: <Input extends z.ZodObject, Output extends z.ZodType>(
    operation: TypedOperation<string, "read" | "command", Input, Output>,
    input: z.input<Input>,
  ) => Promise<z.output<Output>>;
}

export interface EndpointReply {
  readonly status: number;
  /** By their names in lower case. Without `cache-control`, nothing is cached. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** Signs the browser in, by putting this token in the session cookie. */
  readonly sessionToken?: string;
}

/** Sends the browser on with 303, so that it never posts a form again (RFC 9700 §4.12). */
export function redirectTo(url: string): EndpointReply {
  return { status: 303, headers: { location: url }, body: "" };
}

/** A document such as XML. */
export function textReply(body: string, mediaType: string): EndpointReply {
  return { status: 200, headers: { "content-type": `${mediaType}; charset=utf-8` }, body };
}

/** JSON, also with a protocol's own media type. */
export function jsonReply(
  value: unknown,
  options: Partial<Pick<EndpointReply, "status" | "headers">> & { readonly mediaType?: string } = {},
): EndpointReply {
  const reply = textReply(JSON.stringify(value), options.mediaType ?? "application/json");
  return { ...reply, status: options.status ?? 200, headers: { ...reply.headers, ...options.headers } };
}

export interface HtmlPage {
  readonly title: string;
  /** HTML. Pass every value in it through `escapeHtml`. */
  readonly body: string;
  /** The only script that can run. It must be constant: give it values in `data-` attributes. */
  readonly script?: string;
  /** The only CSS. */
  readonly style?: string;
  /** What the script can call, and what the page can show in a frame, as source lists. Default: nothing. */
  readonly connectSources?: string;
  readonly frameSources?: string;
  /** Where forms can be sent, as a source list of the content security policy. Default: nowhere. */
  readonly formAction?: string;
  /** Who can show the page in a frame, as a source list. Default: no one. */
  readonly frameAncestors?: string;
}

/** A small page that loads nothing. */
export function htmlPage(page: HtmlPage): EndpointReply {
  const { title, body, script, style, formAction, frameAncestors, connectSources, frameSources } = page;
  const sourceOf = (code?: string) =>
    code === undefined ? "'none'" : `'sha256-${createHash("sha256").update(code).digest("base64")}'`;
  const policy = [
    "default-src 'none'",
    "base-uri 'none'",
    `script-src ${sourceOf(script)}`,
    `style-src ${sourceOf(style)}`,
    `connect-src ${connectSources ?? "'none'"}`,
    `frame-src ${frameSources ?? "'none'"}`,
    `form-action ${formAction ?? "'none'"}`,
    `frame-ancestors ${frameAncestors ?? "'none'"}`,
  ];
  const html = [
    '<!doctype html><html lang="en"><meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<meta name="color-scheme" content="light dark"><title>${escapeHtml(title)}</title>`,
    style === undefined ? "" : `<style>${style}</style>`,
    `<main>${body}</main>${script === undefined ? "" : `<script>${script}</script>`}</html>`,
  ];
  const reply = textReply(html.join(""), "text/html");
  return { ...reply, headers: { ...reply.headers, "content-security-policy": policy.join("; ") } };
}

/** A page that posts `fields` to an http or https address automatically. It can be in any frame. */
export function formPost(url: string, fields: Readonly<Record<string, string>>): EndpointReply {
  const inputs = Object.entries(fields).map(
    ([name, value]) => `<input type="hidden" name="${escapeHtml(name)}" value="${escapeHtml(value)}">`,
  );
  return htmlPage({
    title: "Continue",
    body: `<form method="post" action="${escapeHtml(url)}">${inputs.join("")}<noscript><button>Continue</button></noscript></form>`,
    // A field named `submit` would hide the form's own method.
    script: "HTMLFormElement.prototype.submit.call(document.forms[0])",
    // Browsers also apply this to the redirects that follow, which can lead anywhere.
    formAction: "https: http:",
    frameAncestors: "*",
  });
}

/** Text that is safe between tags and in quoted attributes. */
export function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** Where MCP is served, and the document that tells its clients where to sign in (RFC 9728). */
export const mcpPath = "/mcp";
export const mcpMetadataPath = `/.well-known/oauth-protected-resource${mcpPath}`;
