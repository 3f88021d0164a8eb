/**
 * The state that the simulated group replicates: keys with texts, and the idempotency record of each client's last command. If a
 * command is sent again, it gets its first answer.
 */
import { present } from "#base/assert.ts";
import type { Configuration } from "#raft/configuration.ts";
import type { SnapshotId } from "#raft/message.ts";
import { type RegisterInput, type RegisterOutput, registerModel } from "../register-model.ts";

/** Something that a client wants done once, however often it asks. */
export interface Command {
  readonly client: string;
  readonly sequence: number;
  readonly input: RegisterInput;
}

interface IdempotencyRecord {
  readonly sequence: number;
  readonly output: RegisterOutput;
}

/** A complete state, as in a checkpoint or a snapshot. */
export interface Image {
  readonly id: SnapshotId;
  readonly values: ReadonlyMap<string, string>;
  readonly records: ReadonlyMap<string, IdempotencyRecord>;
}

/** Entries refer to commands by number, because simulated bytes need not be real. */
export class CommandBook {
  readonly #commands: Command[] = [];

  write(command: Command, bytes: number): Uint8Array {
    const payload = new Uint8Array(4 + bytes);
    new DataView(payload.buffer).setUint32(0, this.#commands.length);
    this.#commands.push(command);
    return payload;
  }

  read(payload: Uint8Array): Command {
    const place = new DataView(payload.buffer, payload.byteOffset).getUint32(0);
    return present(this.#commands[place], "a command that was written");
  }
}

export class Machine {
  readonly #values: Map<string, string>;
  readonly #records: Map<string, IdempotencyRecord>;
  /** Forgets its idempotency records. A planted fault. */
  dropsIdempotencyRecords = false;

  constructor(image: Image) {
    this.#values = new Map(image.values);
    this.#records = new Map(image.records);
  }

  get(key: string): string | null {
    return this.#values.get(key) ?? null;
  }

  /** The command's result, now or from the first time. Null if the client has moved on without an answer. */
  apply({ client, sequence, input }: Command): RegisterOutput | null {
    const record = this.#records.get(client);
    if (record !== undefined && sequence <= record.sequence && !this.dropsIdempotencyRecords) {
      return record.sequence === sequence ? record.output : null;
    }
    const output = outputOf(input, this.get(input.key));
    const next = present(registerModel.step(this.get(input.key), input, output), "what it gives fits");
    if (next.state !== null) this.#values.set(input.key, next.state);
    this.#records.set(client, { sequence, output });
    return output;
  }

  /** Runs it again, whatever the idempotency records say. For a planted fault. */
  applyAgain({ input }: Command): void {
    const output = outputOf(input, this.get(input.key));
    const next = registerModel.step(this.get(input.key), input, output);
    if (next?.state != null) this.#values.set(input.key, next.state);
  }

  /** What the command would return now. For a planted fault. */
  preview({ input }: Command): RegisterOutput {
    return outputOf(input, this.get(input.key));
  }

  image(index: number, term: number, placed: { index: number; configuration: Configuration }): Image {
    return {
      id: {
        index,
        term,
        configuration: { index: placed.index, members: placed.configuration.members },
      },
      values: new Map(this.#values),
      records: new Map(this.#records),
    };
  }

  /** Equal for equal states. */
  get digest(): string {
    const records = [...this.#records].map(([client, { sequence }]) => [client, sequence]);
    return JSON.stringify([[...this.#values].sort(), records.sort()]);
  }
}

function outputOf(input: RegisterInput, state: string | null): RegisterOutput {
  switch (input.kind) {
    case "read":
      return { kind: "value", value: state };
    case "compare-and-set":
      return { kind: "swapped", swapped: state === input.expected };
    default:
      return { kind: "done" };
  }
}
