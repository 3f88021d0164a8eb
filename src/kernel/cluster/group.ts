/** What a node of a cluster adds to its store, so that the kernel can work with the other nodes. */
import type { ReplicatedBlobs } from "#engines/blobs/replicated/port.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { ClusterAdmission } from "../declare/services.ts";

export interface Group {
  readonly peers: Peers;
  /** The replicated files. Its `store` is the kernel's blob store. */
  readonly blobs: ReplicatedBlobs;
  readonly admission: ClusterAdmission;
}
