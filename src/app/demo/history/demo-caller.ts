/** Calls operations as the people of a demo school that exists already. */
import { Readable } from "node:stream";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import type { Kernel } from "#kernel/kernel.ts";

export interface DemoSession {
  readonly person: { readonly id: string };
  readonly token: string;
}

/** People are named by their email address. */
export class DemoCaller {
  readonly kernel: Kernel;
  readonly #password: string;
  readonly #sessions = new Map<string, DemoSession>();
  #requests = 0;

  constructor(kernel: Kernel, password: string) {
    this.kernel = kernel;
    this.#password = password;
  }

  async signIn(email: string): Promise<void> {
    this.#sessions.set(email, await this.call(null, "identity.signIn", { email, password: this.#password }));
  }

  /** Adds a student to the school, and signs them in. */
  async addStudent(
    admin: string,
    { name, email }: { readonly name: string; readonly email: string },
  ): Promise<void> {
    const { invitationLink } = await this.call<{ invitationLink: string }>(admin, "identity.addPerson", {
      name,
      email,
      roles: ["student"],
    });
    const input = { invitationToken: invitationLink, password: this.#password };
    this.#sessions.set(email, await this.call(null, "identity.acceptInvitation", input));
  }

  idOf(email: string): string {
    return this.#session(email).person.id;
  }

  async call<Output = unknown>(email: string | null, operation: string, input: JsonObject): Promise<Output> {
    const { output } = await this.kernel.call({
      operation,
      input,
      token: email === null ? null : this.#session(email).token,
      idempotencyKey: null,
      atLeast: null,
      requestId: `demo-history-${++this.#requests}`,
      origin: { door: "internal", address: null, agent: "demo school" },
    });
    return output as Output;
  }

  /** Returns the id of the upload. */
  async upload(email: string, fileName: string, text: string): Promise<string> {
    const bytes = Buffer.from(text);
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
