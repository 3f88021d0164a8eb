/** Uploads and an AI assistant's sign-in through a load balancer that sends each request to another of three nodes, as in docs/operate/cluster.md. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import { request as forward } from "node:http";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Upload } from "tus-js-client";
import { seededRandom } from "#base/random.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { connectAssistant } from "../testing/assistant.ts";
import { openRoundRobin, type RoundRobin } from "../testing/round-robin.ts";
import { type ClusterMember, openTestCluster, type TestCluster } from "../testing/test-cluster.ts";
import { adminEmail } from "../testing/test-node.ts";

/** A sound file, because each node would spend seconds indexing this much text. */
const bytes = Buffer.concat([Buffer.from([0xff, 0xfb, 0x90, 0x00]), seededRandom(22).bytes(3_000_000)]);
const sha256 = createHash("sha256").update(bytes).digest("hex");
const limit = { timeout: 60_000 };

let cluster: TestCluster;
let balancer: RoundRobin;
let courseCount = 0;

before(async () => {
  balancer = await openRoundRobin(() => cluster.members.map(({ addresses }) => addresses.http.url));
  cluster = await openTestCluster({
    environment: { LYCEUM_PUBLIC_URL: `http://127.0.0.1:${balancer.port}` },
  });
  await cluster.add("b");
  await cluster.add("c");
  await cluster.settled(3);
});
after(async () => {
  balancer?.close();
  await cluster?.close();
});

/** Uploads `bytes` in parts, like a browser. Returns the upload's id, and how often it was started. */
function send(options: { readonly beforeRequest?: (url: string) => Promise<void> } = {}) {
  return new Promise<{ readonly uploadId: string; readonly begun: number }>((resolve, reject) => {
    const urls = new Set<string>();
    const upload = new Upload(bytes, {
      endpoint: `http://127.0.0.1:${balancer.port}/api/v1/uploads`,
      headers: { authorization: `Bearer ${cluster.adminToken()}` },
      metadata: { filename: "clouds.mp3" },
      chunkSize: 400_000,
      retryDelays: [50, 200, 500, 1_000, 2_000],
      onUploadUrlAvailable: () => void urls.add(upload.url ?? ""),
      onBeforeRequest: (request) => options.beforeRequest?.(request.getURL()),
      onSuccess: () => resolve({ uploadId: upload.url?.split("/").at(-1) ?? "", begun: urls.size }),
      onError: reject,
    });
    upload.start();
  });
}

async function courseId(): Promise<string> {
  const input = { title: "Weather", code: `WEA-${++courseCount}`, term: "Winter" };
  return ((await cluster.admin()("courses.createCourse", input)) as { courseId: string }).courseId;
}

test(
  "an upload whose requests reach a different node each time arrives whole, and any node uses it",
  limit,
  async () => {
    const { uploadId, begun } = await send();
    assert.equal(begun, 1);
    assert.equal(new Set(balancer.served).size, 3);
    for (const member of cluster.members) {
      const upload = await member.node.kernel.services.blobs.upload(uploadId);
      assert.equal(upload?.finished?.sha256, sha256, member.name);
    }
    const course = await courseId();
    for (const member of cluster.members)
      await cluster.admin([member])("materials.courseMaterialUpload", {
        courseId: course,
        title: `through ${member.name}`,
        uploadId,
      });
  },
);

test(
  "an AI assistant signs in although each step reaches another node, and its refresh token works once",
  limit,
  async (context) => {
    const url = `http://127.0.0.1:${balancer.port}`;
    const course = await courseId();
    await cluster.admin()("courses.enrollPerson", {
      courseId: course,
      email: adminEmail,
      role: "instructor",
    });
    const { client, kept, use } = await connectAssistant(url, async ({ searchParams: query }) => {
      const { code } = (await cluster.admin(cluster.members.slice(2))("identity.authorizeAssistant", {
        clientId: query.get("client_id"),
        redirectUri: query.get("redirect_uri"),
        resource: query.get("resource"),
        codeChallenge: query.get("code_challenge"),
        courseIds: [course],
      })) as { code: string };
      return new URLSearchParams({ code, iss: url });
    });
    context.after(() => client.close());
    for (const _ of cluster.members)
      assert.partialDeepStrictEqual(await use("assistants_list_taught_courses"), {
        courses: [{ courseId: course }],
      });
    const body = new URLSearchParams({
      grant_type: "refresh_token",
      client_id: kept.client?.client_id ?? "",
      refresh_token: kept.tokens?.refresh_token ?? "",
    });
    const answers = await Promise.all(
      cluster.members.map(({ addresses }) =>
        fetch(`${addresses.http.url}/oauth/token`, { method: "POST", body }),
      ),
    );
    assert.deepEqual(answers.map(({ status }) => status).sort(), [200, 400, 400]);
  },
);

test("whoever comes back through another node takes over from a line that hangs", limit, async () => {
  const [first, second, third] = cluster.members as [ClusterMember, ClusterMember, ClusterMember];
  const headers = { authorization: `Bearer ${cluster.adminToken()}`, "tus-resumable": "1.0.0" };
  const begun = await fetch(`${first.addresses.http.url}/api/v1/uploads`, {
    method: "POST",
    headers: { ...headers, "upload-length": String(bytes.length) },
  });
  const path = begun.headers.get("location") ?? "";
  const patch = { ...headers, "content-type": "application/offset+octet-stream" };
  const hanging = forward(new URL(path, second.addresses.http.url), {
    method: "PATCH",
    headers: { ...patch, "upload-offset": "0", "content-length": String(bytes.length) },
  });
  hanging.on("error", () => {});
  hanging.write(bytes.subarray(0, 2_000_000));
  // The first part goes through two nodes. This file shows that it has arrived.
  const part = join(dataPathsOf(first.config).blobs, "uploads", `${path.split("/").at(-1)}.part`);
  while (((await stat(part).catch(() => null))?.size ?? 0) < 1_000_000) await sleep(10);
  const atThird = new URL(path, third.addresses.http.url);
  const head = await fetch(atThird, { method: "HEAD", headers });
  const offset = Number(head.headers.get("upload-offset"));
  assert.ok(offset >= 1_000_000, `${offset} bytes were kept`);
  const rest = await fetch(atThird, {
    method: "PATCH",
    headers: { ...patch, "upload-offset": String(offset) },
    body: bytes.subarray(offset),
  });
  assert.deepEqual([rest.status, rest.headers.get("upload-offset")], [204, String(bytes.length)]);
  hanging.destroy();
  const gone = await fetch(new URL(path, second.addresses.http.url), { method: "DELETE", headers });
  assert.equal(gone.status, 204);
  assert.equal(
    (await fetch(new URL(path, first.addresses.http.url), { method: "HEAD", headers })).status,
    404,
  );
});

test(
  "when the node that holds the beginning dies, the client hears so and begins again by itself",
  limit,
  async () => {
    let holder: ClusterMember | undefined;
    const { uploadId, begun } = await send({
      async beforeRequest(url) {
        const id = url.split("/").at(-1) ?? "";
        if (holder !== undefined || id === "uploads") return;
        const paths = cluster.members.map(({ config }) =>
          join(dataPathsOf(config).blobs, "uploads", `${id}.json`),
        );
        const index = paths.findIndex((path) => existsSync(path));
        holder = cluster.members[index];
        if (holder !== undefined) await cluster.stop(holder);
      },
    });
    assert.equal(begun, 2);
    assert.ok(holder !== undefined);
    const [left] = cluster.members as [ClusterMember];
    assert.equal((await left.node.kernel.services.blobs.upload(uploadId))?.finished?.sha256, sha256);
  },
);
