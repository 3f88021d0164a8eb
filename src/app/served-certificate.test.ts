import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { type TestContext } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { dayMs } from "#base/time-units.ts";
import { openServedCertificate } from "./served-certificate.ts";
import { selfSigned } from "./testing/self-signed.ts";

async function setUp(t: TestContext, days: number) {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-certificate-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const files = { cert: join(folder, "cert.pem"), key: join(folder, "key.pem") };
  const clock = new ManualClock();
  const lines: string[] = [];
  const first = await selfSigned(clock.now(), days);
  await writeFile(files.cert, first.cert);
  await writeFile(files.key, first.key);
  const served = await openServedCertificate({
    ...{ files, clock },
    log: (level, message) => void lines.push(`${level} ${message}`),
  });
  t.after(() => served.close());
  const used: string[] = [];
  served.onChange(({ cert }) => used.push(cert));
  return { files, clock, lines, first, served, used };
}

test("a renewed certificate is used without a restart, once both of its files have changed", async (t) => {
  const { files, clock, lines, first, served, used } = await setUp(t, 60);
  const second = await selfSigned(clock.now(), 90);
  await writeFile(files.cert, second.cert);
  await served.reload();
  await served.reload();
  assert.equal(served.pair.cert, first.cert);
  assert.deepEqual(lines, ["error the new TLS certificate can't be used, so the old one stays in use"]);
  await writeFile(files.key, second.key);
  await served.reload();
  assert.deepEqual(used, [second.cert]);
  assert.equal(Math.round((served.expiresAt() - clock.now()) / dayMs), 90);
});

test("an expiring certificate is reported once a day, an expired one as an error", async (t) => {
  const { clock, lines, served } = await setUp(t, 2);
  await served.reload();
  assert.deepEqual(lines, ["warn the TLS certificate expires soon: renew it"]);
  clock.advance(3 * dayMs);
  await served.reload();
  assert.equal(lines.at(-1), "error the TLS certificate has expired, so browsers reject this server");
});

test("files that cannot be used are refused at the start, with the reason", async (t) => {
  const { files, clock } = await setUp(t, 60);
  const open = (cert: string, key: string) =>
    openServedCertificate({ files: { cert, key }, clock, log: () => undefined });
  await assert.rejects(open(files.cert, `${files.key}.missing`), /Can't read the file for .*tls-key: ENOENT/);
  await assert.rejects(open(files.key, files.key), /must contain a certificate and its private key/);
});
