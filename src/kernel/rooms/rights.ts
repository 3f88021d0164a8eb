/** Asks a room's policy about a person, and again whenever their session or their rights change. */

import { isDeepStrictEqual } from "node:util";
import type { Clock } from "#base/clock.ts";
import type { Dependency } from "#engines/store/change-history.ts";
import type { Store } from "#engines/store/port.ts";
import type { Authenticator, SessionClaims } from "../access/authenticator.ts";
import { isMuted } from "../access/posting.ts";
import { privateTablesOf } from "../access/private-tables.ts";
import type { RestoredCopy } from "../access/restored-copy.ts";
import { decideOperation, isLocked, privateDataLocked } from "../access/view.ts";
import { type Actor, changedBy } from "../declare/actor.ts";
import { Refusal } from "../declare/errors.ts";
import { refusalOfDecision } from "../declare/policy.ts";
import type { Member, Room } from "../declare/room.ts";
import type { Slice } from "../declare/slice.ts";
import { Check, Checks } from "../live/checks.ts";
import { recheckMsMax } from "../live/subscriptions.ts";
import { Tracer } from "../reads/dependency-tracer.ts";

/** For one person in all rooms together, in one process. */
export const personConnectionsMax = 50;

export interface RightsDependencies {
  readonly store: Store;
  readonly clock: Clock;
  readonly slices: readonly Slice[];
  readonly authenticator: Authenticator;
  readonly restoredCopy: RestoredCopy;
  /** The person behind a session, as a `callerKey`. */
  callerOf(claims: SessionClaims): Promise<string>;
}

/** Hears what happens to a person's rights after they were admitted. */
export interface RightsListener {
  /** They have lost access. */
  failed(error: unknown): void;
  /** The policy still allows them, but with another profile. */
  changed(member: Member): void;
}

interface Request {
  readonly room: Room;
  readonly id: string;
  /** Null for the guests of the room. The policy is then asked about Lyceum itself. */
  readonly session: string | null;
  readonly listener: RightsListener;
}

class RightsCheck extends Check {
  readonly owner: string;
  readonly read: Check["read"];
  failed: Check["failed"] = () => {};

  constructor(owner: string, read: Check["read"]) {
    super();
    this.owner = owner;
    this.read = read;
  }
}

export class Rights {
  readonly #dependencies: RightsDependencies;
  readonly #checks: Checks;
  readonly #tracer = new Tracer();
  /** By room. Thousands of guests share one check. */
  readonly #guests = new Map<
    string,
    { listeners: Set<RightsListener>; watch: ReturnType<Rights["watch"]> }
  >();
  #unsubscribe: (() => void) | null = null;

  constructor(dependencies: RightsDependencies) {
    this.#dependencies = dependencies;
    this.#checks = new Checks(dependencies.clock);
  }

  /** Returns the member, or throws the policy's refusal. Call `release` when they have left. */
  async watch(request: Request): Promise<{ readonly member: Member; readonly release: () => void }> {
    const { store, clock, authenticator, callerOf } = this.#dependencies;
    const claims = request.session === null ? null : await authenticator.verify(request.session, clock.now());
    const owner = claims === null ? request.id : await callerOf(claims);
    const expiresAt = claims?.expiresAt ?? Infinity;
    if (this.#checks.countOf(owner) >= personConnectionsMax)
      throw new Refusal("rate_limited", "You have too many rooms open. Close some tabs.", {
        retryAfterMs: 5_000,
      });
    this.#unsubscribe ??= store.onChange((changes) => this.#checks.changed(changes));
    const first = Promise.withResolvers<Member>();
    const { listener } = request;
    let last: Member | null = null;
    const check: RightsCheck = new RightsCheck(owner, async (found) => {
      const member = await this.#decide(request, found);
      if (last === null) first.resolve(member);
      else if (!isDeepStrictEqual(member, last)) listener.changed(member);
      last = member;
      check.failed = (error) => listener.failed(error);
      this.#checks.touchAfter(check, Math.max(0, Math.min(recheckMsMax, expiresAt - clock.now())));
    });
    const release = () => this.#checks.end(check);
    check.failed = (error) => {
      release();
      first.reject(error);
    };
    this.#checks.start(check);
    void this.#checks.catchUp(check);
    return { member: await first.promise, release };
  }

  /** Like `watch`, so that guests leave a course that is archived or in the trash. Returns `release`. */
  async watchGuest(room: Room, id: string, listener: RightsListener): Promise<() => void> {
    const key = `${room.name}/${id}`;
    const known = this.#guests.get(key);
    const listeners = (known?.listeners ?? new Set<RightsListener>()).add(listener);
    const failed = (error: unknown) => {
      for (const each of listeners) each.failed(error);
    };
    const watch = known?.watch ?? this.watch({ room, id, session: null, listener: { failed, changed() {} } });
    this.#guests.set(key, { listeners, watch });
    const leave = () => listeners.delete(listener) && listeners.size === 0 && this.#guests.delete(key);
    try {
      const { release } = await watch;
      return () => {
        if (leave()) release();
      };
    } catch (error) {
      leave();
      throw error;
    }
  }

  async close(): Promise<void> {
    this.#unsubscribe?.();
    await this.#checks.idle();
  }

  async #decide(request: Request, found: Dependency[]): Promise<Member> {
    try {
      return await this.#decideOnce(request, found, false);
    } catch (error) {
      // The session or the room may just have been created on another node.
      if (!(error instanceof Refusal) || this.#dependencies.store.cluster === null) throw error;
      return this.#decideOnce(request, found, true);
    }
  }

  async #decideOnce({ room, id, session }: Request, found: Dependency[], strong: boolean): Promise<Member> {
    const { store, clock, authenticator, restoredCopy, slices } = this.#dependencies;
    const now = clock.now();
    const claims = session === null ? null : await authenticator.verify(session, now);
    const slice = slices.find(({ rooms }) => rooms?.includes(room));
    const traced: Dependency[] = [];
    const { value } = await store.read(
      (snapshot) =>
        this.#tracer.trace(snapshot, traced, async (database) => {
          const actor: Actor =
            claims === null
              ? { kind: "system", name: "guests" }
              : await authenticator.actorOf(database, claims, now);
          restoredCopy.demandOpen({ whileClosed: null }, actor);
          // Being in a room changes things, so views and read-only tokens are refused as for a command.
          const { name, policy } = room;
          const command = {
            name,
            policy,
            kind: "command",
            writes: true,
            underView: null,
            forAssistants: false,
          } as const;
          const question = { actor, input: { id }, database, now, slices };
          const decision = await decideOperation(command, question);
          if (!decision.allowed) throw refusalOfDecision(decision);
          if (decision.closed !== null) throw decision.closed;
          const lock = isLocked(actor) && ({ isLocked: true } as const);
          if (lock && room.whileLocked === undefined && slice && privateTablesOf(slice).length > 0)
            throw refusalOfDecision(privateDataLocked);
          const mute = (await isMuted(question, decision)) && ({ isMuted: true } as const);
          const { found: profile, isClosedBook } = decision;
          return {
            id: changedBy(actor),
            profile: profile ?? {},
            ...mute,
            ...lock,
            ...(isClosedBook && { isClosedBook }),
          };
        }),
      { strong },
    );
    // The room changes its own rows all the time. Following those would repeat this for everyone after each commit.
    const ownTables = slice?.tables ?? {};
    found.push(...traced.filter(({ table }) => !Object.hasOwn(ownTables, table)));
    return value;
  }
}
