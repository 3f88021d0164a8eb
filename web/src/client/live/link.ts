/** The page's one live connection. It connects again after a break, and rests while the page is hidden. */
import { latestPosition, pathOf, problemOf, sessionHeaders } from "../client.ts";
import type { LiveMessage, LiveRequest } from "../contract.ts";
import { fetchFromNodes, leaveUnlessReady } from "../nodes.ts";
import { callPausesMs, spread } from "../patience.ts";
import { askIfSignedOut } from "../session.ts";
import { openEventStream, openSocket, type Send } from "./channel.ts";

const openMsMax = 5_000;
/** Nodes send a heartbeat every 10 seconds. A busy one can be late. */
const silenceMsMax = 16_000;
/** A connection that lasted this long was fine, so the pauses start from the beginning. */
const stableMs = 5_000;
const longPauseMs = 15_000;
const syncMsMax = 2_000;
/** If sockets fail this often while requests work, the network blocks them. */
const blockedMin = 2;
/**
 * Failed connections (about 3 seconds) before we ask people to sign in. Until then, they may be signing out, or a new session may
 * be on its way.
 */
const signedOutFailuresMin = 4;

export interface LinkOptions {
  readonly everything: () => LiveRequest;
  readonly onMessage: (message: LiveMessage) => void;
}

export class Link {
  readonly #options: LinkOptions;
  readonly #syncs = new Map<number, (isDone: boolean) => void>();
  #channel: { readonly send: Send; readonly closing: AbortController } | null = null;
  #openedAt: number | null = null;
  /** While connected, this timer detects a silent connection. Otherwise it starts the next attempt to connect. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  #failures = 0;
  #blocked = 0;
  #lastSync = 0;

  constructor(options: LinkOptions) {
    this.#options = options;
    document.addEventListener("visibilitychange", () => this.reconnect());
    addEventListener("online", () => this.reconnect());
    this.reconnect();
  }

  /** Without a connection, nothing is lost: the next one starts with everything. */
  send(request: LiveRequest): void {
    this.#channel?.send({ ...request, position: latestPosition() });
  }

  /** Resolves when the node has reported all changes up to now, or with false if it can't. */
  sync(): Promise<boolean> {
    if (this.#openedAt === null) return Promise.resolve(false);
    const sync = ++this.#lastSync;
    return new Promise((resolve) => {
      this.#syncs.set(sync, resolve);
      setTimeout(() => this.#settle(sync, false), syncMsMax);
      this.send({ sync });
    });
  }

  reconnect(): void {
    this.#close();
    if (document.hidden) return;
    const closing = new AbortController();
    const send = (this.#blocked < blockedMin ? openSocket : openEventStream)({
      everything: () => ({
        ...this.#options.everything(),
        position: latestPosition(),
        sync: this.#syncs.size > 0 ? this.#lastSync : undefined,
      }),
      onMessage: (message) => this.#heard(message),
      onClose: () => this.#lost(),
      signal: closing.signal,
    });
    this.#channel = { send, closing };
    this.#after(openMsMax, () => void this.#wentSilent());
  }

  #heard(message: LiveMessage): void {
    this.#openedAt ??= performance.now();
    this.#after(silenceMsMax, () => void this.#wentSilent());
    if (message.type === "end") this.#lost(message.retryAfterMs ?? 0);
    else if (message.type === "synced") this.#settle(message.sync, true);
    else this.#options.onMessage(message);
  }

  #lost(retryAfterMs = 0): void {
    if (this.#openedAt === null) void this.#findOutWhy();
    else {
      this.#blocked = 0;
      if (performance.now() - this.#openedAt > stableMs) this.#failures = 0;
    }
    this.#close();
    this.#after(retryAfterMs + spread(callPausesMs[this.#failures++] ?? longPauseMs), () => this.reconnect());
  }

  /** A frozen node doesn't refuse anything, so a normal request would wait for it too long. */
  async #wentSilent(): Promise<void> {
    this.#lost();
    if (await leaveUnlessReady()) this.reconnect();
  }

  /** Browsers don't say why a socket didn't open. A request does, and it also finds another node. */
  async #findOutWhy(): Promise<void> {
    const response = await fetchFromNodes(pathOf("identity.whoAmI"), { headers: sessionHeaders }).catch(
      () => null,
    );
    this.#blocked = response?.ok ? this.#blocked + 1 : 0;
    const problem = response && (await problemOf(response));
    // If the next attempt has begun, people may have signed in since.
    if (this.#failures >= signedOutFailuresMin && this.#channel === null) askIfSignedOut(problem);
  }

  #close(): void {
    clearTimeout(this.#timer);
    this.#channel?.closing.abort();
    this.#channel = null;
    this.#openedAt = null;
    this.#settle(this.#lastSync, false);
  }

  #settle(upTo: number, isDone: boolean): void {
    for (const [sync, resolve] of this.#syncs) {
      if (sync > upTo) return;
      this.#syncs.delete(sync);
      resolve(isDone);
    }
  }

  #after(ms: number, action: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(action, ms);
  }
}
