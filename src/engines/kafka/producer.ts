/** Writes messages to one Kafka topic. The client is loaded with the first message. */
import { readFile } from "node:fs/promises";
import type { KafkaAddress } from "./address.ts";

export interface KafkaMessage {
  /** Messages with the same key stay in order. */
  readonly key: string;
  readonly value: string;
  readonly headers: Readonly<Record<string, string>>;
}

export interface KafkaProducer {
  /** The brokers and the topic, without credentials. */
  readonly address: string;
  /** Resolves once all in-sync replicas have the messages. If it throws, some of them may have arrived. */
  send(messages: readonly KafkaMessage[]): Promise<void>;
  close(): Promise<void>;
}

const timeoutMs = 5_000;

export function createKafkaProducer(address: KafkaAddress): KafkaProducer {
  const { brokers, topic } = address;
  let client: Awaited<ReturnType<typeof connect>> | null = null;

  async function close(): Promise<void> {
    const open = client;
    client = null;
    await open?.close(true);
  }

  return {
    address: `${brokers.join(",")}/${topic}`,
    async send(messages) {
      try {
        client ??= await connect(address);
        await client.send({ messages: messages.map((message) => ({ ...message, topic })) });
      } catch (error) {
        // The next attempt starts over, with the brokers' current addresses and renewed certificates.
        await close();
        throw new Error(rootCause(error), { cause: error });
      }
    },
    close,
  };
}

async function connect({ brokers, tls, sasl }: KafkaAddress) {
  const { Producer, compatibilityPartitioner, stringSerializers } = await import("@platformatic/kafka");
  const pems = await Promise.all(
    Object.entries(tls ?? {}).map(async ([name, path]) => [name, await readFile(path)] as const),
  );
  return new Producer({
    clientId: "lyceum",
    bootstrapBrokers: [...brokers],
    serializers: stringSerializers,
    // The partitions that Java clients choose, so that other topics can be joined by person.
    partitioner: compatibilityPartitioner,
    idempotent: true,
    acks: -1,
    autocreateTopics: true,
    // The caller tries again for as long as it takes.
    retries: 2,
    retryDelay: 500,
    timeout: timeoutMs,
    connectTimeout: timeoutMs,
    requestTimeout: timeoutMs,
    ...(tls !== null && { tls: Object.fromEntries(pems) }),
    ...(sasl !== null && { sasl }),
  });
}

/** The client wraps what went wrong in one error per layer and attempt. */
function rootCause(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const inner = error instanceof AggregateError ? error.errors.at(-1) : error.cause;
  return inner === undefined ? error.message : rootCause(inner);
}
