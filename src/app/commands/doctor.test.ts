/** What `lyceum doctor` says about ports. Its other findings are tested with backups and the master key. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { readConfig } from "../settings/config.ts";
import { withoutModel } from "../testing/environment.ts";
import { examine } from "./doctor.ts";

test("a port in use is only blamed on another program if the node can't be running", async (t) => {
  const data = await mkdtemp(join(tmpdir(), "lyceum-doctor-"));
  const database = await createTestDatabase();
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(async () => {
    server.close();
    await database.drop();
    await rm(data, { recursive: true });
  });
  const { port } = server.address() as AddressInfo;
  const flags = { data, host: "127.0.0.1", "http-port": String(port), "grpc-port": "0" };
  const { config } = readConfig({ flags, environment: withoutModel, file: null });
  const saidWith = async (databaseUrl: string | null) =>
    (await examine({ ...config, databaseUrl })).find(({ message }) => message.startsWith("Port"))?.message;

  assert.match((await saidWith(null)) ?? "", /used by another program/);
  assert.match((await saidWith(database.url)) ?? "", /fine if this node is running/);
});
