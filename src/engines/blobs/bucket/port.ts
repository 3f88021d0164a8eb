/**
 * Named objects that all nodes reach: in S3, or in a folder that they share. It asks for nothing but put, get, list and
 * delete, which every provider has. If the storage can't be used, methods throw `StorageUnavailable`.
 */
import type { Readable } from "node:stream";
import type { BlobRange, ServedAs, Sha256, SharedStorage } from "../port.ts";

export interface StoredObject {
  /** Names separated by slashes. */
  readonly key: string;
  readonly bytes: number;
  /** Milliseconds UTC, by the storage's clock. */
  readonly storedAt: number;
}

/** Bytes to store. They are opened more than once. */
export interface Content {
  readonly bytes: number;
  /** Null if the stream checks itself, and fails if it must not be stored. */
  readonly sha256: Sha256 | null;
  open(): Readable | Promise<Readable>;
}

export interface Bucket extends SharedStorage {
  /** What all keys of a school start with. */
  prefixOf(schoolId: string): string;
  /** Creates the bucket if it's missing. */
  create(): Promise<void>;
  /** Stores all of `content` durably, or nothing. Replaces an object with the same key. */
  put(key: string, content: Content): Promise<void>;
  /** Null if there is no such object. */
  get(key: string, range?: BlobRange): Promise<Readable | null>;
  stat(key: string): Promise<StoredObject | null>;
  /** The objects under `folder`, which ends with a slash. */
  list(folder: string): AsyncIterable<StoredObject>;
  /** A missing object is not an error. */
  remove(key: string): Promise<void>;
  /** Whether objects are files on this machine. Then downloads need no cache. */
  readonly isFolder: boolean;
  /** Only if there is a `linkOrigin`. */
  link?(key: string, servedAs: ServedAs): Promise<string | null>;
  close(): void;
}

/** What people hear if the storage is full. */
export const fullMessage = "The school's file storage is full. Tell an admin, and try again later.";
