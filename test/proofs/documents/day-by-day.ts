/** What operators do with the running cluster: the rest of cluster.md, and update.md. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { check, done, until, untilWell } from "./checks.ts";
import { follow } from "./follow.ts";
import type { Machine } from "./machine.ts";
import { blockOf, textOf } from "./page.ts";
import { program, unpackProgram, writeCertificate } from "./preparations.ts";
import type { Shell } from "./shell.ts";

const page = "docs/operate/cluster.md";
const nextVersion = "99.0.0";
export const certifiedNames = ["", "a.", "b.", "c."].map((node) => `${node}school.example`);

export interface Node {
  readonly machine: Machine;
  readonly shell: Shell;
}

/** The admin is signed in on `a`, which also has the packages for clients in `program`. */
export type Nodes = Readonly<Record<"a" | "b" | "c", Node>>;

export function readDayByDay({ a, b, c }: Nodes): Promise<string[]> {
  return check(page, {
    async "lyceum works for users who didn't install it"() {
      for (const user of ["lyceum", "nobody"])
        assert.match(await done(a.shell, `sudo -u ${user} /opt/lyceum/bin/lyceum.js --help`), /doctor/);
    },
    async "the gRPC example reaches the nodes with their certificate"() {
      writeFileSync(a.machine.path(`${program}/example.mjs`), grpcExample());
      assert.match(await done(a.shell, `(cd ${program} && node example.mjs)`), /^UNAUTHENTICATED/);
    },
    async "each metric to alert on exists"() {
      const metrics = await done(
        a.shell,
        "curl -sS --cacert ~/cert.pem 'https://{a,b,c}.school.example/metrics'",
      );
      const table = textOf("docs/operate/monitoring.md");
      const [, rows = ""] = /\| everywhere \|(.*)\| PostgreSQL \|/s.exec(table) ?? [];
      const named = rows.match(/\blyceum_\w+/g);
      assert.deepEqual(
        named?.filter((name) => !metrics.includes(`\n${name} `)),
        [],
      );
    },
    async "doctor finds the service's data, and names a key that it can't read"() {
      assert.match(
        await done(b.shell, "lyceum doctor"),
        /lyceum is readable.*Port 443 \(HTTP\) is used by this school/s,
      );
      await done(b.shell, "chown root /var/lib/lyceum/master.key");
      const { status, said } = await b.shell.run("lyceum doctor");
      await done(b.shell, "chown lyceum /var/lib/lyceum/master.key");
      assert.equal(status, 1);
      assert.match(said, /^ERROR .*chown lyceum \S+master\.key/m);
      assert.doesNotMatch(said, /^ok .*master key/m);
    },
    async "doctor tells a forbidden port from a taken one"() {
      const { said } = await b.shell.run("lyceum doctor --data /tmp/none --host 10.0.0.2 --http-port 80");
      assert.match(said, /can't use port 80 .*Port 50051 \(gRPC\) is used by another program/s);
    },
    async "a new certificate is served after a reload; status, doctor and a metric count its days"() {
      const install = (from: string) =>
        done(b.shell, `cp ${from}/{cert,key}.pem /etc/lyceum/ && systemctl reload lyceum`);
      await writeCertificate(b.shell, "/tmp", certifiedNames, 5);
      await install("/tmp");
      try {
        await until(
          b.shell,
          "curl -sS --cacert /tmp/cert.pem https://b.school.example/metrics",
          /^lyceum_tls_certificate_days_left [45]\b/m,
        );
        await until(a.shell, "lyceum cluster status", /certificate of b expires in 4 days/);
        assert.match((await b.shell.run("lyceum doctor")).said, /^WARN .*valid for 4 more days/m);
      } finally {
        await install("~");
      }
    },
    async "each node restarts cleanly"() {
      for (const { shell } of [a, b, c]) {
        await done(shell, "systemctl restart lyceum");
        await until(shell, "journalctl --unit=lyceum --output=cat", /"msg":"stopped"/);
        await untilWell(a.shell);
      }
    },
    async "leadership is handed over"() {
      await done(a.shell, "lyceum cluster transfer c --yes");
      await until(a.shell, "lyceum cluster status", /leader: c/);
    },
  });
}

/** The page's example, with what it leaves to the reader. Only a node can refuse the call as unauthenticated. */
function grpcExample(): string {
  return `import { readFileSync } from "node:fs";
    import grpc from "@grpc/grpc-js";
    import { loadSync } from "@grpc/proto-loader";
    const definition = loadSync("lyceum/v1/courses_service.proto", { includeDirs: ["proto"] });
    const { CoursesService } = grpc.loadPackageDefinition(definition).lyceum.v1;
    const credentials = grpc.credentials.createSsl(readFileSync("/etc/lyceum/cert.pem"));
    ${blockOf(page, "js")}
    client.ListCourses({}, (error) => {
      console.log(grpc.status[error.code], error.details);
      client.close();
    });`;
}

/** Updates one node and undoes it. The new release is this one with another number. */
export async function readUpdate({ a: { machine, shell } }: Nodes): Promise<string[]> {
  const update = "docs/operate/update.md";
  const faults = await follow(update, shell, [
    {
      begins: "lyceum cluster status",
      before: () =>
        until(shell, "lyceum cluster status", /( (leader|voter) .*){3}(All is well|Update the next node)/s),
    },
    {
      begins: "sudo mkdir /opt/lyceum-next",
      async after() {
        unpackProgram(machine, "/opt/lyceum-next");
        await done(shell, `npm pkg set version=${nextVersion}`);
      },
    },
  ]);
  const back = await check(update, {
    "the old version runs again": async () => assert.ok(!(await untilWell(shell)).includes(nextVersion)),
  });
  return [...faults, ...back];
}

/** Leaves only `a`. */
export function readRemoving({ a, c }: Nodes): Promise<string[]> {
  return check(page, {
    async "one node leaves, and another is removed"() {
      await done(c.shell, "lyceum cluster leave --yes");
      await done(a.shell, "lyceum cluster remove b --yes");
      await until(a.shell, "lyceum cluster status", /VERSION\na .*\n\nAll is well/);
    },
  });
}
