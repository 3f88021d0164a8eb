/** What the main process of a node and its helpers offer each other. */

import type { RateLimits } from "#api/http/rate-limits.ts";
import type { Counted } from "#api/http/request-counts.ts";
import type { JsonObject, Serializable } from "#base/json.ts";
import type { BlobStat, BlobStore, Upload } from "#engines/blobs/port.ts";
import type { Bus } from "#engines/bus/port.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import type { ChatTarget, ModelHost } from "#engines/language-models/host.ts";
import type { Completion } from "#engines/language-models/port.ts";
import type { Inbox } from "#engines/language-models/relay.ts";
import type { Reranker } from "#engines/reranker/port.ts";
import type { Changes } from "#engines/store/changes.ts";
import type { ReadOptions, Store, StoreStatus } from "#engines/store/port.ts";
import type { Cluster, ClusterView } from "#engines/store/replica/cluster.ts";
import type { Measurement } from "#engines/telemetry/measurements.ts";
import type { TextIndex } from "#engines/text-index/port.ts";
import type { ForwardedCall } from "#kernel/cluster/forwarded-call.ts";
import type { NodeReport } from "#kernel/cluster/node-reports.ts";
import type { PlannedJob } from "#kernel/jobs/run-job.ts";
import type { CallAnswer } from "#kernel/run/call.ts";
import type { HeavyReader } from "#kernel/run/read.ts";
import type { TlsPair } from "../served-certificate.ts";
import type { Config } from "../settings/config.ts";

/** How often the main process sends its state and collects what each helper has counted. */
export const syncEveryMs = 250;

/** What a helper starts with. */
export interface Setup {
  readonly config: Config;
  readonly masterKey: Uint8Array;
  readonly webRoot: string | null;
  readonly limits: RateLimits | undefined;
  /** The node's name on the bus. */
  readonly busNode: string;
}

/** What only the main process knows, and helpers need without asking. */
export interface NodeState extends Pick<Store, "history" | "origin"> {
  readonly status: StoreStatus;
  readonly view: ClusterView | null;
  readonly reports: ReadonlyMap<string, NodeReport>;
  readonly indexPosition: number;
  readonly isDraining: boolean;
  readonly tls: TlsPair | null;
}

/** What a helper has counted since it was last asked. */
export interface Usage {
  readonly requests: Counted;
  readonly measurements: readonly Measurement[];
  /** When each session was last used. */
  readonly sessions: ReadonlyMap<string, number>;
  /** Current values for the metrics page. */
  readonly figures: Readonly<Record<string, number>>;
}

export interface MainServices {
  readonly node: {
    setup(): Promise<Setup & { readonly state: NodeState; readonly storage: BlobStore["shared"] }>;
    /** The helper can answer now. It gets the ports, each in a `PortMessage`. */
    ready(): Promise<void>;
    command(call: ForwardedCall, signal: AbortSignal | undefined): Promise<CallAnswer>;
    readonly heavyRead: HeavyReader;
    /** Waits like a read with these options, and returns the position. */
    reach(options: ReadOptions): Promise<number>;
    /** Adds bytes to an upload. They are fetched with `uploads.nextChunk(source)`. */
    append(id: string, offset: number, source: number): Promise<Upload>;
    /** A chunk of a file in shared storage. */
    readBlob(...chunk: Parameters<BlobStore["open"]>): Promise<Uint8Array>;
    /** Reports and repairs a file that a helper found damaged. */
    checkBlob(blob: BlobStat): Promise<unknown>;
    /** Calls a chat model. The chunks arrive with `answers.deliver(id)`. */
    complete(
      call: { id: number; target: ChatTarget; completion: Completion },
      signal: AbortSignal,
    ): Promise<void>;
    readonly findModelServers: ModelHost["find"];
    readonly modelFingerprint: ModelHost["fingerprint"];
    readonly modelWindow: ModelHost["window"];
    replicateFile(file: BlobStat): Promise<void>;
    metricsText(): Promise<string>;
  };
  /** The reports of the jobs that this helper runs, by the number that `helper.runJob` was given. */
  readonly jobs: {
    save(run: number, chunk: JsonObject): Promise<number>;
    progress(run: number, fraction: number, sentence: string): void;
    alive(run: number): void;
  };
  readonly bus: Pick<Bus, "send"> & {
    /** Messages to this address arrive with `inbox.deliver`, as long as the helper runs. */
    forward(address: string): void;
  };
  readonly store: Store;
  readonly cluster: Cluster | null;
  readonly blobs: BlobStore;
  readonly textIndex: TextIndex;
  readonly embedder: Embedder;
  readonly reranker: Reranker;
  readonly chatFiles: ModelHost["files"];
}

export interface HelperServices {
  readonly helper: {
    /** `requests` is what the other processes have counted. */
    sync(state: NodeState, requests: readonly Counted[]): Promise<Usage>;
    runJob(run: number, planned: PlannedJob, signal: AbortSignal): Promise<Serializable>;
    /** Finishes its requests and closes its transports. */
    close(): Promise<void>;
  };
  readonly answers: Pick<Inbox, "deliver">;
  readonly inbox: { readonly deliver: Bus["send"] };
  readonly commits: {
    committed(position: number): void;
    /** `position` is that of the last commit. */
    changed(changes: Changes, position: number): void;
  };
  readonly uploads: {
    /** Null at the end. */
    nextChunk(source: number): Promise<Uint8Array | null>;
  };
}

/** Comes with a listening socket, or with a connection that the main process has accepted. */
export interface PortMessage {
  readonly type: "port" | "connection";
  readonly transport: "http" | "grpc";
}
