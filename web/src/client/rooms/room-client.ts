/** The connection to a room. It imports no code, so that small pages can use it. See `docs/reference/live.md`. */

import type { RoomMessage, RoomName, RoomRequest, Rooms } from "../contract.ts";
import { language } from "../language.ts";

/** Why a message or the connection was refused. */
export interface RoomRefusal {
  readonly code: string;
  readonly message: string;
}

/** What a page shows. `view` and `me` are null until the first update, and stay while the client reconnects. */
export interface RoomState<Name extends RoomName> {
  readonly status: "connecting" | "connected" | "reconnecting" | "ended";
  readonly id: string | null;
  readonly memberId: string | null;
  readonly view: Rooms[Name]["view"] | null;
  readonly me: Rooms[Name]["me"] | null;
  /** Why it has ended, or why the client has to wait. */
  readonly refusal: RoomRefusal | null;
}

export type RoomAddress = { readonly id: string } | { readonly code: string };

export interface RoomListeners<Name extends RoomName> {
  onChange(state: RoomState<Name>): void;
  /** Each event once, in order. */
  onEvent?(event: Rooms[Name]["event"]): void;
  /** Some events were missed. Read the history again. */
  onGap?(): void;
}

export interface RoomClient<Name extends RoomName> {
  /** Resolves with null once the room has accepted the message, or with the refusal. It's sent again after a reconnect. */
  send<Type extends keyof Rooms[Name]["messages"] & string>(
    type: Type,
    data: Rooms[Name]["messages"][Type],
  ): Promise<RoomRefusal | null>;
  /** The server's time in milliseconds UTC, whatever this device's clock says. */
  now(): number;
  close(): void;
}

export const connecting = {
  status: "connecting",
  id: null,
  memberId: null,
  view: null,
  me: null,
  refusal: null,
} as const;

/** The node sends a heartbeat every 20 seconds. */
const silenceMsMax = 25_000;
/** How long an answer can take before we doubt the connection, and then how long a ping can take. */
const answerMsMax = 2_500;
const connectMsMax = 10_000;
const retryMsMax = 5_000;
/** The room remembers saved messages for longer than this, so sending one again never doubles it. */
const resendMsMax = 5 * 60_000;

/** What a guest needs to come back after a refresh, or in another tab. Only the last room of each kind is kept. */
function guestStorage(room: string, address: RoomAddress) {
  const key = `lyceum-guest:${room}`;
  const prefix = `${"code" in address ? address.code : address.id} `;
  const attempt = <Result>(work: () => Result) => {
    try {
      return work();
    } catch {
      // Some browsers block storage. Then only a refresh loses the place.
      return null;
    }
  };
  return {
    get() {
      const stored = attempt(() => localStorage.getItem(key));
      return stored?.startsWith(prefix) ? stored.slice(prefix.length) : null;
    },
    set: (token: string) => attempt(() => localStorage.setItem(key, prefix + token)),
    remove: () => attempt(() => localStorage.removeItem(key)),
  };
}

/** Call it before a guest signs in. Otherwise they come back as the same guest. */
export function forgetGuest(room: RoomName, address: RoomAddress): void {
  guestStorage(room, address).remove();
}

/** Connects, and keeps reconnecting until the room ends the connection for good or `close` is called. */
export function connectToRoom<Name extends RoomName>(
  room: Name,
  address: RoomAddress,
  listeners: RoomListeners<Name>,
): RoomClient<Name> {
  type Message = RoomMessage<Rooms[Name]["view"], Rooms[Name]["me"], Rooms[Name]["event"]>;
  const storage = guestStorage(room, address);
  const pending = new Map<
    string,
    { request: RoomRequest; at: number; done(refusal: RoomRefusal | null): void }
  >();
  const idPrefix = crypto.getRandomValues(new BigUint64Array(1))[0]?.toString(36);
  let state: RoomState<Name> = connecting;
  let token = storage.get();
  let origins = [location.origin];
  let socket: WebSocket | null = null;
  let after: string | null = null;
  let clockOffset = Date.now() - performance.now();
  let isClockKnown = false;
  let sent = 0;
  let failures = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function change(next: Partial<RoomState<Name>>): void {
    state = { ...state, ...next };
    listeners.onChange(state);
  }

  function wait(ms: number, action: () => void): void {
    clearTimeout(timer);
    timer = setTimeout(action, ms);
  }

  function write(request: RoomRequest): void {
    if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(request));
  }

  function connect(): void {
    const opened = new WebSocket(
      `${origins[0]?.replace(/^http/, "ws")}/api/v1/rooms${language === "en" ? "" : `?language=${language}`}`,
    );
    socket = opened;
    isClockKnown = false;
    opened.onopen = () => {
      const place = state.id === null ? address : { id: state.id };
      write({
        type: "hello",
        room,
        ...place,
        ...(token === null ? {} : { token }),
        ...(after === null ? {} : { after }),
      });
    };
    opened.onmessage = ({ data }) => receive(JSON.parse(data) as Message);
    opened.onclose = () => retry(0);
    wait(connectMsMax, () => retry(0));
  }

  function disconnect(): void {
    clearTimeout(timer);
    if (socket === null) return;
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
    socket = null;
  }

  /** Tries the next node. The random part keeps a whole hall from coming back in the same instant. */
  function retry(afterMs: number, refusal: RoomRefusal | null = null): void {
    disconnect();
    origins = [...origins.slice(1), ...origins.slice(0, 1)];
    wait(afterMs + Math.random() * Math.min(retryMsMax, 250 * 2 ** failures++), connect);
    change({ status: state.view === null ? "connecting" : "reconnecting", refusal });
  }

  /** A connection can be dead without knowing it, above all on a phone that has slept. */
  function probe(): void {
    if (state.status !== "connected") return;
    write({ type: "ping" });
    wait(answerMsMax, () => retry(0));
  }

  function settle(id: string, refusal: RoomRefusal | null): void {
    pending.get(id)?.done(refusal);
    pending.delete(id);
  }

  function receive(message: Message): void {
    if (message.type === "end") ended(message);
    else if (message.type === "welcome") welcomed(message);
    else {
      // The message that took the least time tells us most about the server's clock.
      const offset = message.now - performance.now();
      clockOffset = isClockKnown ? Math.max(clockOffset, offset) : offset;
      isClockKnown = true;
      if (message.type === "update") updated(message);
      if (state.status === "connected") wait(pending.size > 0 ? answerMsMax : silenceMsMax, probe);
    }
  }

  function updated(message: Extract<Message, { type: "update" }>): void {
    after = message.seq;
    failures = 0;
    const { view = state.view, me = state.me } = message;
    change({ status: "connected", refusal: null, view, me });
    if (message.gap) listeners.onGap?.();
    for (const event of message.events ?? []) listeners.onEvent?.(event);
    for (const { id, code, message: text = "" } of message.acks ?? [])
      settle(id, code === undefined ? null : { code, message: text });
  }

  function welcomed({ id, memberId, nodes, token: given }: Extract<Message, { type: "welcome" }>): void {
    token = given;
    if (token !== null) storage.set(token);
    origins = [...new Set([...origins, ...nodes])];
    state = { ...state, id, memberId };
    for (const [messageId, { request, at }] of pending) {
      if (Date.now() - at < resendMsMax) write(request);
      else settle(messageId, { code: "expired", message: "You were offline for too long. Try again." });
    }
    wait(connectMsMax, () => retry(0));
  }

  function ended({ code, message, retryAfterMs }: Extract<Message, { type: "end" }>): void {
    if (retryAfterMs === null) stop({ code, message });
    else retry(retryAfterMs, { code, message });
    listeners.onChange(state);
  }

  function stop(refusal: RoomRefusal): void {
    disconnect();
    state = { ...state, status: "ended", refusal };
    document.removeEventListener("visibilitychange", woken);
    removeEventListener("online", woken);
    for (const id of pending.keys()) settle(id, refusal);
  }

  /** `performance.now()` stands still while some devices sleep. */
  function woken(): void {
    if (document.hidden) return;
    isClockKnown = false;
    if (socket === null) connect();
    else probe();
  }

  document.addEventListener("visibilitychange", woken);
  addEventListener("online", woken);
  connect();

  return {
    send(name, data) {
      if (state.status === "ended") return Promise.resolve(state.refusal);
      return new Promise((done) => {
        const request = { type: "send", id: `${idPrefix}.${++sent}`, name, data } as const;
        pending.set(request.id, { request, at: Date.now(), done });
        write(request);
        if (state.status === "connected" && pending.size === 1) wait(answerMsMax, probe);
      });
    },
    now: () => performance.now() + clockOffset,
    close: () => stop({ code: "left", message: "You have left." }),
  };
}
