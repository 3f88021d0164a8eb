/** Two nodes on real PostgreSQL and SeaweedFS share their files, and get through the storage's faults. */
import assert from "node:assert/strict";
import { hash, randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { Readable } from "node:stream";
import { mock } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { openBucket } from "#app/open-blobs.ts";
import { present } from "#base/assert.ts";
import { hourMs } from "#base/time-units.ts";
import { parseStorageAddress } from "#engines/blobs/bucket/address.ts";
import type { ProofOptions } from "../run.ts";
import { credentials, type Engines, renewedCredentials, startEngines } from "./storage/engines.ts";
import { launch, recording, signIn, startNode } from "./storage/nodes.ts";

export const hasSample = false;

const newFile = (bytes = 50_000) => recording(randomBytes(bytes));

export async function prove({ print }: ProofOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const engines = await startEngines(cleanUp);
  const { folder, proxy } = engines;
  const credentialsFile = join(folder, "credentials");
  const saveCredentials = (keys: typeof credentials) =>
    writeFile(
      credentialsFile,
      `[default]\naws_access_key_id=${keys.AWS_ACCESS_KEY_ID}\naws_secret_access_key=${keys.AWS_SECRET_ACCESS_KEY}\n`,
    );
  await saveCredentials(credentials);
  const settings = (node: string) => ({
    LYCEUM_DATA: join(folder, node),
    LYCEUM_MASTER_KEY: join(folder, "master.key"),
    LYCEUM_DATABASE_URL: database,
    LYCEUM_BLOBS_URL: `${engines.bucketUrl("school")}&downloads=direct`,
    AWS_ACCESS_KEY_ID: undefined,
    AWS_SHARED_CREDENTIALS_FILE: credentialsFile,
  });
  const database = await engines.newDatabase("school");

  const first = await startNode(cleanUp, settings("a"));
  await first.lineWith("They all have the password");
  const second = await startNode(cleanUp, settings("b"));
  await second.lineWith("has joined the school");
  print("npm start created the bucket and the demo school, and a second node joined");

  const [a, b] = [first.url, second.url];
  const admin = await signIn(a);
  const courseId = await admin.createCourse(a, "S3-1");
  const large = newFile(40 * 1024 ** 2);
  const uploadId = await admin.beginUpload(a, large);
  assert.equal((await admin.append(a, uploadId, 0, large.subarray(0, 1_000))).status, 204);
  assert.equal((await admin.append(b, uploadId, 1_000, large.subarray(1_000, 2_000))).status, 204);
  assert.equal((await admin.append(a, uploadId, 2_000, large.subarray(2_000))).status, 204);
  const largeId = await admin.attach(b, courseId, uploadId);
  const [small, uncached, halfSent] = [newFile(), newFile(), newFile()];
  const smallId = await admin.addFile(a, courseId, small);
  const uncachedId = await admin.addFile(a, courseId, uncached);
  const halfId = await admin.beginUpload(a, halfSent);
  await admin.append(a, halfId, 0, halfSent.subarray(0, 20_000));
  await first.stop("SIGKILL");
  await admin.demandFile(b, largeId, large);
  await admin.demandFile(b, smallId, small);
  await admin.append(b, halfId, 20_000, halfSent.subarray(20_000));
  await admin.demandFile(b, await admin.attach(b, courseId, halfId), halfSent);
  print("after the first node was killed, the second served its files and finished its upload");

  const headers = { "sec-fetch-mode": "no-cors", "sec-fetch-dest": "audio" };
  const address = await admin.fileUrl(b, largeId);
  const redirect = await new Promise<IncomingMessage>((resolve) => get(address, { headers }, resolve));
  const link = present(redirect.resume().headers.location, "a player is sent to the bucket");
  const played = await fetch(link, { headers: { range: "bytes=10-19" } });
  assert.deepEqual(Buffer.from(await played.arrayBuffer()), large.subarray(10, 20));
  assert.equal(played.headers.get("content-type"), "audio/mpeg");
  assert.match(played.headers.get("content-disposition") ?? "", /^attachment; filename="talk.mp3"/);
  assert.equal((await fetch(link.replace("audio%2Fmpeg", "text%2Fhtml"))).status, 403);
  print("a player gets a link to the bucket, with our type and name, which can't be changed");

  async function demandRefusal(asked: Promise<Response>, words: RegExp): Promise<number> {
    const startedAt = performance.now();
    const response = await asked;
    assert.equal(response.status, 503);
    assert.ok(response.headers.has("retry-after"));
    assert.match(await response.text(), words);
    return Math.round(performance.now() - startedAt);
  }
  proxy.fault = "gone";
  const sending = admin.addFile(b, courseId, newFile());
  await sleep(1_000);
  proxy.fault = null;
  await sending;
  print("storage gone for a second: an upload waited and succeeded");

  proxy.fault = "gone";
  const waiting = newFile();
  const waitingId = await admin.beginUpload(b, waiting);
  const firstMs = await demandRefusal(
    admin.append(b, waitingId, 0, waiting),
    /Files aren't available right now/,
  );
  const laterMs = await demandRefusal(
    fetch(await admin.fileUrl(b, uncachedId)),
    /Files aren't available right now/,
  );
  await admin.demandFile(b, smallId, small);
  await admin.createCourse(b, "S3-2");
  const doctor = () => launch(cleanUp, ["doctor"], settings("b")).ended;
  assert.match((await doctor()).output, /ERROR s3:\/\/school at .* doesn't answer/);
  proxy.fault = null;
  await admin.demandFile(b, uncachedId, uncached);
  await second.lineWith("the file storage works again");
  print(
    `storage gone: 503 after ${firstMs} ms, then after ${laterMs} ms; cached files and the rest work; it recovers`,
  );

  proxy.fault = { status: 507, code: "XMinioStorageFull", matches: /^PUT/ };
  await demandRefusal(admin.append(b, waitingId, 0, waiting), /file storage is full/);
  await admin.demandFile(b, largeId, large);
  print("storage full: uploads are refused, downloads work");

  proxy.fault = { status: 400, code: "ExpiredToken", matches: /Credential=first/ };
  await demandRefusal(admin.append(b, waitingId, 0, waiting), /Files aren't available right now/);
  await second.lineWith("refuses the credentials");
  await saveCredentials(renewedCredentials);
  assert.equal((await admin.append(b, waitingId, 0, waiting)).status, 204);
  proxy.fault = null;
  print("expired credentials: refused, and renewed ones are used without a restart");

  const checked = await admin.send(b, "system/check-files", {
    method: "POST",
    headers: { accept: "text/event-stream" },
  });
  assert.match(await checked.text(), /"problems":0/);
  assert.match((await doctor()).output, /ok +\d+ files in s3:\/\/school/);
  const astray = { ...settings("c"), LYCEUM_BLOBS_URL: engines.bucketUrl("school/other") };
  const refused = await launch(cleanUp, ["serve", "--web-root", folder], astray).ended;
  assert.match(refused.output, /This node doesn't see the school's files/);
  print("check-files and doctor find nothing wrong; a node with other storage refuses to start");

  const backup = join(folder, "school.backup");
  assert.match(
    (await launch(cleanUp, ["backup", backup], settings("b")).ended).output,
    /Everything was checked/,
  );
  const copy = { ...settings("copy"), LYCEUM_DATABASE_URL: await engines.newDatabase("copy") };
  assert.match((await launch(cleanUp, ["restore", backup], copy).ended).output, /Everything was checked/);
  const restored = await startNode(cleanUp, copy, "serve");
  assert.equal((await fetch(`${restored.url}/readyz`)).status, 503, "a restored school starts closed");
  await (await signIn(restored.url)).demandFile(restored.url, largeId, large);
  assert.doesNotMatch(restored.output() + (await doctor()).output, /another copy/i);
  print("a backup of the running school was restored into another database and the same bucket");

  await proveBucket(engines, print);
}

async function proveBucket(engines: Engines, print: ProofOptions["print"]): Promise<void> {
  Object.assign(process.env, credentials);
  const address = present(
    parseStorageAddress(`${engines.bucketUrl("school")}&downloads=direct`),
    "it is valid",
  );
  const bucket = await openBucket(address, () => {});
  const bytes = randomBytes(100);
  const content = { bytes: 100, sha256: hash("sha256", bytes), open: () => Readable.from([bytes]) };
  let opened = 0;
  const changing = () => Readable.from([opened++ === 0 ? bytes : randomBytes(100)]);
  await assert.rejects(bucket.put("flipped", { ...content, open: changing }), { problem: /BadDigest/ });
  assert.equal(await bucket.stat("flipped"), null);
  print("the storage refuses bytes that changed on the way");

  mock.timers.enable({ apis: ["Date"], now: Date.now() + 3 * hourMs });
  try {
    await bucket.put("skewed", content);
    const link = await bucket.link?.("skewed", { contentType: "text/plain", contentDisposition: "inline" });
    assert.equal((await fetch(link ?? "")).status, 200);
  } finally {
    mock.timers.reset();
    bucket.close();
  }
  print("a node whose clock is 3 hours ahead stores files and makes links that work");
}
