/**
 * Signed-in users in one process. Each keeps a page open and acts at random times, whether or not the server has
 * answered the others, so a slow server doesn't slow the load down.
 */
import { Agent } from "node:http";
import { Agent as TlsAgent } from "node:https";
import { batchesOf } from "#base/batches.ts";
import { batchPath } from "#shared/batched-reads.ts";
import { type ActionName, actions, type Progress, randomAction, takesQuiz, type User } from "./actions.ts";
import { inTurn } from "./lists.ts";
import { Tab } from "./tab.ts";

/** What has happened since the last call of `take`. */
export interface Tally {
  /** The time of each request that was answered, in milliseconds. */
  readonly durations: { readonly action: ActionName; readonly ms: number }[];
  /** The action of each request that got a 503. */
  readonly refused: ActionName[];
  /** Why actions ended without success. */
  readonly failures: string[];
  finished: number;
}

interface Member extends User {
  readonly progress: Progress;
  readonly tab: Tab;
  readonly takesQuiz: boolean;
  /** What they are doing, or did last. */
  action: ActionName;
  isBusy: boolean;
}

const meanPauseMs = 60_000;
const tickMs = 5;
const usersAtOnce = 16;
const agentCount = 64;
/** Rate limits and the number of ports both apply to one address. */
export const loopbackAddresses = Array.from({ length: 64 }, (_, at) => `127.0.1.${at + 1}`);

const emptyTally = (): Tally => ({ durations: [], refused: [], failures: [], finished: 0 });

/** Returns a function that gives the user at a place their connections. Users share them, as they do behind a load balancer. */
export function connectionsFrom(addresses: readonly string[]) {
  const agents: Agent[] = [];
  return (url: string, place: number) => {
    const localAddress = addresses[(place % agentCount) % addresses.length];
    const Kind = url.startsWith("https:") ? TlsAgent : Agent;
    const agent = agents[place % agentCount] ?? new Kind({ keepAlive: true, maxSockets: 32, localAddress });
    agents[place % agentCount] = agent;
    return { agent, localAddress };
  };
}

export class Users {
  readonly #connectionFor: ReturnType<typeof connectionsFrom>;
  readonly #members: Member[] = [];
  #hasBatches: boolean | undefined;
  #tally = emptyTally();
  #timer: NodeJS.Timeout | undefined;

  /** `addresses` are this machine's, and users take turns with them. Without any, the system chooses one. */
  constructor(addresses: readonly string[] = loopbackAddresses) {
    this.#connectionFor = connectionsFrom(addresses);
  }

  /** Adds users who have no page open yet. */
  async add(url: string, users: readonly User[]): Promise<void> {
    this.#hasBatches ??= (await fetch(url + batchPath)).status !== 404;
    for (const user of users) {
      const place = this.#members.length;
      const tab = new Tab({
        url,
        hasBatches: this.#hasBatches,
        token: user.token,
        ...this.#connectionFor(url, place),
        onAnswer: (ms) => this.#tally.durations.push({ action: member.action, ms }),
        onRefusal: () => this.#tally.refused.push(member.action),
        onError: (error) => this.#failed(member, error),
      });
      const progress = { attemptId: null, questions: [], answers: 0 };
      const member: Member = {
        ...user,
        tab,
        progress,
        takesQuiz: takesQuiz(place),
        action: "home",
        isBusy: false,
      };
      this.#members.push(member);
    }
  }

  /** Adds users a few at a time, and resolves when each has done something and so has a page open. */
  async arrive(url: string, users: readonly User[]): Promise<void> {
    for (const some of batchesOf(users, usersAtOnce)) {
      await this.add(url, some);
      await Promise.all(this.#members.slice(-some.length).map((member) => this.#act(member)));
    }
  }

  /** Lets everyone go except the first `count`. */
  async keep(count: number): Promise<void> {
    for (const member of this.#members.splice(count)) member.tab.close();
  }

  /** Starts the random actions, or stops them. */
  async setActive(isActive: boolean): Promise<void> {
    clearInterval(this.#timer);
    if (!isActive) return;
    let checkedAt = performance.now();
    // Arrivals of a Poisson process. They are counted in actions, not in time, because the number of users changes.
    let due = 0;
    this.#timer = setInterval(() => {
      const now = performance.now();
      due += ((now - checkedAt) * this.#members.length) / meanPauseMs;
      checkedAt = now;
      while (due > 0) {
        due += Math.log(1 - Math.random());
        const member = this.#members[Math.floor(Math.random() * this.#members.length)];
        if (member?.isBusy === false) void this.#act(member);
      }
    }, tickMs);
  }

  /** Has everyone do this action once, a few at a time. */
  async doOnce(action: ActionName, atOnce = 4): Promise<void> {
    await inTurn(this.#members, (member) => this.#act(member, action), atOnce);
  }

  async take(): Promise<Tally> {
    const tally = this.#tally;
    this.#tally = emptyTally();
    return tally;
  }

  async #act(
    member: Member,
    action: ActionName = member.takesQuiz ? "answer" : randomAction(),
  ): Promise<void> {
    member.isBusy = true;
    member.action = action;
    try {
      await actions[action].run(member.tab, member.course, member.progress);
      this.#tally.finished++;
    } catch (error) {
      this.#failed(member, error);
    } finally {
      member.isBusy = false;
    }
  }

  #failed({ action }: Member, error: unknown): void {
    this.#tally.failures.push(`${action}: ${error instanceof Error ? error.message : error}`);
  }
}
