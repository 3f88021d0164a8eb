/** Follows the pages, in separate namespaces: `read-all.ts FOLDER sample|server|cluster|all`. */
import { proxyAddress, visitorAddress } from "./behind-nginx.ts";
import { followed } from "./follow.ts";
import { openNetwork, startMachine } from "./machine.ts";
import { readBackup, readOnOneMachine } from "./one-machine.ts";
import { readOnOneServer } from "./one-server.ts";
import { commandsOf, operatingPages, repository } from "./page.ts";
import { program, unpackProgram } from "./preparations.ts";
import { readOnThreeMachines } from "./three-machines.ts";

const notFollowed: Readonly<Record<string, string>> = {
  "docs/operate/containers.md": "see the proofs image and compose",
  "docs/operate/kubernetes.md": "see the proofs kubernetes-*",
  "docs/operate/install.md":
    "the proof release installs the package, but only a published one has a signature",
  "docs/operate/load-test.md": "it needs a large school and a second machine",
};

const [folder = "", extent = "all"] = process.argv.slice(2);
openNetwork(folder, ["10.0.0.1", "10.0.0.2", "10.0.0.3", proxyAddress, visitorAddress]);
const laptop = await startMachine("laptop", `${folder}/laptop`);
const faults: string[] = [];
if (extent === "all") {
  unpackProgram(laptop, program);
  faults.push(...(await readOnOneMachine(laptop)), ...(await readOnThreeMachines(folder, laptop)));
  faults.push(...(await readOnOneServer(folder)));
  for (const [page, why] of Object.entries(notFollowed)) console.log(`  ${page}: not run: ${why}`);
  const forgotten = operatingPages().filter(
    (page) => commandsOf(page).length > 0 && !followed.has(page) && !(page in notFollowed),
  );
  faults.push(...forgotten.map((page) => `${page} has commands, and nobody follows it.`));
} else if (extent === "server") {
  await laptop.turnOff();
  faults.push(...(await readOnOneServer(folder)));
} else {
  // The program as installed on this machine.
  laptop.borrow(repository, program);
  faults.push(...(await (extent === "cluster" ? readOnThreeMachines(folder, laptop) : readBackup(laptop))));
}
for (const each of faults) console.error(`\n${each}`);
process.exit(faults.length === 0 ? 0 : 1);
