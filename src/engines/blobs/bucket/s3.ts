/** A bucket in Amazon S3, or in any server with the same API. Load this file only if a school uses one. */
import { createHash } from "node:crypto";
import { PassThrough, type Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type BucketLocationConstraint,
  CreateBucketCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  HeadObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { getSignedUrl } from "@aws-sdk/s3-request-presigner";
import { present } from "#base/assert.ts";
import { Unavailable } from "#engines/errors.ts";
import { BlobError } from "../port.ts";
import type { S3Address } from "./address.ts";
import type { Bucket, Content } from "./port.ts";
import { explainFailure, isAboutCredentials, isMissing, isNamed } from "./s3-failures.ts";
import { checkedBytes } from "./verified.ts";

/** The pauses between retries. They add up to enough time for the storage to restart without anyone getting an error. */
const retryDelaysMs = [100, 400, 1_000, 1_500];
const connectMsMax = 3_000;
const silenceMsMax = 30_000;
/** A file has the same link for this long, so that a CDN can cache it. The link works for twice as long. */
const linkPeriodSeconds = 300;

/** `onProblem` gets each new problem, and null when the storage works again. */
export function s3Bucket(address: S3Address, onProblem: (problem: string | null) => void): Bucket {
  const { bucket: Bucket, prefix, downloads } = address;
  const { env } = process;
  const endpoint = address.endpoint ?? (env.AWS_ENDPOINT_URL_S3 || env.AWS_ENDPOINT_URL || null);
  const region = address.region ?? (env.AWS_REGION || env.AWS_DEFAULT_REGION || "us-east-1");
  const location = `s3://${Bucket}/${prefix}`.slice(0, -1) + (endpoint === null ? "" : ` at ${endpoint}`);
  const options = {
    region,
    // Other servers than Amazon's rarely have a host name for each bucket.
    ...(endpoint === null ? {} : { endpoint, forcePathStyle: true }),
    // The SDK can't repeat a request with a streamed body, so `send` repeats all of them.
    maxAttempts: 1,
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    // Read the credentials file again for each new client.
    ignoreCache: true,
    // The SDK would print warnings between the lines of our log.
    logger: { debug() {}, info() {}, warn() {}, error() {} },
  } as const;
  // Each download holds a connection, and the transports already limit those.
  const agent = { maxSockets: Number.POSITIVE_INFINITY };
  let client = new S3Client({
    ...options,
    requestHandler: {
      connectionTimeout: connectMsMax,
      socketTimeout: silenceMsMax,
      httpAgent: agent,
      httpsAgent: agent,
    },
  });
  let problem: string | null = null;

  function note(latest: string | null): void {
    if (latest !== problem) onProblem(latest);
    problem = latest;
  }

  /** Repeats a request for a few seconds. While the storage is known to be down, callers hear it immediately. */
  async function send<T>(request: () => Promise<T>): Promise<T> {
    const startedAt = performance.now();
    const delaysMs = problem === null ? [...retryDelaysMs] : [0];
    for (;;) {
      try {
        const answer = await request();
        note(null);
        return answer;
      } catch (error) {
        // These errors come from the content that is being sent, not from the bucket, so the request isn't repeated.
        if (error instanceof BlobError || error instanceof Unavailable) throw error;
        // The SDK renews credentials that say when they expire. Others are only read once by each client.
        if (isAboutCredentials(error)) {
          const { requestHandler, systemClockOffset } = client.config;
          client = new S3Client({ ...options, requestHandler, systemClockOffset });
        }
        const delayMs = delaysMs.shift();
        if (delayMs === undefined || performance.now() - startedAt > silenceMsMax) {
          const failure = explainFailure(error, location);
          note(failure.problem);
          throw failure;
        }
        await sleep(delayMs);
      }
    }
  }

  const unlessMissing = <T>(request: () => Promise<T>) =>
    send(() => request().catch((error: unknown) => (isMissing(error) ? null : Promise.reject(error))));

  async function put(Key: string, { bytes, open }: Content, ContentMD5: string): Promise<void> {
    const Body = await open();
    // The SDK doesn't notice if the body fails, and would wait for the rest.
    const failed = new AbortController();
    Body.on("error", (error) => failed.abort(error));
    try {
      await client.send(new PutObjectCommand({ Bucket, Key, Body, ContentLength: bytes, ContentMD5 }), {
        abortSignal: failed.signal,
      });
    } catch (error) {
      throw failed.signal.reason ?? error;
    } finally {
      Body.destroy();
    }
  }

  /** Makes a connection that breaks during a download count as an outage, not as a bug. */
  function guarded(body: Readable): Readable {
    const output = new PassThrough();
    body.on("error", (error) => output.destroy(explainFailure(error, location)));
    output.on("close", () => body.destroy());
    return body.pipe(output);
  }

  const bucketOrigin = () =>
    endpoint === null
      ? client.config.endpointProvider({ Bucket, Region: region }).url.origin
      : new URL(endpoint).origin;
  const linkOrigin =
    downloads === null ? null : downloads === "direct" ? bucketOrigin() : new URL(downloads).origin;

  return {
    location,
    linkOrigin,
    isFolder: false,
    prefixOf: (schoolId) => `${prefix}lyceum-${schoolId}/`,
    create: () =>
      send(async () => {
        try {
          // Look first, because most credentials may use a bucket but not create one.
          await client.send(new ListObjectsV2Command({ Bucket, Prefix: prefix, MaxKeys: 1 }));
        } catch (error) {
          if (!isNamed(error, "NoSuchBucket")) throw error;
          const LocationConstraint = region as BucketLocationConstraint;
          const where = region === "us-east-1" ? {} : { CreateBucketConfiguration: { LocationConstraint } };
          await client.send(new CreateBucketCommand({ Bucket, ...where }));
        }
      }),
    async put(key, content) {
      // MD5 is the only checksum that every server verifies. SeaweedFS, for one, ignores a wrong SHA-256.
      const md5 = createHash("md5");
      for await (const chunk of await checkedBytes(content)) md5.update(chunk);
      const checksum = md5.digest("base64");
      await send(() => put(key, content, checksum));
    },
    async get(Key, range) {
      const Range = range && `bytes=${range.start}-${range.end}`;
      const answer = await unlessMissing(() => client.send(new GetObjectCommand({ Bucket, Key, Range })));
      return answer === null ? null : guarded(answer.Body as Readable);
    },
    async stat(key) {
      const answer = await unlessMissing(() => client.send(new HeadObjectCommand({ Bucket, Key: key })));
      return answer === null
        ? null
        : { key, bytes: answer.ContentLength ?? 0, storedAt: Number(answer.LastModified) };
    },
    async *list(Prefix) {
      let ContinuationToken: string | undefined;
      do {
        const page = await send(() =>
          client.send(new ListObjectsV2Command({ Bucket, Prefix, ContinuationToken })),
        );
        for (const { Key = "", Size = 0, LastModified } of page.Contents ?? [])
          yield { key: Key, bytes: Size, storedAt: Number(LastModified) };
        ContinuationToken = page.IsTruncated === true ? page.NextContinuationToken : undefined;
      } while (ContinuationToken !== undefined);
    },
    async remove(Key) {
      await unlessMissing(() => client.send(new DeleteObjectCommand({ Bucket, Key })));
    },
    async link(Key, { contentType, contentDisposition }) {
      const command = new GetObjectCommand({
        Bucket,
        Key,
        ResponseContentType: contentType,
        ResponseContentDisposition: contentDisposition,
        ResponseCacheControl: `max-age=0, s-maxage=${linkPeriodSeconds}`,
      });
      // The storage's clock decides when a link expires. The SDK learns the difference from its answers.
      const now = Date.now() + client.config.systemClockOffset;
      const signingDate = new Date(now - (now % (linkPeriodSeconds * 1_000)));
      const signed = await getSignedUrl(client, command, {
        signingDate,
        expiresIn: 2 * linkPeriodSeconds,
      }).catch((error: unknown) => Promise.reject(explainFailure(error, location)));
      const { pathname, search } = new URL(signed);
      return `${present(linkOrigin, "links are switched on")}${pathname}${search}`;
    },
    close: () => client.destroy(),
  };
}
