/** The steps that the chart has to pass in both of its sizes. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { CannotRun } from "../../needs.ts";
import { steadyLoad } from "./clients.ts";
import { duration } from "./commands.ts";
import type { Namespace } from "./namespace.ts";
import { newSchoolJourney } from "./new-school.ts";

/** An image that every node of the cluster can pull. */
export function requireImage(): string {
  const image = process.env.PROOF_IMAGE;
  if (!image)
    throw new CannotRun(
      "Set PROOF_IMAGE to REPOSITORY:TAG of an image that the cluster in KUBECONFIG can pull.",
    );
  return image;
}

/** Checks that the chart says what to do without the secret, then does that. */
export async function addMissingMasterKey(namespace: Namespace, values: readonly string[]): Promise<void> {
  await assert.rejects(namespace.deploy(...values), /has no master-key.*kubectl create secret/);
  await namespace.createSecret("lyceum-master-key", { "master-key": randomBytes(32).toString("base64") });
}

/** Tests the release and sets up its school. */
export async function setUpSchool(namespace: Namespace, print: (line: string) => void) {
  await namespace.helm("test", "lyceum");
  const token = await namespace.forward((url) => newSchoolJourney(url, namespace.log));
  print("helm test passes, and a new school can be set up, read a scan, search and answer");
  return {
    token,
    /** Fails if any request does during `action`. */
    async underLoad(what: string, action: () => Promise<unknown>): Promise<void> {
      let took = "";
      const target = { url: "http://lyceum:8080", token };
      const { requests, failures, slowestMs } = await namespace.whileRunning(steadyLoad, target, async () => {
        took = await duration(action);
      });
      print(
        `${what}: ${took}, ${requests} requests, ${failures.length} failed, the slowest took ${slowestMs} ms`,
      );
      assert(requests > 0);
      assert.deepEqual(failures, []);
    },
  };
}
