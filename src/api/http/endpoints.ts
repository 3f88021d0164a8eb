/** Serves the endpoints of the slices: the fixed addresses of protocols such as OpenID Connect and LTI. */
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { JsonValue } from "#base/json.ts";
import { anonymous } from "#kernel/declare/actor.ts";
import type { EndpointRequest } from "#kernel/declare/endpoint.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { originOf } from "./origin.ts";
import type { RouteDependencies } from "./routes.ts";

const bodyBytesDefault = 64 * 1024;

type EndpointDependencies = Pick<RouteDependencies, "kernel" | "cookies" | "positions" | "clock"> & {
  readonly publicUrl: () => string;
};

/** Adds a route for each endpoint. They have their own scope, because only they accept bodies that aren't JSON. */
export async function addEndpoints(app: FastifyInstance, dependencies: EndpointDependencies): Promise<void> {
  const { kernel, cookies, positions } = dependencies;
  await app.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    scope.addContentTypeParser("*", { parseAs: "string" }, (_request, body, done) => done(null, body));
    for (const endpoint of kernel.registry.slices.flatMap((slice) => slice.endpoints ?? []))
      scope.route({
        method: [...endpoint.methods],
        url: endpoint.path,
        bodyLimit: endpoint.bodyBytesMax ?? bodyBytesDefault,
        config: { hasOwnCredentials: true },
        // A link checker's HEAD must not use up a code that works once.
        exposeHeadRoute: false,
        async handler(request, reply) {
          const seen = { position: 0 };
          const answer = await endpoint.handle(endpointRequest(dependencies, request, seen));
          const { status, headers, body, sessionToken } = answer;
          if (sessionToken !== undefined) {
            cookies.set(reply, sessionToken);
            positions.tell(reply, { position: seen.position, wanted: null, sessionToken });
          }
          return reply.code(status).header("cache-control", "no-store").headers(headers).send(body);
        },
      });
  });
}

/** `seen` gets the position of the last call. */
function endpointRequest(
  { kernel, clock, publicUrl, cookies }: EndpointDependencies,
  request: FastifyRequest,
  seen: { position: number },
): EndpointRequest {
  const sent = new URL(request.url, "http://unused");
  const url = new URL(`${publicUrl()}${sent.pathname}${sent.search}`);
  const body = typeof request.body === "string" ? request.body : "";
  const header = (name: string) => [request.headers[name]].flat()[0] ?? null;
  const isForm = /^application\/x-www-form-urlencoded\b/i.test(header("content-type") ?? "");
  const origin = originOf(request);
  return {
    method: request.method,
    url,
    params: request.params as Record<string, string>,
    query: url.searchParams,
    form: new URLSearchParams(isForm ? body : ""),
    body,
    header,
    origin,
    async signedInPersonId() {
      const { token, fromCookie } = cookies.credentialsOf(request);
      const actor = await kernel.authenticate(fromCookie ? token : null).catch((error: unknown) => {
        if (error instanceof Refusal) return anonymous;
        throw error;
      });
      // Only a person's own session counts. An access token that was put in a cookie would bypass its restrictions here.
      return actor.kind === "person" && !actor.isProgram && actor.view === undefined ? actor.personId : null;
    },
    now: clock.now(),
    services: kernel.services,
    async call({ name }, input) {
      const asked = { operation: name, input: input as JsonValue, requestId: request.id, origin };
      const { output, position } = await kernel.callForEndpoint(asked);
      seen.position = position;
      return output as never;
    },
  };
}
