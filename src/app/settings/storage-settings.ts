/** The settings for where the school's data is kept, and how it's encrypted. */
import { parseStorageAddress } from "#engines/blobs/bucket/address.ts";
import { nonEmpty, setting, wholeNumber } from "./setting.ts";

export const storageSettings = {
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
} as const;

export const backupSettings = {
  backupFolder: setting<string | null>({
    name: "backup-folder",
    summary:
      "The folder for the app's nightly backups, ideally on another disk. Give each node its own. Default: backups in the data folder.",
    takes: "the path of a folder",
    fallback: null,
    parse: nonEmpty,
  }),
  backupsKept: setting({
    name: "backups-kept",
    summary: "How many nightly backups are kept. Each is a full copy of the school.",
    takes: "a whole number from 1 to 365",
    fallback: 7,
    parse: wholeNumber(1, 365),
  }),
} as const;

export const logArchiveSettings = {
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
} as const;
