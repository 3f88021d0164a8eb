/** `lyceum cluster join <token>`: turns an empty data folder into a node of an existing cluster. */
import { existsSync } from "node:fs";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join as pathOf } from "node:path";
import { systemClock } from "#base/clock.ts";
import { awaitCallBack, callBackProof } from "#engines/peer/call-back.ts";
import type { NodeCredentials, NodeIdentity } from "#engines/peer/trust/certificates.ts";
import {
  createNodeKeyAndRequest,
  createRequestForKey,
  fingerprintOf,
} from "#engines/peer/trust/certificates.ts";
import { loadIdentity, saveIdentity, saveSecret } from "#engines/peer/trust/credentials-folder.ts";
import { askToJoin } from "#engines/peer/trust/join.ts";
import { parseJoinToken } from "#engines/peer/trust/join-token.ts";
import { masterKeyBytes } from "#kernel/access/keyring.ts";
import { exits } from "../lifecycle/run-node.ts";
import { requireReadable } from "../lifecycle/service-user.ts";
import { keepMasterKeys } from "../master-key.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { schemaKnown } from "../slices.ts";
import { aboutOf, isOwnMachine } from "./about.ts";
import { keepSettings } from "./folder-settings.ts";
import { refuseLeft } from "./leave.ts";

/** The key and request of an unfinished join. Sending them again after a crash returns the same answer. */
const pendingName = "joining.json";

interface Pending {
  readonly privateKey: string;
  readonly certificateRequest: string;
}

/** Joins the cluster, explains the next step, and returns the exit status. */
export async function join(
  config: Config,
  token: string,
  given: Readonly<Record<string, string>>,
  say: (text: string) => void,
): Promise<number> {
  requireReadable(config);
  const { data, clusterNote, store } = dataPathsOf(config);
  const wasMember = existsSync(clusterNote) && existsSync(store);
  const { clusterId, nodeId } = await joinCluster(config, token);
  const kept = await keepSettings(data, given);
  say(`${data} is ${wasMember ? "already" : "now"} the node ${nodeId} of the cluster ${clusterId}.\n`);
  if (kept.length > 0) say(`Saved in ${data}/lyceum.json: ${kept.join(", ")}.\n`);
  say(
    wasMember
      ? "To apply new settings, restart it. If the cluster has removed it, join with an empty folder: --data <folder>\n"
      : `Start it with:  lyceum serve --data ${data}\nIt copies the school's data from the other nodes, then becomes a voting member.\n`,
  );
  return exits.ok;
}

/** Joins the token's cluster. Continues a join that was interrupted. */
export async function joinCluster(config: Config, tokenText: string): Promise<NodeIdentity> {
  const { data, store, cluster: folder, masterKey: keyFile } = dataPathsOf(config);
  if (config.databaseUrl !== null)
    throw new ConfigError(
      "With PostgreSQL, nodes don't join a cluster. Start this node with the same LYCEUM_DATABASE_URL as the others.",
    );
  const token = parseJoinToken(tokenText);
  const joined = await loadIdentity(folder);
  if (joined !== null) {
    refuseLeft(folder, data);
    if (fingerprintOf(joined.credentials.authority) !== token.fingerprint)
      throw new ConfigError(
        `${data} is a node of another cluster (${joined.identity.clusterId}). Join with an empty folder: --data <folder>`,
      );
    if (existsSync(store)) return joined.identity;
    // The node has never started. It may have been removed or moved in the meantime, so it asks again.
  } else if (existsSync(store))
    throw new ConfigError(
      `${data} already contains a school, which joining would delete. Join with an empty folder: --data <folder>`,
    );
  const about = aboutOf(config, null);
  if (isOwnMachine(about.peerAddress) && !token.addresses.every(isOwnMachine))
    throw new ConfigError(
      `The other nodes are on other machines (${token.addresses.join(", ")}) and can't reach this one at ${about.peerAddress}. ` +
        "Set the address to listen on, and the one that the others use: --peer-host 0.0.0.0 --peer-address <this machine>:" +
        `${config.peerPort}`,
    );
  await mkdir(data, { recursive: true, mode: 0o700 });
  const { privateKey, certificateRequest } =
    joined === null ? await pendingJoin(folder) : await askAgain(joined.credentials);
  const answer = await whileShowing(config, callBackProof(certificateRequest), () =>
    askToJoin({ token, request: { certificateRequest, ...about, schemaKnown }, clock: systemClock }),
  );
  const { nodeId, clusterId, certificate, authority } = answer;
  await keepMasterKeys(keyFile, masterKeysIn(answer.masterKey));
  const identity = { clusterId, nodeId };
  await saveIdentity(folder, { identity, credentials: { certificate, privateKey, authority } });
  await rm(pathOf(folder, pendingName), { force: true });
  return identity;
}

/** Creates another join request with the node's existing private key, because a used token doesn't work for any other key. */
async function askAgain({ privateKey }: NodeCredentials): Promise<Pending> {
  return { privateKey, certificateRequest: await createRequestForKey(privateKey) };
}

/** Shows `proof` on the peer port until `ask` is done, so that other nodes can check who has this address. */
export async function whileShowing<T>(
  { peerHost, peerPort }: Config,
  proof: string,
  ask: () => Promise<T>,
): Promise<T> {
  const server = await awaitCallBack({ host: peerHost, port: peerPort }, proof).catch((error: Error) => {
    throw new ConfigError(
      `Can't listen for other nodes on ${peerHost}:${peerPort} (${error.message}). Choose another address or port with --peer-host and --peer-port.`,
    );
  });
  try {
    return await ask();
  } finally {
    await new Promise((resolve) => server.close(resolve));
  }
}

async function pendingJoin(folder: string): Promise<Pending> {
  const path = pathOf(folder, pendingName);
  if (existsSync(path)) return JSON.parse(await readFile(path, "utf8")) as Pending;
  const made = await createNodeKeyAndRequest();
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await saveSecret(path, `${JSON.stringify(made)}\n`);
  return made;
}

function masterKeysIn(text: string): Uint8Array[] {
  const bytes = Buffer.from(text, "base64");
  if (bytes.length === 0 || bytes.length % masterKeyBytes !== 0)
    throw new Error("the cluster sent a key with the wrong length");
  return Array.from({ length: bytes.length / masterKeyBytes }, (_key, at) =>
    bytes.subarray(at * masterKeyBytes, (at + 1) * masterKeyBytes),
  );
}
