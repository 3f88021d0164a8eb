/** The program of a process with some of the users. Its arguments are the addresses that they send from. */
import { openChannel } from "#app/processes/channel.ts";
import { Users } from "./users.ts";

const users = new Users(process.argv.slice(2));
openChannel(process, () => ({ users }));
process.on("disconnect", () => process.exit());
process.send?.({ type: "started" });
