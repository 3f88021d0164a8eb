/** A server with an unknown certificate only works with `--ca`. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { trustAuthority } from "./certificates.ts";

const testdata = join(import.meta.dirname, "..", "grpc", "testdata");

test("an authority that the user names is trusted by every connection that follows", async (t) => {
  const [cert, key] = ["localhost.crt", "localhost.key"].map((name) => readFileSync(join(testdata, name)));
  const server = createServer({ cert, key }, (_request, response) => response.end("hello"));
  await new Promise<void>((resolve) => server.listen(0, "localhost", resolve));
  t.after(() => server.close());
  const address = `https://localhost:${(server.address() as AddressInfo).port}`;
  await assert.rejects(fetch(address));

  const folder = mkdtempSync(join(tmpdir(), "lyceum-ca-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const wrong = join(folder, "wrong.pem");
  writeFileSync(wrong, "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
  await assert.rejects(trustAuthority(wrong), /doesn't contain a PEM certificate/);
  await assert.rejects(trustAuthority(join(folder, "none.pem")), /Can't read/);

  await trustAuthority(join(testdata, "localhost.crt"));
  assert.equal(await (await fetch(address)).text(), "hello");
});
