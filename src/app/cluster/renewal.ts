/**
 * Renews this node's certificate long before it expires. Every node can do this: the authority's encrypted key is in
 * the store, and the master key is in the folder.
 */
import type { Clock } from "#base/clock.ts";
import { hourMs } from "#base/time-units.ts";
import { createRequestForKey, isRenewalDue, type NodeCredentials } from "#engines/peer/trust/certificates.ts";
import { saveCertificate } from "#engines/peer/trust/credentials-folder.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { ClusterAdmission } from "#kernel/declare/services.ts";

const lookEveryMs = 12 * hourMs;
const retryMs = 600_000;

export interface RenewalDependencies {
  readonly nodeId: string;
  readonly folder: string;
  readonly credentials: NodeCredentials;
  readonly admission: ClusterAdmission;
  /** The authority's key in this node's store. Null until it has arrived. */
  readonly sealedAuthority: () => Promise<string | null>;
  /** Uses the new certificate from now on. */
  readonly use: (credentials: NodeCredentials) => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** Checks regularly whether it's time. Returns a function that stops this. */
export function keepCertificateFresh(dependencies: RenewalDependencies): () => void {
  const { clock, log } = dependencies;
  let { credentials } = dependencies;
  let cancel = () => {};
  const look = async (): Promise<void> => {
    let nextMs = lookEveryMs;
    try {
      if (isRenewalDue(credentials.certificate, clock.now())) {
        const renewed = await renew(dependencies, credentials);
        if (renewed === null) nextMs = retryMs;
        else credentials = renewed;
      }
    } catch (error) {
      nextMs = retryMs;
      log("error", "couldn't renew this node's certificate", {
        err: error instanceof Error ? error.message : String(error),
      });
    }
    cancel = clock.after(nextMs, () => void look());
  };
  cancel = clock.after(0, () => void look());
  return () => cancel();
}

async function renew(
  dependencies: RenewalDependencies,
  before: NodeCredentials,
): Promise<NodeCredentials | null> {
  const sealedAuthority = await dependencies.sealedAuthority();
  if (sealedAuthority === null) return null;
  const certificate = await dependencies.admission.issue({
    sealedAuthority,
    certificateRequest: await createRequestForKey(before.privateKey),
    nodeId: dependencies.nodeId,
    now: dependencies.clock.now(),
  });
  const credentials = { ...before, certificate };
  await saveCertificate(dependencies.folder, certificate);
  dependencies.use(credentials);
  dependencies.log("info", "renewed this node's certificate");
  return credentials;
}
