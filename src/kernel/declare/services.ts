/** Slow or secret services that `prepare` and secret fields can use. */

import type { z } from "zod";
import type { JsonObject } from "#base/json.ts";
import type { BlobStat, BlobStore } from "#engines/blobs/port.ts";
import type { DocumentReader } from "#engines/documents/port.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import type { KafkaProducer } from "#engines/kafka/producer.ts";
import type { Models } from "#engines/language-models/models.ts";
import type { Mailer } from "#engines/mail/port.ts";
import type { MediaServer } from "#engines/media-server/port.ts";
import type { MlflowClient } from "#engines/mlflow/client.ts";
import type { Outbound } from "#engines/outbound/port.ts";
import type { Reranker } from "#engines/reranker/port.ts";
import type { Runner } from "#engines/sandbox/port.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import type { TextIndex } from "#engines/text-index/port.ts";
import type { LastUse } from "../access/last-use.ts";
import type { RestoredCopy } from "../access/restored-copy.ts";
import type { Upkeep } from "../cluster/upkeep.ts";
import type { NodeKeys } from "../encryption/peer-keys.ts";
import type { TypedOperation } from "./operation.ts";
import type { Slice } from "./slice.ts";

export type { DocumentReader } from "#engines/documents/port.ts";

/** Seals small facts into tokens that only this school can create and read (JWE, direct AES-256-GCM, RFC 7516). */
export interface TokenSealer {
  /** A token for `purpose` that expires at `expiresAt` (milliseconds UTC). */
  seal(purpose: string, claims: JsonObject, expiresAt: number): Promise<string>;
  /** The claims of a token for `purpose`, or null if it's forged, expired or for something else. */
  open(purpose: string, token: string, now: number): Promise<JsonObject | null>;
  /**
   * A keyed hash: equal texts have equal fingerprints, which are useless without the master key. For values that must
   * be compared but can contain secrets, such as the input in an idempotency record.
   */
  fingerprint(text: string): string;
  /**
   * 32 bytes derived from the master key, a purpose and an id: a lasting secret that only needs its id stored. Unlike a
   * token, it doesn't expire with a key.
   */
  secretFor(purpose: string, id: string): Uint8Array;
  /** Makes sure that there is a key, and creates the school's first one. For the leader. */
  prepare(): Promise<void>;
  /** A new key, encrypted with the master key. `addKey` in `keyring.ts` stores it. */
  newKey(now: number): LockedKey;
}

/** A key in the store, encrypted with the master key and bound to its id. */
export interface LockedKey {
  readonly id: string;
  readonly locked: string;
}

/** Counts attempts within a time window, in memory. */
export interface AttemptLimiter {
  /** Null if another attempt is allowed for `key`. Otherwise, the milliseconds to wait. */
  wait(
    key: string,
    limit: { readonly attemptsMax: number; readonly windowMs: number },
    now: number,
  ): number | null;
  count(key: string, now: number): void;
  /** Removes an attempt counted at `countedAt`, because it was successful. */
  takeBack(key: string, countedAt: number): void;
  /** Removes all attempts for `key`, after a success. */
  forget(key: string): void;
}

export interface Services {
  readonly blobs: BlobStore;
  readonly tokens: TokenSealer;
  /** The ids of the master keys that this node has, oldest first. */
  readonly masterKeyIds: () => readonly string[];
  /** Asks the other members of the cluster for theirs. Empty unless Lyceum replicates the store itself. */
  readonly peerMasterKeys: () => Promise<readonly NodeKeys[]>;
  readonly limiter: AttemptLimiter;
  /** Language models and web search, without consent or limits. Features get them from the slice that adds those. */
  readonly languageModels: Models;
  /** Runs a `systemOnly` command on the leader. For what a job must record each time, even if it's canceled. */
  readonly command: <Input extends z.ZodObject, Output extends z.ZodType>(
    command: TypedOperation<string, "command", Input, Output>,
    input: z.input<Input>,
  ) => Promise<z.output<Output>>;
  readonly documents: DocumentReader;
  readonly mailer: Mailer;
  /** For every address that doesn't come from the settings. */
  readonly outbound: Outbound;
  /** For websites. It has its own list of private networks, because any instructor can name an address and read the answer. */
  readonly websiteOutbound: Outbound;
  /** Null unless the settings of this node name one. */
  readonly kafka: KafkaProducer | null;
  readonly mlflow: MlflowClient | null;
  readonly mediaServer: MediaServer | null;
  /** Runs code in containers. Null if that is switched off. */
  readonly runner: Runner | null;
  /** This node's search index. It's derived from the store and can be a moment behind. */
  readonly textIndex: TextIndex;
  /** This node's embedding model. */
  readonly embedder: Embedder;
  /** The reranker only gives scores if the school has downloaded a model for it. */
  readonly reranker: Reranker;
  /** The address that people use to open the school, without a slash at the end: `https://school.example`. */
  readonly publicUrl: () => string;
  /** Whether there is a host for SCORM packages. */
  readonly servesPackages: boolean;
  /** For changing the cluster. Null unless Lyceum replicates the store itself. */
  readonly cluster: Cluster | null;
  /** Adds nodes to the cluster. Null for a single node without a peer port. */
  readonly admission: ClusterAdmission | null;
  /** Copies a file that a job has stored to a majority of the nodes. Null for a single node. */
  readonly replicateFile: ((file: BlobStat) => Promise<void>) | null;
  /** Whether a node has the only known copy of a file in use. Null for a single node. */
  readonly hasOnlyCopies: ((nodeId: string) => Promise<boolean>) | null;
  /** When sessions were last used, from all nodes. */
  readonly lastUse: LastUse;
  /** Removes all traces of deleted data from this node's files at its next start. See the store's port. */
  readonly leaveNoTraceOf: (deletedAt: number) => void;
  /** This node's log archive, and how long it's kept (null for forever). Null if there is none. */
  readonly logArchive: { readonly keepMs: number | null } | null;
  readonly upkeep: Upkeep;
  /** Whether the school was restored and is still closed, and which copy it is. */
  readonly restoredCopy: Pick<RestoredCopy, "closedSince"> & { readonly copyId: string };
  /** All slices, for work that affects all of them, such as deleting a course. */
  readonly slices: readonly Slice[];
  /** The number of schema changes that this node knows. A node that knows fewer can't take part. */
  readonly schemaKnown: number;
}

/** What adding nodes needs: the cluster's certificate authority, and what new nodes receive. */
export interface ClusterAdmission {
  /** The authority's certificate in PEM, and its SHA-256, which shows a new node that it's in the right place. */
  readonly authority: string;
  readonly fingerprint: string;
  /** The SHA-256 of the key in a certificate request, or null if the request is invalid. */
  keyHashOf(certificateRequest: string): Promise<string | null>;
  /** A certificate in PEM for the key in the request. `sealedAuthority` is from `cluster_authority`. */
  issue(options: {
    readonly sealedAuthority: string;
    readonly certificateRequest: string;
    readonly nodeId: string;
    readonly now: number;
  }): Promise<string>;
  /** The school's master keys, one after the other, in base64. */
  masterKey(): string;
}
