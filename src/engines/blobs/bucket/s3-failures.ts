/** What the errors of S3 and its clones mean, and what an operator can do about them. */
import { S3ServiceException } from "@aws-sdk/client-s3";
import { StorageUnavailable } from "../port.ts";
import { fullMessage } from "./port.ts";

export function isNamed(error: unknown, ...names: readonly string[]): boolean {
  return error instanceof Error && names.includes(error.name);
}

/** The object doesn't exist. The answer to a HEAD request has no body, so its error has another name. */
export function isMissing(error: unknown): boolean {
  return isNamed(error, "NoSuchKey", "NotFound");
}

export function isAboutCredentials(error: unknown): boolean {
  return (
    isNamed(error, "CredentialsProviderError", "ExpiredToken", "InvalidToken", "TokenRefreshRequired") ||
    statusOf(error) === 401 ||
    statusOf(error) === 403
  );
}

export function explainFailure(cause: unknown, location: string): StorageUnavailable {
  // 507 is MinIO's answer, and QuotaExceeded is Ceph's.
  if (statusOf(cause) === 507 || isNamed(cause, "QuotaExceeded", "XMinioAdminBucketQuotaExceeded"))
    return new StorageUnavailable(`${location} is full. Add space, or raise its quota.`, {
      message: fullMessage,
      cause,
    });
  return new StorageUnavailable(problemOf(cause, location), { cause });
}

function problemOf(error: unknown, location: string): string {
  if (isNamed(error, "CredentialsProviderError"))
    return `There are no credentials for ${location}. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give this machine a role.`;
  if (isNamed(error, "RequestTimeTooSkewed"))
    return `The clocks of this machine and ${location} differ too much. Set the wrong one.`;
  if (isAboutCredentials(error))
    return `${location} refuses the credentials. Check that they haven't expired, and that they may list, read, write and delete.`;
  if (isNamed(error, "NoSuchBucket")) return `${location} doesn't exist. Check LYCEUM_BLOBS_URL.`;
  if (statusOf(error) === 301 || isNamed(error, "AuthorizationHeaderMalformed"))
    return `${location} is in another region. Set the region in LYCEUM_BLOBS_URL.`;
  if (error instanceof S3ServiceException)
    return `${location} answers with error ${statusOf(error)} (${error.name}). It may be full. Look at its log.`;
  const reason = error instanceof Error ? ("code" in error ? error.code : error.message) : error;
  return `${location} doesn't answer (${reason}). Check that it's running and that this machine can reach it.`;
}

function statusOf(error: unknown): number | undefined {
  return error instanceof S3ServiceException ? error.$metadata.httpStatusCode : undefined;
}
