/** The program of a process with some of the users. */
import { openChannel } from "#app/processes/channel.ts";
import { Users } from "./users.ts";

const users = new Users();
openChannel(process, () => ({ users }));
process.on("disconnect", () => process.exit());
process.send?.({ type: "started" });
