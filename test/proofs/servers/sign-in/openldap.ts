/** A real OpenLDAP that only takes passwords over TLS. Needs OpenSSL for its certificate. */
import { execFileSync } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isListening, startChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { freePorts } from "#base/free-ports.ts";

export const directoryPassword = "the password in the directory";
const suffix = "dc=school,dc=example";
export const staffDn = `cn=staff,${suffix}`;

const entries = `dn: ${suffix}
objectClass: domain
dc: school

dn: cn=lyceum,${suffix}
objectClass: person
cn: lyceum
sn: service
userPassword: the service's password

dn: uid=omar,${suffix}
objectClass: inetOrgPerson
uid: omar
cn: Omar Farouk
sn: Farouk
mail: omar@school.example
memberOf: ${staffDn}
userPassword: ${directoryPassword}
`;

/** Debian's layout, from wherever its package was unpacked. */
export async function openLdap(folder: string, cleanUp: AsyncDisposableStack) {
  const { slapd } = findPrograms(["slapd"]);
  const root = join(dirname(slapd), "../..");
  const [config, data, cert, key, ldif] = ["slapd.conf", "ldap", "cert.pem", "key.pem", "people.ldif"].map(
    (name) => join(folder, name),
  ) as [string, string, string, string, string];
  const subject = ["-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"];
  execFileSync(
    "openssl",
    ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", cert, ...subject],
    {
      stdio: "ignore",
    },
  );
  await mkdir(data);
  await writeFile(ldif, entries);
  const lines = [
    ...["core", "cosine", "inetorgperson"].map((name) => `include ${root}/etc/ldap/schema/${name}.schema`),
    `modulepath ${root}/usr/lib/ldap`,
    "moduleload back_mdb",
    "moduleload memberof",
    `TLSCertificateFile ${cert}`,
    `TLSCertificateKeyFile ${key}`,
    "security simple_bind=128",
    // Like Active Directory, it accepts a name without a password.
    "allow bind_anon_dn",
    "database mdb",
    `suffix ${suffix}`,
    `directory ${data}`,
  ];
  await writeFile(config, `${lines.join("\n")}\n`);
  execFileSync(slapd, ["-T", "add", "-f", config, "-l", ldif]);
  const [port = 0, securePort] = await freePorts(2);
  const server = startChildServer({
    name: "OpenLDAP",
    command: [
      slapd,
      "-d",
      "0",
      "-f",
      config,
      "-h",
      `ldap://127.0.0.1:${port} ldaps://127.0.0.1:${securePort}`,
    ],
    logFile: join(folder, "slapd.log"),
    isReady: () => isListening(port),
  });
  cleanUp.defer(async () => void (await server.stop()));
  await server.ready();
  return {
    startTlsUrl: `ldap://localhost:${port}`,
    tlsUrl: `ldaps://localhost:${securePort}`,
    caCertificate: await readFile(cert, "utf8"),
    bindDn: `cn=lyceum,${suffix}`,
    bindPassword: "the service's password",
    baseDn: suffix,
    stop: server.stop,
  };
}
