/** The server that the benchmark measures: the routes for files over a real kernel, in its own process. */
import { fileUrl } from "#api/http/files/files.ts";
import { openTestFilesTransport } from "#api/http/files/test-files-transport.ts";
import { notesSlice, openRead, partsOfLinks } from "#api/http/test-slice.ts";
import { openTestKernel } from "#kernel/testing.ts";

const test = await openTestKernel({ slices: [notesSlice], encryptsFiles: process.argv[2] !== "plain" });
const { services } = test.kernel;
const transport = await openTestFilesTransport(test, services.blobs);

type Question = { readonly address: string } | { readonly remove: string } | { readonly cpu: true };

/** The parent asks for the address of an uploaded file, for its deletion afterwards, and for the CPU time so far. */
process.on("message", async (message: Question) => {
  if ("cpu" in message) {
    const { user, system } = process.cpuUsage();
    process.send?.({ cpuMs: (user + system) / 1_000 });
    return;
  }
  if ("remove" in message) {
    const upload = await services.blobs.upload(message.remove);
    await services.blobs.abandonUpload(message.remove);
    if (upload?.finished) await services.blobs.remove(upload.finished.sha256);
    process.send?.({ removed: true });
    return;
  }
  const upload = await services.blobs.upload(message.address);
  if (!upload?.finished) throw new Error("the upload is not finished");
  const path = await fileUrl(
    partsOfLinks(test),
    { ...upload.finished, fileName: "a" },
    openRead(upload.finished),
    test.clock.now(),
  );
  process.send?.({ path });
});
process.once("disconnect", async () => {
  await transport.close();
  await test.close();
});
process.send?.({ url: transport.url });
