/** Follows the pages, in separate namespaces: `read-all.ts FOLDER sample|all|PAGES`. */
import { followed } from "./follow.ts";
import { openNetwork, startMachine } from "./machine.ts";
import { readBackup, readOnOneMachine } from "./one-machine.ts";
import { commandsOf, operatingPages, repository } from "./page.ts";
import { program, unpackProgram } from "./preparations.ts";
import { readOnThreeMachines } from "./three-machines.ts";

const notFollowed = {
  "docs/operate/update.md": "it swaps the installed program for another release; not done yet",
};

const [folder = "", extent = "all"] = process.argv.slice(2);
openNetwork(folder, ["10.0.0.1", "10.0.0.2", "10.0.0.3"]);
const laptop = await startMachine("laptop", `${folder}/laptop`);
const faults: string[] = [];
if (extent === "all") {
  unpackProgram(laptop, program);
  faults.push(...(await readOnOneMachine(laptop)), ...(await readOnThreeMachines(folder, laptop)));
  const forgotten = operatingPages().filter(
    (page) => commandsOf(page).length > 0 && !followed.has(page) && !(page in notFollowed),
  );
  for (const [page, why] of Object.entries(notFollowed)) console.log(`  ${page}: not followed: ${why}`);
  faults.push(...forgotten.map((page) => `${page} has commands, and nobody follows it.`));
} else {
  // The program as installed on this machine.
  laptop.borrow(repository, program);
  faults.push(...(await readBackup(laptop)));
}
for (const each of faults) console.error(`\n${each}`);
process.exit(faults.length === 0 ? 0 : 1);
