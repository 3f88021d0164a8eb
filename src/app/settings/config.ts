/**
 * The settings of a node. Each has one name: `LYCEUM_HTTP_PORT` in the environment, `http-port` in the file and
 * `--http-port` as an option. Options come first, then the environment, the file, and the file in the data folder,
 * which has the node's own settings so that it can start with only `--data`. Unknown and invalid settings are errors,
 * because people might rely on a setting that is silently ignored.
 */
import { isIP } from "node:net";
import { parseStorageAddress } from "#engines/blobs/bucket/address.ts";
import { chatUrl, embeddingsUrl, isPrivateUrl, looksHosted, serverUrl } from "#engines/chat/addresses.ts";
import { parseKafkaUrl } from "#engines/kafka/address.ts";
import { isLiveKitUrl } from "#engines/media-server/livekit.ts";
import { isMlflowUrl } from "#engines/mlflow/client.ts";
import { defaultHub } from "#engines/model-files/hub.ts";

export type Source = "flag" | "environment" | "file" | "data folder" | "installed service" | "default";

/** The name and values of a setting. The documentation and `lyceum config` are created from these. */
export interface Setting<Value> {
  /** The name in the file. Options have two dashes before it. */
  readonly name: string;
  readonly summary: string;
  /** The accepted values, in words. */
  readonly takes: string;
  readonly fallback: Value;
  /** Returns the value, or null if the text is invalid. */
  readonly parse: (text: string) => Value | null;
  /** `lyceum config` lists secrets without their values. */
  readonly secret?: true;
}

export const settings = {
  data: setting({
    name: "data",
    summary: "The folder with all the school's data.",
    takes: "a path",
    fallback: "./data",
    parse: nonEmpty,
  }),
  host: setting({
    name: "host",
    summary: "The address to listen on. Other machines can only connect with TLS or a trusted proxy.",
    takes: "an IP address or localhost",
    fallback: "127.0.0.1",
    parse: (text) => (isIP(text) !== 0 || text === "localhost" ? text : null),
  }),
  httpPort: setting({
    name: "http-port",
    summary: "The port of the web app and the HTTP API. 0 picks a free one.",
    takes: "a whole number from 0 to 65535",
    fallback: 8080,
    parse: port,
  }),
  grpcPort: setting({
    name: "grpc-port",
    summary: "The port of the gRPC API. 0 picks a free one.",
    takes: "a whole number from 0 to 65535",
    fallback: 50051,
    parse: port,
  }),
  publicUrl: setting<string | null>({
    name: "public-url",
    summary:
      "The address that people use to open the school, if it's different from the one Lyceum listens on.",
    takes: "an address that starts with http:// or https:// and has no path",
    fallback: null,
    parse: webOrigin,
  }),
  contentUrl: setting<string | null>({
    name: "content-url",
    summary:
      "A second address of the school, which only serves SCORM packages. They run their own code, so it needs another host name, ideally in another domain. On localhost, no setting is needed.",
    takes: "an address that starts with http:// or https:// and has no path",
    fallback: null,
    parse: webOrigin,
  }),
  tlsCert: setting<string | null>({
    name: "tls-cert",
    summary: "The TLS certificate, with its chain.",
    takes: "the path of a PEM file",
    fallback: null,
    parse: nonEmpty,
  }),
  tlsKey: setting<string | null>({
    name: "tls-key",
    summary: "The private key of the certificate.",
    takes: "the path of a PEM file",
    fallback: null,
    parse: nonEmpty,
  }),
  trustedProxies: setting<readonly string[]>({
    name: "trusted-proxies",
    summary: "The proxies in front of the school that handle TLS. Lyceum trusts their X-Forwarded headers.",
    takes: "IP addresses or networks such as 10.0.0.0/8, separated by commas",
    fallback: [],
    parse: networks,
  }),
  outboundNetworks: setting<readonly string[]>({
    name: "outbound-networks",
    summary:
      "The private networks in which Lyceum may call webhooks, LTI tools and identity providers, also without TLS. By default it only calls the public internet, over HTTPS.",
    takes: "IP addresses or networks such as 10.20.0.0/16, separated by commas",
    fallback: [],
    parse: networks,
  }),
  websiteNetworks: setting<readonly string[]>({
    name: "website-networks",
    summary:
      "The private networks from which instructors may add websites. They can read every page there that needs no sign-in. By default, only the public internet.",
    takes: "IP addresses or networks such as 10.30.0.0/24, separated by commas",
    fallback: [],
    parse: networks,
  }),
  privateNetworks: setting<readonly string[]>({
    name: "private-networks",
    summary:
      "Networks that count as private although their addresses are public, such as a campus network. Lyceum only calls the addresses there that are in outbound-networks or website-networks.",
    takes: "IP addresses or networks such as 198.51.100.0/24, separated by commas",
    fallback: [],
    parse: networks,
  }),
  outboundProxy: setting<string | null>({
    name: "outbound-proxy",
    summary:
      "An HTTP proxy through which Lyceum fetches public websites and calls public webhooks, LTI tools, identity providers and push services.",
    takes: "http://host:3128, or http://user:password@host:3128",
    fallback: null,
    parse: (text) => (URL.parse(text)?.protocol === "http:" ? text : null),
    secret: true,
  }),
  webRoot: setting<string | null>({
    name: "web-root",
    summary: "The folder of a built web app. Default: the one built during installation.",
    takes: "the path of a folder",
    fallback: null,
    parse: nonEmpty,
  }),
  masterKey: setting<string | null>({
    name: "master-key",
    summary:
      "The file with the keys that encrypt the school's files, backups, private texts and secrets. Default: master.key in the data folder. Backups don't include it.",
    takes: "a path",
    fallback: null,
    parse: nonEmpty,
  }),
  encryptedVolume: setting<"yes" | "no">({
    name: "encrypted-volume",
    summary:
      "Tells lyceum doctor that the data is on an encrypted volume that it can't see, such as a cloud provider's disk. It doesn't encrypt anything.",
    takes: "yes or no",
    fallback: "no",
    parse: (text) => (text === "yes" || text === "no" ? text : null),
  }),
  databaseUrl: setting<string | null>({
    name: "database-url",
    summary:
      "A PostgreSQL database to use instead of the one in the data folder. With ?password_file=PATH, the password is read from that file for each new connection.",
    takes: "an address that starts with postgres:// or postgresql://",
    fallback: null,
    parse: (text) => (/^postgres(ql)?:\/\/./.test(text) ? text : null),
    secret: true,
  }),
  busUrl: setting<string | null>({
    name: "bus-url",
    summary:
      "A NATS, Valkey or Redis server that carries messages between nodes on PostgreSQL. Default: the database carries them, which doesn't work through a pooler. Must be the same on every node.",
    takes:
      "an address that starts with nats://, redis:// or postgres://, or with tls:// (NATS) or rediss:// for TLS",
    fallback: null,
    parse: (text) =>
      /^(nats|tls|rediss?|postgres(ql)?):\/\/./.test(text) && URL.canParse(text) ? text : null,
    secret: true,
  }),
  databaseReplicaUrls: setting<readonly string[]>({
    name: "database-replica-urls",
    summary:
      "Standbys of the PostgreSQL database that answer reads, as long as they are less than 2 seconds behind.",
    takes: "addresses that start with postgres:// or postgresql://, separated by commas",
    fallback: [],
    parse(text) {
      const urls = text.split(",").map((url) => url.trim());
      return urls.every((url) => /^postgres(ql)?:\/\/./.test(url)) ? urls : null;
    },
    secret: true,
  }),
  blobsUrl: setting<string | null>({
    name: "blobs-url",
    summary:
      "Where the school's files are, instead of in the data folder: an S3 bucket, with credentials from the AWS_… variables, or a shared folder. Must be the same on every node.",
    takes:
      "s3://BUCKET, optionally with /FOLDER and ?endpoint=https://HOST&region=NAME&downloads=direct, or file:///PATH",
    fallback: null,
    parse: (text) => (parseStorageAddress(text) === null ? null : text),
    secret: true,
  }),
  smtpUrl: setting<string | null>({
    name: "smtp-url",
    summary:
      "The server that sends the school's email. Without one, emails are saved as .eml files in the outbox folder in the data folder. Must be the same on every node.",
    takes:
      "smtp://user:password@host:587, or smtps:// with port 465, with special characters percent-encoded",
    fallback: null,
    parse: smtpAddress,
    secret: true,
  }),
  mailFrom: setting<string | null>({
    name: "mail-from",
    summary: "The sender of the school's emails. Required with smtp-url.",
    takes: "an email address, optionally with a name: Lindenhof School <lyceum@school.example>",
    fallback: null,
    parse: (text) =>
      /^([^<>@\p{Cc}]+ <[^\s<>@]+@[^\s<>@]+>|[^\s<>@]+@[^\s<>@]+)$/u.test(text) ? text : null,
  }),
  modelUrl: setting<string | null>({
    name: "model-url",
    summary:
      "An OpenAI-compatible server of the school. The tutor uses it until an admin chooses a model. Add hosted models under School > Language models.",
    takes: "an address on this machine or in a private network, such as http://localhost:11434/v1",
    fallback: null,
    parse: (text) => (chatUrl(text) !== null && isPrivateUrl(text) ? chatUrl(text) : null),
  }),
  modelName: setting<string | null>({
    name: "model-name",
    summary: "The model to use at model-url. Default: the first chat model that the server lists.",
    takes: "a name",
    fallback: null,
    parse: nonEmpty,
  }),
  modelFile: setting<string | null>({
    name: "model-file",
    summary: "A chat model that Lyceum runs itself, instead of model-url.",
    takes: "the path of a GGUF file",
    fallback: null,
    parse: nonEmpty,
  }),
  modelAdapter: setting<string | null>({
    name: "model-adapter",
    summary: "A LoRA adapter for model-file. For a downloaded model, add it under School > Language models.",
    takes: "the path of a GGUF file",
    fallback: null,
    parse: nonEmpty,
  }),
  modelHub: setting({
    name: "model-hub",
    summary:
      "Where models are downloaded from: Hugging Face, or a mirror of it. The variable HF_ENDPOINT works too.",
    takes: "an address that starts with https:// or http://",
    fallback: defaultHub,
    parse: serverUrl,
  }),
  modelFolder: setting<string | null>({
    name: "model-folder",
    summary:
      "A folder with GGUF files, for your own models or a server without internet. Lyceum offers them to admins, and copies a model from there instead of downloading it.",
    takes: "a path",
    fallback: null,
    parse: nonEmpty,
  }),
  tutorUrl: setting<string | null>({
    name: "tutor-url",
    summary: "The gRPC address of a tutoring server, which then makes all calls to chat models.",
    takes: "https://host:port, or http:// on this machine",
    fallback: null,
    parse: (text) =>
      /^(https:|http:\/\/(localhost|127\.0\.0\.1|\[::1\]):)/.test(text) ? webOrigin(text) : null,
  }),
  tutorToken: setting<string | null>({
    name: "tutor-token",
    summary: "The secret that a school and its tutoring server share.",
    takes: "at least 32 characters without spaces",
    fallback: null,
    parse: (text) => (/^[!-~]{32,}$/.test(text) ? text : null),
    secret: true,
  }),
  nodeName: setting<string | null>({
    name: "node-name",
    summary: "The name of this node in a cluster. Default: the machine's name.",
    takes: "up to 63 letters, digits, dots and hyphens",
    fallback: null,
    parse: (text) => (/^[A-Za-z0-9]([A-Za-z0-9.-]{0,61}[A-Za-z0-9])?$/.test(text) ? text : null),
  }),
  peerHost: setting({
    name: "peer-host",
    summary:
      "The address to listen on for other nodes of the cluster. Connections are always encrypted, and only nodes of the cluster can connect.",
    takes: "an IP address or localhost",
    fallback: "127.0.0.1",
    parse: (text) => (isIP(text) !== 0 || text === "localhost" ? text : null),
  }),
  peerPort: setting({
    name: "peer-port",
    summary: "The port for other nodes of the cluster.",
    takes: "a whole number from 1 to 65535",
    fallback: 50061,
    parse: (text) => port(text) || null,
  }),
  peerAddress: setting<string | null>({
    name: "peer-address",
    summary: "The address that other nodes use to reach this one. Default: peer-host and peer-port.",
    takes: "a name or an IP address with a port, such as 10.0.0.5:50061",
    fallback: null,
    parse: hostAndPort,
  }),
  peers: setting<readonly string[]>({
    name: "peers",
    summary:
      "The peer addresses of all nodes, including this one. With it, nodes that have the same master key form a cluster without tokens, and a node that has lost its data replaces itself. The first one creates the cluster.",
    takes: "names or IP addresses with ports, separated by commas",
    fallback: [],
    parse(text) {
      const addresses = text.split(",").map((address) => address.trim());
      return addresses.every((address) => hostAndPort(address) !== null) ? addresses : null;
    },
  }),
  nodeUrl: setting<string | null>({
    name: "node-url",
    summary:
      "The address of this node for web and API clients, so that they can switch to it when another node is down. Default: public-url, or the address it listens on.",
    takes: "an address that starts with http:// or https:// and has no path",
    fallback: null,
    parse: webOrigin,
  }),
  nodeGrpcAddress: setting<string | null>({
    name: "node-grpc-address",
    summary: "The address of this node for gRPC clients. Default: the host of node-url with grpc-port.",
    takes: "a name or an IP address with a port, such as 10.0.0.5:50051",
    fallback: null,
    parse: hostAndPort,
  }),
  electionMs: setting({
    name: "election-ms",
    summary:
      "How many milliseconds the nodes wait for a silent leader before they elect a new one. Must be the same on every node, and at least five times heartbeat-ms.",
    takes: "a whole number from 100 to 60000",
    fallback: 1_000,
    parse: wholeNumber(100, 60_000),
  }),
  heartbeatMs: setting({
    name: "heartbeat-ms",
    summary:
      "How often the leader sends a heartbeat to the other nodes, in milliseconds. Must be the same on every node.",
    takes: "a whole number from 10 to 10000",
    fallback: 100,
    parse: wholeNumber(10, 10_000),
  }),
  logArchive: setting<string | null>({
    name: "log-archive",
    summary:
      "A folder, ideally on another disk, for the log of all changes. With it, you can restore the school to any moment. It grows until you set log-archive-days.",
    takes: "a path",
    fallback: null,
    parse: nonEmpty,
  }),
  logArchiveDays: setting<number | null>({
    name: "log-archive-days",
    summary:
      "The number of days to keep the log's archive. Choose a longer time than the age of your oldest backup. For this time, the archive also contains what erased people wrote.",
    takes: "a whole number from 1 to 3650",
    fallback: null,
    parse: wholeNumber(1, 3_650),
  }),
  roles: setting<readonly Role[]>({
    name: "roles",
    summary:
      "What this node does: web serves people and programs, live only holds their connections for live updates and games, worker runs background jobs. With only tutor, it runs language models for a school on other nodes.",
    takes: "any of web, live, worker and tutor, separated by commas",
    fallback: ["web", "live", "worker"],
    parse: rolesOf,
  }),
  drainSeconds: setting<number | null>({
    name: "drain-seconds",
    summary:
      "How long a stopping node keeps answering after /readyz has begun to fail, so that the load balancer notices in time. Default: 5 with database-url and trusted-proxies, otherwise 0.",
    takes: "a whole number from 0 to 300",
    fallback: null,
    parse: wholeNumber(0, 300),
  }),
  processes: setting<number | null>({
    name: "processes",
    summary:
      "How many processes answer requests. Default for lyceum serve: one for every two cores and 2 GiB of memory, up to 8.",
    takes: "a whole number from 1 to 64",
    fallback: null,
    parse: wholeNumber(1, 64),
  }),
  embeddingModel: setting({
    name: "embedding-model",
    summary:
      "The model with which search and the tutor understand meaning. The built-in one knows English. It's used until an admin chooses another under School > Language models.",
    takes: "built-in, off, or the path of a .gguf file",
    fallback: "built-in",
    parse: (text) => (/^(built-in|off)$|\.gguf$/.test(text) ? text : null),
  }),
  embeddingUrl: setting<string | null>({
    name: "embedding-url",
    summary: "An OpenAI-compatible embedding server of the school, instead of embedding-model.",
    takes: "an address on this machine or in a private network, such as http://localhost:11434/v1",
    fallback: null,
    parse: (text) => (embeddingsUrl(text) !== null && isPrivateUrl(text) ? embeddingsUrl(text) : null),
  }),
  embeddingName: setting<string | null>({
    name: "embedding-name",
    summary: "The model to use at embedding-url, if the server has several.",
    takes: "a name",
    fallback: null,
    parse: nonEmpty,
  }),
  embeddingQuestionPrefix: setting<string | null>({
    name: "embedding-question-prefix",
    summary:
      "The words that your embedding model expects before a question. Lyceum knows those of common models.",
    takes: "a text such as query:",
    fallback: null,
    parse: nonEmpty,
  }),
  embeddingPassagePrefix: setting<string | null>({
    name: "embedding-passage-prefix",
    summary: "The words that your embedding model expects before a passage.",
    takes: "a text such as passage:",
    fallback: null,
    parse: nonEmpty,
  }),
  embeddingGate: setting<readonly [number, number] | null>({
    name: "embedding-gate",
    summary:
      "How similar a course must be to a question for the tutor to show the closest passage, and to answer. Default: Lyceum measures the model and chooses them.",
    takes: "two numbers between 0 and 1, the smaller one first, such as 0.25,0.33",
    fallback: null,
    parse(text) {
      const [closest = 0, answer = 0, ...more] = text.split(",").map(Number);
      return more.length === 0 && closest > 0 && closest <= answer && answer < 1 ? [closest, answer] : null;
    },
  }),
  embeddingThreads: setting<number | null>({
    name: "embedding-threads",
    summary: "How many cores the embedding model uses. Default: half of them, up to 4.",
    takes: "a whole number from 1 to 64",
    fallback: null,
    parse: wholeNumber(1, 64),
  }),
  livekitUrl: setting<string | null>({
    name: "livekit-url",
    summary:
      "A LiveKit server for audio, video and screen sharing in live classes. Must be the same on every node.",
    takes: "wss://KEY:SECRET@host, or ws:// on this machine. Browsers and all nodes must be able to reach it",
    fallback: null,
    parse: (text) => (isLiveKitUrl(text) ? text : null),
    secret: true,
  }),
  kafkaUrl: setting<string | null>({
    name: "kafka-url",
    summary: "A Kafka topic that gets the school's event log. Must be the same on every node.",
    takes:
      "kafka://host:9092/topic, or kafkas://user:password@host1:9093,host2:9093/topic for TLS and SASL, with the options mechanism, ca, cert and key",
    fallback: null,
    parse: (text) => (parseKafkaUrl(text) === null ? null : text),
    secret: true,
  }),
  mlflowUrl: setting<string | null>({
    name: "mlflow-url",
    summary:
      "An MLflow server that gets the training runs of prediction models. Must be the same on every node.",
    takes:
      "an address that starts with http:// or https://, optionally with user:password@ or :token@ before the host",
    fallback: null,
    parse: (text) => (isMlflowUrl(text) ? text : null),
    secret: true,
  }),
  logLevel: setting<LogLevel>({
    name: "log-level",
    summary: "The least severe messages to log.",
    takes: "info, warn or error",
    fallback: "info",
    parse: (text) => logLevels.find((level) => level === text) ?? null,
  }),
  demoPassword: setting<string | null>({
    name: "demo-password",
    summary: "The password of all accounts in the demo school. By default, a new one is created and printed.",
    takes: "at least 8 characters",
    fallback: null,
    parse: (text) => (text.length >= 8 ? text : null),
    secret: true,
  }),
  demoSize: setting<"full" | "small">({
    name: "demo-size",
    summary: "A small demo school is created faster. It leaves out the class with five weeks of history.",
    takes: "full or small",
    fallback: "full",
    parse: (text) => (text === "full" || text === "small" ? text : null),
  }),
} as const;

export const roles = ["web", "live", "worker", "tutor"] as const;
export type Role = (typeof roles)[number];

export const logLevels = ["info", "warn", "error"] as const;
export type LogLevel = (typeof logLevels)[number];

export type SettingKey = keyof typeof settings;
export type Config = { readonly [Key in SettingKey]: (typeof settings)[Key]["fallback"] };
export type Provenance = { readonly [Key in SettingKey]: Source };

/** A setting is unknown or invalid. The message names it and says what is accepted. */
export class ConfigError extends Error {
  override readonly name = "ConfigError";
}

export interface ConfigSources {
  /** Names without dashes. The caller has already refused duplicates. */
  readonly flags: Readonly<Record<string, string>>;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The file's text and path, or null. */
  readonly file: SettingsFile | null;
  /** The file in the data folder, or null. */
  readonly folderFile?: SettingsFile | null;
  /** The data folder of the service installed on this machine, for commands that look for a school. */
  readonly installedData?: string | null;
}

export interface SettingsFile {
  readonly path: string;
  readonly text: string;
}

/** Reads the current settings and their sources. Throws `ConfigError` with all errors. */
export function readConfig(sources: ConfigSources): { config: Config; provenance: Provenance } {
  const faults: string[] = [];
  const given = gather(sources, faults);
  const config: Record<string, unknown> = {};
  const provenance: Record<string, Source> = {};
  for (const key of settingKeys) {
    const { name, fallback, takes, parse }: Setting<unknown> = settings[key];
    const chosen = given.get(name);
    const value = chosen === undefined ? fallback : parse(chosen.text);
    // Empty and invalid texts become null, which isn't accepted from outside.
    if (chosen !== undefined && value === null)
      faults.push(`${chosen.spelling} must be ${takes}, not "${shown(key, chosen.text)}".`);
    config[key] = value;
    provenance[key] = chosen?.source ?? "default";
  }
  if (faults.length === 0 && (config.tlsCert === null) !== (config.tlsKey === null))
    faults.push("Set both LYCEUM_TLS_CERT and LYCEUM_TLS_KEY, or neither.");
  if (faults.length === 0 && config.databaseUrl === null && (config as Config).databaseReplicaUrls.length > 0)
    faults.push("LYCEUM_DATABASE_REPLICA_URLS also needs LYCEUM_DATABASE_URL, the address of the primary.");
  if (faults.length === 0 && config.smtpUrl !== null && config.mailFrom === null)
    faults.push("LYCEUM_SMTP_URL also needs LYCEUM_MAIL_FROM, the sender of the school's emails.");
  if (faults.length === 0 && config.busUrl !== null && config.databaseUrl === null)
    faults.push("LYCEUM_BUS_URL also needs LYCEUM_DATABASE_URL. Other nodes talk to each other directly.");
  if (faults.length === 0 && config.databaseUrl !== null && (config as Config).peers.length > 0)
    faults.push("Nodes on PostgreSQL find each other through the database. Leave out LYCEUM_PEERS.");
  if (faults.length === 0 && Number(config.electionMs) < 5 * Number(config.heartbeatMs))
    faults.push(
      `LYCEUM_ELECTION_MS (${config.electionMs}) must be at least five times LYCEUM_HEARTBEAT_MS (${config.heartbeatMs}). Otherwise, a single late heartbeat could replace a working leader.`,
    );
  if (faults.length === 0 && !hasOwnContentHost(config as Config))
    faults.push(
      "LYCEUM_CONTENT_URL also needs LYCEUM_PUBLIC_URL, and must have another host name than that.",
    );
  if (faults.length === 0) faults.push(...modelFaults(config as Config));
  if (faults.length > 0) throw new ConfigError(faults.join("\n"));
  return { config: config as Config, provenance: provenance as Provenance };
}

/** Another port isn't enough, because browsers send cookies to every port of a host. */
function hasOwnContentHost({ contentUrl, publicUrl }: Config): boolean {
  if (contentUrl === null) return true;
  return publicUrl !== null && new URL(publicUrl).hostname !== new URL(contentUrl).hostname;
}

function* modelFaults(config: Config): Iterable<string> {
  const { modelUrl, modelName, modelFile, modelAdapter, tutorUrl, tutorToken } = config;
  if (modelAdapter !== null && modelFile === null) yield "LYCEUM_MODEL_ADAPTER also needs LYCEUM_MODEL_FILE.";
  if ([modelUrl, modelFile, tutorUrl].filter((each) => each !== null).length > 1)
    yield "Set only one of LYCEUM_MODEL_URL, LYCEUM_MODEL_FILE and LYCEUM_TUTOR_URL.";
  if (tutorUrl !== null && config.roles.includes("tutor") && config.roles.length > 1)
    yield "A node with the role tutor runs its language models itself. Leave out that role, or LYCEUM_TUTOR_URL.";
  if (tutorUrl !== null && tutorToken === null) yield "LYCEUM_TUTOR_URL also needs LYCEUM_TUTOR_TOKEN.";
  if (modelName !== null && (modelUrl === null || looksHosted(modelUrl, modelName)))
    yield "LYCEUM_MODEL_NAME must be a model that runs at LYCEUM_MODEL_URL.";
}

/** The name of the settings file in a data folder. */
export const folderFileName = "lyceum.json";

/** The data folder in `sources`. It's needed first, because it can contain a settings file. */
export function dataFolderOf(sources: ConfigSources): string {
  const chosen = gather({ ...sources, folderFile: null }, []).get(settings.data.name);
  return chosen === undefined || chosen.text === "" ? settings.data.fallback : chosen.text;
}

/** The settings as text: name, value and source. */
export function describeConfig(config: Config, provenance: Provenance): string {
  const rows = settingKeys.map((key) => {
    const value = config[key];
    const text =
      value === null || (Array.isArray(value) && value.length === 0)
        ? "(not set)"
        : shown(key, String(value));
    return { name: settings[key].name, text, source: provenance[key] };
  });
  const width = (pick: (row: (typeof rows)[number]) => string) =>
    Math.max(...rows.map((row) => pick(row).length));
  const nameWidth = width((row) => row.name);
  const textWidth = width((row) => row.text);
  return rows
    .map(({ name, text, source }) => `${name.padEnd(nameWidth)}  ${text.padEnd(textWidth)}  ${source}`)
    .join("\n");
}

/** `http-port` as `LYCEUM_HTTP_PORT`. */
export function environmentName(name: string): string {
  return `LYCEUM_${name.replaceAll("-", "_").toUpperCase()}`;
}

const settingKeys = Object.keys(settings) as SettingKey[];
const names: readonly string[] = settingKeys.map((key) => settings[key].name);
/** Other valid variables: those of the command line, the settings file, and the launcher. */
const otherNames = [
  "LYCEUM_URL",
  "LYCEUM_TOKEN",
  "LYCEUM_PROFILE",
  "LYCEUM_CA",
  "LYCEUM_CONFIG",
  "LYCEUM_LAUNCHER_PID",
];

interface Input {
  readonly text: string;
  readonly source: Source;
  readonly spelling: string;
}

/** The value for each name. Later sources take priority. */
function gather(sources: ConfigSources, faults: string[]): ReadonlyMap<string, Input> {
  const { flags, environment, file, folderFile = null, installedData = null } = sources;
  const given = new Map<string, Input>();
  if (installedData !== null)
    given.set(settings.data.name, {
      text: installedData,
      source: "installed service",
      spelling: "the installed service",
    });
  // Other programs share this variable, so any setting of Lyceum's own comes first.
  if (environment.HF_ENDPOINT)
    given.set(settings.modelHub.name, {
      text: environment.HF_ENDPOINT,
      source: "environment",
      spelling: "HF_ENDPOINT",
    });
  for (const [source, each] of [["data folder", folderFile] as const, ["file", file] as const]) {
    if (each === null) continue;
    for (const [name, value] of Object.entries(parseFile(each, faults))) {
      const spelling = `"${name}" in ${each.path}`;
      if (!names.includes(name)) faults.push(`${spelling} is not a setting.${suggestion(name, names)}`);
      else if (each === folderFile && name === settings.data.name)
        faults.push(
          `${spelling} isn't allowed there: the file in a data folder can't choose another data folder.`,
        );
      else given.set(name, { text: textOf(value), source, spelling });
    }
  }
  const byVariable = new Map(names.map((name) => [environmentName(name), name]));
  for (const [variable, text] of Object.entries(environment)) {
    if (!variable.startsWith("LYCEUM_") || text === undefined || otherNames.includes(variable)) continue;
    const name = byVariable.get(variable);
    if (name === undefined)
      faults.push(`${variable} is not a setting.${suggestion(variable, [...byVariable.keys()])}`);
    else given.set(name, { text, source: "environment", spelling: variable });
  }
  for (const [name, text] of Object.entries(flags)) {
    const spelling = `--${name}`;
    if (names.includes(name)) given.set(name, { text, source: "flag", spelling });
    else
      faults.push(
        `${spelling} is not a setting.${suggestion(
          spelling,
          names.map((each) => `--${each}`),
        )}`,
      );
  }
  return given;
}

function parseFile(
  file: { readonly path: string; readonly text: string },
  faults: string[],
): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(file.text);
    if (value !== null && typeof value === "object" && !Array.isArray(value))
      return value as Record<string, unknown>;
    faults.push(`${file.path} must contain a JSON object with settings.`);
  } catch (error) {
    faults.push(`${file.path} is not valid JSON: ${error instanceof Error ? error.message : String(error)}.`);
  }
  return {};
}

/** Files can use numbers and lists. */
function textOf(value: unknown): string {
  if (typeof value === "string") return value;
  return Array.isArray(value) ? value.map(String).join(",") : JSON.stringify(value);
}

function shown(key: SettingKey, text: string): string {
  const { secret }: Setting<unknown> = settings[key];
  return secret === true ? "(hidden)" : text;
}

function suggestion(wrong: string, known: readonly string[]): string {
  const [nearest] = known
    // `--port` is close to `--http-port`, although many letters differ.
    .map((name) => ({
      name,
      distance: name.endsWith(wrong.replace(/^-*/, "-")) ? 0 : editDistance(wrong, name),
    }))
    .sort((a, b) => a.distance - b.distance);
  return nearest !== undefined && nearest.distance <= 3
    ? ` Did you mean ${nearest.name}?`
    : " To see all settings, run: lyceum config";
}

/** The number of letters to add, remove or change to turn `from` into `to` (Levenshtein). */
function editDistance(from: string, to: string): number {
  let row = Array.from({ length: to.length + 1 }, (_each, index) => index);
  for (let i = 1; i <= from.length; i++) {
    const next = [i];
    for (let j = 1; j <= to.length; j++) {
      const change = (row[j - 1] ?? 0) + (from[i - 1] === to[j - 1] ? 0 : 1);
      next.push(Math.min(change, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1));
    }
    row = next;
  }
  return row[to.length] ?? 0;
}

function setting<Value>(spec: Setting<Value>): Setting<Value> {
  return spec;
}

function nonEmpty(text: string): string | null {
  return text === "" ? null : text;
}

function port(text: string): number | null {
  return /^\d{1,5}$/.test(text) && Number(text) <= 65_535 ? Number(text) : null;
}

function wholeNumber(lowest: number, highest: number): (text: string) => number | null {
  return (text) =>
    /^\d{1,9}$/.test(text) && Number(text) >= lowest && Number(text) <= highest ? Number(text) : null;
}

/** `10.0.0.5:50061`, `school.example:50061` or `[::1]:50061`. */
function hostAndPort(text: string): string | null {
  const [, host = "", digits = ""] = /^(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9.-]+):(\d{1,5})$/.exec(text) ?? [];
  return host !== "" && (port(digits) ?? 0) > 0 ? text : null;
}

function smtpAddress(text: string): string | null {
  if (!/^smtps?:\/\//.test(text) || !URL.canParse(text)) return null;
  const { hostname, pathname, search, hash } = new URL(text);
  return hostname !== "" && ["", "/"].includes(pathname) && search === "" && hash === "" ? text : null;
}

function webOrigin(text: string): string | null {
  const trimmed = text.replace(/\/$/, "");
  return URL.canParse(trimmed) && /^https?:\/\//.test(trimmed) && new URL(trimmed).origin === trimmed
    ? trimmed
    : null;
}

function networks(text: string): readonly string[] | null {
  const parts = text.split(",").map((part) => part.trim());
  return parts.every(isNetwork) ? parts : null;
}

function isNetwork(text: string): boolean {
  const [address = "", bits, ...rest] = text.split("/");
  const version = isIP(address);
  if (version === 0 || rest.length > 0) return false;
  return bits === undefined || (/^\d{1,3}$/.test(bits) && Number(bits) <= (version === 4 ? 32 : 128));
}

function rolesOf(text: string): readonly Role[] | null {
  const parts = text.split(",").map((part) => part.trim());
  const known = roles.filter((role) => parts.includes(role));
  return known.length > 0 && parts.every((part) => known.some((role) => role === part)) ? known : null;
}
