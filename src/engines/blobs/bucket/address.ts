/** Reads the address of shared storage: `s3://BUCKET[/FOLDER]?endpoint=…&region=…&downloads=…`, or `file:///PATH`. */
import { fileURLToPath } from "node:url";

export interface S3Address {
  readonly kind: "s3";
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  /** Null for Amazon S3, or for what the AWS variables say. */
  readonly endpoint: string | null;
  readonly region: string | null;
  /** Where browsers download: "direct" from the bucket, at the origin of a CDN, or null for the nodes. */
  readonly downloads: string | null;
}

export type StorageAddress = S3Address | { readonly kind: "folder"; readonly path: string };

const parameters = ["endpoint", "region", "downloads"];

/** Null if `text` isn't such an address. Credentials don't belong in it, because it appears in logs. */
export function parseStorageAddress(text: string): StorageAddress | null {
  const url = URL.parse(text);
  if (url === null || url.username + url.password + url.hash + url.port !== "") return null;
  const { protocol, hostname, pathname, searchParams } = url;
  if (protocol === "file:")
    return hostname + url.search === "" ? { kind: "folder", path: fileURLToPath(url) } : null;
  const endpoint = searchParams.get("endpoint");
  const region = searchParams.get("region");
  const downloads = searchParams.get("downloads");
  const isValid =
    protocol === "s3:" &&
    /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/.test(hostname) &&
    /^(\/[\w.-]+)*\/?$/.test(pathname) &&
    searchParams.keys().every((name) => parameters.includes(name)) &&
    (endpoint === null || isOrigin(endpoint)) &&
    (region === null || /^[\w-]+$/.test(region)) &&
    (downloads === null || downloads === "direct" || isOrigin(downloads));
  if (!isValid) return null;
  const prefix = pathname.replace(/\/?$/, "/").slice(1);
  return { kind: "s3", bucket: hostname, prefix, endpoint, region, downloads };
}

function isOrigin(text: string): boolean {
  const url = URL.parse(text);
  return url !== null && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/`;
}
