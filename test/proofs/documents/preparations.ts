/** What the reader needs before or during a page without a command for it: the program, a certificate. */
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { pebbleDirectory, pebbleRootUrl, pebbleSettings } from "../servers/https/pebble.ts";
import { done } from "./checks.ts";
import type { Machine } from "./machine.ts";
import { repository } from "./page.ts";
import type { Shell } from "./shell.ts";

/** The program's folder for a new reader. */
export const program = "/home/reader/lyceum";
export const password = "seven quiet otters";
export const typedPassword = `${password}\n`;

/** Sets the password of the demo school, because `npm start` would create a random one. */
export async function openTerminal(machine: Machine): Promise<Shell> {
  const shell = await machine.login();
  const alias = `alias lyceum=${program}/bin/lyceum.js`;
  await shell.run(`cd ${program}; export LYCEUM_DEMO_PASSWORD='${password}'; ${alias}`);
  return shell;
}

/** "Unpack the release, or clone it, here": the files of this checkout, changes included. */
export function unpackProgram(machine: Machine, folder: string): void {
  const target = machine.path(folder);
  mkdirSync(target, { recursive: true });
  const files = "git ls-files -z --cached --others --exclude-standard";
  const copy = `${files} | tar --create --null --ignore-failed-read --files-from=- | tar --extract --directory='${target}'`;
  const { status, stderr } = spawnSync("bash", ["-c", copy], { cwd: repository, encoding: "utf8" });
  if (status !== 0) throw new Error(`The program cannot be copied: ${stderr}`);
}

/** Sets up a new school with the link that it prints, like a browser. */
export async function setUpSchool(shell: Shell, server: string, printed: string): Promise<void> {
  const token = /\/set-up#([\w.~-]+)/.exec(printed)?.[1];
  const person = '--name "The admin" --email you@school.example --school-name "A school"';
  const words = `lyceum identity set-up-school --server ${server} --set-up-token ${token} ${person}`;
  const { status, said } = await shell.run(words, typedPassword);
  if (status !== 0) throw new Error(`The school cannot be set up: ${said}`);
}

/** Pebble's own certificate, and the root of those that it issues. */
const trusted = "/etc/pebble/trusted.pem";

/** The variables that make Lyceum use Pebble, as words for a shell. */
export const withPebble = `NODE_EXTRA_CA_CERTS=${trusted} LYCEUM_ACME_DIRECTORY=${pebbleDirectory}`;

/** Starts Pebble in the place of Let's Encrypt, as the unit `pebble`, and points school.example to this machine. */
export async function startPebble(machine: Machine, shell: Shell): Promise<void> {
  const folder = "/etc/pebble";
  mkdirSync(machine.path(folder));
  writeFileSync(machine.path(`${folder}/pebble.json`), pebbleSettings(folder, 90 * 86_400));
  await writeCertificate(shell, folder, ["localhost"]);
  await done(shell, `printf '127.0.0.1 localhost\\n10.0.0.1 school.example\\n' >>/etc/hosts`);
  await done(
    shell,
    `systemd-run --unit=pebble --setenv=PEBBLE_VA_NOSLEEP=1 pebble -config ${folder}/pebble.json`,
  );
  const root = `curl --silent --retry 5 --retry-connrefused --cacert ${folder}/cert.pem ${pebbleRootUrl}`;
  await done(shell, `${root} | cat - ${folder}/cert.pem >${trusted}`);
}

/** Creates `cert.pem` and `key.pem` in the folder, like a certificate authority. */
export async function writeCertificate(
  shell: Shell,
  folder: string,
  names: readonly string[],
  days = 90,
): Promise<void> {
  const { status, said } = await shell.run(
    `openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -days ${days} -subj /CN=${names[0]} \
      -addext subjectAltName=${names.map((name) => `DNS:${name}`).join(",")} -keyout ${folder}/key.pem -out ${folder}/cert.pem`,
  );
  if (status !== 0) throw new Error(`There is no certificate: ${said}`);
}
