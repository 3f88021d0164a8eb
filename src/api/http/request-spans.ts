/** Starts a trace for each HTTP request, or continues the one that a proxy has started. */
import type { FastifyInstance } from "fastify";
import { isTracing, startTrace } from "#engines/telemetry/spans.ts";

/** Call this before other hooks are added, so that their time and their log lines belong to the span. */
export function addRequestSpans(app: FastifyInstance): void {
  if (!isTracing()) return;
  app.addHook("onRequest", ({ id, method, headers, routeOptions }, { raw }, done) => {
    // The route is a pattern. The address itself can contain search words, or the token of a file.
    const route = routeOptions.url;
    // Routes without a rate limit are the probes and the files of the web app: many requests that do almost nothing.
    if (route === undefined || routeOptions.config.rateLimit === false) return done();
    const span = startTrace(`${method} ${route}`, {
      kind: "server",
      traceparent: headers.traceparent?.toString(),
      attributes: { "http.request.method": method, "http.route": route, "lyceum.request.id": id },
    });
    raw.once("close", () => {
      if (raw.headersSent) span.set({ "http.response.status_code": raw.statusCode });
      span.end(raw.statusCode >= 500 ? String(raw.statusCode) : undefined);
    });
    span.run(done);
  });
}
