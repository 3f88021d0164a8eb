import { z } from "zod";
import { hourMs } from "#base/time-units.ts";
import type { Database } from "#engines/store/port.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { nameThings } from "#kernel/declare/things.ts";
import { blobsInUse, checkBlob, countBlobsInUse, holdersOf } from "#kernel/files/scrub.ts";
import { operation } from "./schema.ts";

const count = z.int().nonnegative();
/** Progress is sent at most this often, however many files there are. */
const progressStepsMax = 200;

/** Does now what each node does slowly in the background. For after a restore or trouble with a disk. */
export const checkFiles = operation({
  name: "system.checkFiles",
  summary: "Reads every file on the node that answers, and repairs damaged ones from other nodes.",
  kind: "stream",
  deadlineMs: 12 * hourMs,
  input: z.strictObject({}),
  chunks: {
    progress: z.object({ checked: count, total: count }).meta({ description: "How many files are done." }),
    problem: z
      .object({
        sha256: z.string().meta({ description: "The name of the file in the data folder and in backups." }),
        bytes: count,
        fault: z.enum(["missing", "damaged"]),
        usedBy: z.array(z.string()).meta({ description: "The titles of what uses the file, if known." }),
      })
      .meta({ description: "A file that couldn't be repaired." }),
    summary: z
      .object({ checked: count, repaired: count, problems: count })
      .meta({ description: "The last chunk." }),
  },
  policy: hasRole("admin"),
  examples: [{ summary: "Check all files", input: {} }],
  async *handle({ read, signal, services }) {
    const total = await read(countBlobsInUse);
    const step = Math.max(1, Math.ceil(total / progressStepsMax));
    const summary = { checked: 0, repaired: 0, problems: 0 };
    for (let after: string | undefined = ""; after !== undefined;) {
      const from: string = after;
      const blobs = await read((db) => blobsInUse(db, from));
      for (const blob of blobs) {
        signal.throwIfAborted();
        const { checked } = summary;
        // People can add files in the meantime.
        if (checked % step === 0) yield { progress: { checked, total: Math.max(total, checked + 1) } };
        const found = await checkBlob(services.blobs, blob);
        summary.checked++;
        if (found === "repaired") summary.repaired++;
        else if (found !== "intact") {
          summary.problems++;
          const usedBy = await read((db) => titlesUsing(db, services.slices, blob.sha256));
          yield { problem: { ...blob, fault: found.fault, usedBy } };
        }
      }
      after = blobs.at(-1)?.sha256;
    }
    yield { summary };
  },
});

async function titlesUsing(db: Database, slices: readonly Slice[], sha256: string): Promise<string[]> {
  const ids = (await holdersOf(db, sha256)).flatMap((holder) => holder.match(/[0-9a-f-]{36}/) ?? []);
  return [...(await nameThings(db, slices, ids)).values()].map(({ title }) => title);
}
