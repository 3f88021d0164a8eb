/** The image runs the demo school read-only and without root, and explains bad volumes. Needs Docker, or Podman as `docker`. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readdirSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { answers } from "#app/cluster/local/child-server.ts";
import { keptFolder, unpack } from "#app/releases/kept-school.ts";
import { freePorts } from "#base/free-ports.ts";
import type { ProofOptions } from "../run.ts";
import { type Command, command, duration, imageToProve } from "./containers/commands.ts";
import { demoJourney, until } from "./release/demo-journey.ts";

export const hasSample = false;

const password = "only for this proof";
const name = `lyceum-proof-${randomBytes(3).toString("hex")}`;
const lockedDown = [
  ...["--read-only", "--tmpfs=/tmp", "--cap-drop=ALL", "--security-opt=no-new-privileges"],
  "--env=LYCEUM_TRUSTED_PROXIES=192.0.2.0/24",
];
const volume = `--volume=${name}:/data`;

export async function prove({ print }: ProofOptions): Promise<void> {
  const [docker, image] = [command("docker"), await imageToProve()];
  print(`${Math.round(Number(await docker("image", "inspect", "--format={{.Size}}", image)) / 1e6)} MB`);
  for (const step of [runDemo, refuseBadVolumes, openLastRelease])
    try {
      await step(docker, image, print);
    } finally {
      // A step may have failed before it created these.
      await docker("rm", "--force", "--volumes", name).catch(() => {});
      await docker("volume", "rm", name).catch(() => {});
    }
}

type Step = (docker: Command, image: string, print: ProofOptions["print"]) => Promise<void>;

/** Starts the school in the volume, and returns its address once it's ready. */
async function serve(docker: Command, ...words: string[]): Promise<string> {
  const [port] = await freePorts(1);
  await docker(
    "run",
    "--detach",
    `--name=${name}`,
    `--publish=127.0.0.1:${port}:8080`,
    volume,
    ...lockedDown,
    ...words,
  );
  await until("the node is ready", () => answers(`http://127.0.0.1:${port}/readyz`), 100);
  return `http://127.0.0.1:${port}`;
}

async function stopCleanly(docker: Command): Promise<void> {
  await docker("stop", "-t", "30", name);
  assert.equal(await docker("inspect", "--format={{.State.ExitCode}}", name), "0");
  assert.doesNotMatch(await docker("logs", name), /"level":"error"/);
  await docker("rm", name);
}

const runDemo: Step = async (docker, image, print) => {
  // The demo refuses to listen for other machines, so it's only created here, and then served like any school.
  const demo = ["start", "--host=127.0.0.1", `--demo-password=${password}`, "--demo-size=small"];
  await docker("run", "--detach", `--name=${name}`, volume, ...lockedDown, image, ...demo);
  await until(
    "the demo is created",
    async () => (await docker("logs", name)).includes("demo school is complete"),
    2_000,
  );
  await stopCleanly(docker);

  let url = "";
  const started = await duration(async () => {
    url = await serve(docker, image);
  });
  print(`from docker run until it's ready: ${started}`);
  assert.equal(await docker("exec", name, "id", "-u"), "10001");
  await docker("exec", name, "node", "/opt/lyceum/health-check.mjs");
  await demoJourney({ url, password, print });
  print(`a clean stop: ${await duration(() => stopCleanly(docker))}`);
};

const refuseBadVolumes: Step = async (docker, image, print) => {
  const refusal = (...words: string[]) => docker("run", "--rm", ...lockedDown, ...words, image);
  await assert.rejects(refusal(`${volume}:ro`), /master key .* is missing, and its folder is read-only/);
  await serve(docker, image);
  await stopCleanly(docker);
  await assert.rejects(refusal(`${volume}:ro`), /data folder is full or can't be used/);
  await assert.rejects(refusal(volume, "--env=LYCEUM_MASTER_KEY=/keys/none"), /Put back the file/);
  await assert.rejects(refusal("--tmpfs=/data:size=64k,mode=777"), /data folder is full/);
  await serve(docker, image);
  await stopCleanly(docker);
  print(
    "a read-only volume, a full one and a missing key are explained, and the school starts again afterwards",
  );
};

const openLastRelease: Step = async (docker, image, print) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-image-"));
  try {
    const release = readdirSync(keptFolder).sort().at(-1) ?? "";
    await unpack(join(keptFolder, release), folder);
    const copy = "cp -r /old/data/. /data && chown -R 10001:10001 /data";
    await docker(
      "run",
      "--rm",
      "--user=0",
      `--volume=${folder}:/old:ro`,
      volume,
      "--entrypoint=sh",
      image,
      "-c",
      copy,
    );
    await serve(docker, "--env=LYCEUM_PEERS=127.0.0.1:50061", image);
    assert.match(await docker("logs", name), /created a cluster/);
    assert.match(await docker("exec", name, "lyceum", "backup", "/tmp/school.backup"), /\b7 files/);
    assert.doesNotMatch(await docker("logs", name), /isn't set up yet/);
    await stopCleanly(docker);
    print(`the school in ${release} is upgraded, and becomes the first node of a cluster`);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
};
