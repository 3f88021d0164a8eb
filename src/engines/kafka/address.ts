/** The one setting for Kafka: `kafkas://user:password@broker1:9093,broker2:9093/topic?mechanism=scram-sha-512`. */

const mechanisms = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const;
const pemFiles = ["ca", "cert", "key"] as const;

export interface KafkaAddress {
  /** `host:port`. */
  readonly brokers: readonly string[];
  readonly topic: string;
  /** The paths of PEM files, or null without TLS. */
  readonly tls: Partial<Record<(typeof pemFiles)[number], string>> | null;
  readonly sasl: {
    readonly mechanism: (typeof mechanisms)[number];
    readonly username: string;
    readonly password: string;
  } | null;
}

/** `URL` can't read a list of hosts. */
const shape =
  /^kafka(?<secure>s?):\/\/(?:(?<user>[^:@/]+):(?<password>[^@/]+)@)?(?<hosts>[^@/?]+)(?:\/(?<topic>[\w.-]{0,249}))?(?:\?(?<query>.*))?$/;
const brokerShape = /^(\[[0-9a-fA-F:.]+\]|[\w.-]+)(:\d{1,5})?$/;

/** Null if the text is invalid, or has an option that would be ignored. */
export function parseKafkaUrl(text: string): KafkaAddress | null {
  const { secure, user, password = "", hosts, topic, query = "" } = shape.exec(text)?.groups ?? {};
  const brokers = hosts?.split(",") ?? [];
  if (brokers.length === 0 || !brokers.every((broker) => brokerShape.test(broker))) return null;
  const { mechanism: named, ...files } = Object.fromEntries(new URLSearchParams(query));
  const mechanism = mechanisms.find((each) => each === (named ?? "plain").toUpperCase());
  if (mechanism === undefined || (named !== undefined && user === undefined)) return null;
  if (Object.keys(files).some((name) => !secure || !pemFiles.some((each) => each === name))) return null;
  try {
    return {
      brokers: brokers.map((broker) => (/:\d+$/.test(broker) ? broker : `${broker}:9092`)),
      topic: topic || "lyceum.events",
      tls: secure ? files : null,
      sasl:
        user === undefined
          ? null
          : { mechanism, username: decodeURIComponent(user), password: decodeURIComponent(password) },
    };
  } catch {
    // A percent sign that isn't part of an escape.
    return null;
  }
}
