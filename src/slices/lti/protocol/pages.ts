/** The few pages that people see between two systems. They can be in another site's frame, where the app can't. */
import {
  type Endpoint,
  type EndpointReply,
  type EndpointRequest,
  escapeHtml,
  type HtmlPage,
  htmlPage,
} from "#kernel/declare/endpoint.ts";
import { failureTable, Refusal } from "#kernel/declare/errors.ts";

const style = `
body{font:1rem/1.5 system-ui,sans-serif;margin:0;background:Canvas}
main{max-width:36rem;margin:0 auto;padding:2.5rem 1.25rem}
main:has(iframe){max-width:60rem}
h1{font-size:1.4rem;margin:0 0 .5rem}
button{font:inherit;font-weight:600;padding:.6rem 1.1rem;border:0;border-radius:.5rem;color:#fff;background:#1f5c4d;cursor:pointer}
iframe{width:100%;height:65vh;border:1px solid GrayText;border-radius:.5rem;background:#fff}`;

/** A page with a heading. It can be framed by anyone, so it must not have a button that changes something. */
export function noticePage(page: Omit<HtmlPage, "style">): EndpointReply {
  const body = `<h1>${escapeHtml(page.title)}</h1>${page.body}`;
  return htmlPage({ frameAncestors: "*", ...page, body, style });
}

/** An endpoint that browsers open. Its refusals are pages, and never redirects, whose target we couldn't trust. */
export function browserEndpoint({ title, ...endpoint }: Endpoint & { readonly title: string }): Endpoint {
  return {
    ...endpoint,
    async handle(request) {
      try {
        return await endpoint.handle(request);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        const body = `<p>${escapeHtml(error.message)}</p><p>Go back and try again. If it keeps failing, show this to your admin.</p>`;
        const status = error.kind === "unauthenticated" ? 400 : failureTable[error.kind].http;
        return { ...noticePage({ title, body }), status };
      }
    },
  };
}

/** The parameters of a request that may be a GET or a POST. */
export function parametersOf({ method, query, form }: EndpointRequest): URLSearchParams {
  return method === "POST" ? form : query;
}
