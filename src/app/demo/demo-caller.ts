/** Calls operations as the people of a demo school. */
import { randomUUID } from "node:crypto";
import { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { peopleByEmails, personHasPassword } from "#slices/identity/api.ts";

interface DemoSession {
  readonly person: { readonly id: string };
  readonly token: string;
}

interface NewPerson {
  readonly name: string;
  readonly email: string;
  /** Default: a student. */
  readonly roles?: readonly string[];
}

/** A busy node asks its callers to try again. */
const attemptsMax = 30;
const retryMs = 1_000;

/** People are named by their email address. Once `signal` is aborted, every call throws. */
export class DemoCaller {
  readonly kernel: Kernel;
  readonly password: string;
  readonly signal: AbortSignal | undefined;
  readonly #sessions = new Map<string, DemoSession>();
  #requests = 0;

  constructor(kernel: Kernel, password: string, signal?: AbortSignal) {
    this.kernel = kernel;
    this.password = password;
    this.signal = signal;
  }

  /** Does nothing if they are signed in already. */
  async signIn(email: string): Promise<void> {
    if (this.#sessions.has(email)) return;
    this.#sessions.set(email, await this.call(null, "identity.signIn", { email, password: this.password }));
  }

  /** Adds a person to the school and signs them in. Skips the steps that an interrupted start has done. */
  async addPerson(admin: string, { name, email, roles = ["student"] }: NewPerson): Promise<void> {
    const { value: known } = await this.kernel.store.read(async (database) => {
      const personId = (await peopleByEmails(database, [email])).get(email)?.id;
      if (personId === undefined) return null;
      return { personId, hasPassword: await personHasPassword(database, personId) };
    });
    if (known?.hasPassword) return this.signIn(email);
    const { invitationLink }: { invitationLink: string } =
      known === null
        ? await this.call(admin, "identity.addPerson", { name, email, roles: [...roles] })
        : await this.call(admin, "identity.reissueInvitation", { personId: known.personId });
    const input = { invitationToken: invitationLink, password: this.password };
    this.#sessions.set(email, await this.call(null, "identity.acceptInvitation", input));
  }

  idOf(email: string): string {
    return this.#session(email).person.id;
  }

  /** Calls an operation as the person with this email address, or signed out if `email` is null. */
  async call<Output = unknown>(email: string | null, operation: string, input: JsonObject): Promise<Output> {
    const request = {
      operation,
      input,
      token: email === null ? null : this.#session(email).token,
      idempotencyKey: randomUUID(),
      atLeast: null,
      requestId: `demo-${++this.#requests}`,
      origin: { transport: "internal", address: null, agent: "demo school" },
    } as const;
    for (let attempt = 1; ; attempt++) {
      this.signal?.throwIfAborted();
      try {
        return (await this.kernel.call(request)).output as Output;
      } catch (error) {
        if (!(error instanceof Unavailable) || attempt === attemptsMax) throw error;
        await sleep(retryMs, undefined, { signal: this.signal });
      }
    }
  }

  /** Returns the id of the upload. */
  async upload(email: string, fileName: string, content: string | Buffer): Promise<string> {
    const bytes = Buffer.from(content);
    const { blobs } = this.kernel.services;
    const owner = `person:${this.idOf(email)}`;
    const { id } = await blobs.beginUpload({ owner, fileName, bytesExpected: bytes.length });
    await blobs.appendToUpload(id, 0, Readable.from([bytes]));
    return id;
  }

  #session(email: string): DemoSession {
    return present(this.#sessions.get(email), `${email} has signed in`);
  }
}
