/** The program of a process with one crowd. */
import { openChannel } from "#app/processes/channel.ts";
import { Crowd } from "./crowd.ts";

const crowd = new Crowd();
openChannel(process, () => ({ crowd }));
process.on("disconnect", () => process.exit());
process.send?.({ type: "started" });
