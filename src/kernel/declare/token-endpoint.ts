/** The token endpoint of OAuth 2.0 (RFC 6749 §3.2), for every slice that issues tokens. */
import { type Endpoint, type EndpointReply, type EndpointRequest, jsonReply } from "./endpoint.ts";
import { Refusal } from "./errors.ts";

/** RFC 6749 §5.1, without `token_type`, which is always Bearer. */
export interface IssuedToken {
  readonly access_token: string;
  /** Seconds. */
  readonly expires_in: number;
  readonly refresh_token?: string;
  readonly scope?: string;
}

/** The error codes of RFC 6749 §5.2. `invalid_target` is from RFC 8707. */
const oauthErrors = [
  "invalid_request",
  "invalid_client",
  "invalid_grant",
  "unauthorized_client",
  "unsupported_grant_type",
  "invalid_scope",
  "invalid_target",
] as const;
type OauthError = (typeof oauthErrors)[number];

/** A refusal that the token endpoint sends with this code. Operations declare it as `unauthenticated`. */
export function oauthRefusal(code: OauthError, message: string): Refusal {
  return new Refusal(code, message, { kind: "unauthenticated" });
}

/** An endpoint that issues tokens for these grants, by their `grant_type`. */
export function tokenEndpoint(
  path: string,
  grants: Readonly<Record<string, (request: EndpointRequest) => Promise<IssuedToken>>>,
): Endpoint {
  const byType = new Map(Object.entries(grants));
  return {
    path,
    methods: ["POST"],
    async handle(request) {
      const names = [...request.form.keys()];
      if (new Set(names).size < names.length) return failed("invalid_request", "Send each parameter once.");
      const type = request.form.get("grant_type");
      if (type === null) return failed("invalid_request", "Send a form with a grant_type.");
      const grant = byType.get(type);
      if (grant === undefined)
        return failed("unsupported_grant_type", `Use ${[...byType.keys()].join(" or ")}.`);
      try {
        return jsonReply({ token_type: "Bearer", ...(await grant(request)) });
      } catch (error) {
        if (!(error instanceof Refusal) || error.kind === "rate_limited") throw error;
        return failed(oauthErrors.find((code) => code === error.code) ?? "invalid_request", error.message);
      }
    },
  };
}

function failed(error: OauthError, description: string): EndpointReply {
  const body = { error, error_description: description };
  return error === "invalid_client"
    ? jsonReply(body, { status: 401, headers: { "www-authenticate": 'Basic realm="lyceum"' } })
    : jsonReply(body, { status: 400 });
}
