/** What `lyceum doctor` finds in the cluster folder of a node: its identity, and when its certificate expires. */

import { X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { dayMs } from "#base/time-units.ts";
import { credentialsProblem, isRenewalDue } from "#engines/peer/trust/certificates.ts";
import { loadIdentity } from "#engines/peer/trust/credentials-folder.ts";
import type { Finding } from "../finding.ts";
import { hasLeft } from "./leave.ts";

/** Checks the cluster folder. Finds nothing if the node isn't in a cluster. */
export async function clusterFindings(folder: string, now: number): Promise<Finding[]> {
  if (!existsSync(folder)) return [];
  if (hasLeft(folder))
    return [
      {
        level: "error",
        message:
          "This node has left its cluster, so its data is out of date. To use this machine again, empty the data folder and join again.",
      },
    ];
  try {
    const stored = await loadIdentity(folder);
    if (stored === null)
      return [
        {
          level: "warn",
          message: `Joining a cluster was started in ${folder} but not finished. Run lyceum cluster join again.`,
        },
      ];
    const { identity, credentials } = stored;
    return [
      {
        level: "ok",
        message: `This is the node ${identity.nodeId} of the cluster ${identity.clusterId}.`,
      },
      certificateFinding(credentialsProblem(credentials, identity, now), credentials.certificate, now),
      ...(await openToOthers(folder)),
    ];
  } catch (error) {
    return [{ level: "error", message: `${error instanceof Error ? error.message : String(error)}.` }];
  }
}

function certificateFinding(problem: string | null, certificate: string, now: number): Finding {
  if (problem !== null)
    return { level: "error", message: `The other nodes won't accept this one: ${problem}.` };
  const days = Math.floor((new X509Certificate(certificate).validToDate.getTime() - now) / dayMs);
  return isRenewalDue(certificate, now)
    ? {
        level: "warn",
        message: `This node's certificate expires in ${days} days. A running node renews it automatically, so make sure that it's running.`,
      }
    : { level: "ok", message: `This node's certificate is valid for ${days} more days.` };
}

async function openToOthers(folder: string): Promise<Finding[]> {
  if (process.platform === "win32") return [];
  const files = [folder, ...(await readdir(folder)).map((name) => join(folder, name))];
  const findings: Finding[] = [];
  for (const file of files)
    if (((await stat(file)).mode & 0o077) !== 0)
      findings.push({
        level: "error",
        message: `Other accounts on this machine can read ${file}. To fix this, run: chmod go-rwx ${file}`,
      });
  return findings;
}
