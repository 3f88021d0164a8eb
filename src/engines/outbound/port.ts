/**
 * The one way to call an address that a user, an admin or another server has named: webhooks, LTI, identity providers,
 * push services. It guards against server-side request forgery (OWASP's SSRF Prevention Cheat Sheet).
 */

export interface OutboundLimits {
  /** For the whole exchange, with redirects and the body. Default: 10 seconds. */
  readonly timeoutMs?: number;
  /** The size of the response's body. Default: 1 MiB. */
  readonly bytesMax?: number;
}

export interface Outbound {
  /**
   * Like `fetch`, so that libraries can use it. The body has been read when it resolves. Only GET follows redirects, at
   * most 3, and without its credentials if the origin changes. Throws `OutboundFailure`, or the reason of `signal`.
   */
  request(url: string | URL | Request, init?: RequestInit & OutboundLimits): Promise<Response>;
  /**
   * The IP address to connect to for `host`, for protocols other than HTTP. Connect to this very address, because the
   * name may resolve differently next time. Throws `OutboundFailure`.
   */
  resolve(host: string): Promise<{ readonly address: string; readonly isListed: boolean }>;
  /** Throws the `OutboundFailure` that `request` would throw before it connects. For checking a form. */
  check(url: string): Promise<void>;
}

export type OutboundFailureKind =
  | "invalid_url"
  | "private_address"
  | "not_encrypted"
  | "unreachable"
  | "timeout"
  | "too_large"
  | "too_many_redirects";

/** The message is a sentence for admins. It never has more of the address than its host. */
export class OutboundFailure extends Error {
  override readonly name = "OutboundFailure";
  readonly kind: OutboundFailureKind;

  constructor(kind: OutboundFailureKind, message: string, options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}
