/** Receives files from the device's share menu (https://w3c.github.io/web-share-target/level-2/). */
import { cacheNames, sharePath } from "./storage.ts";

/** More than any assignment accepts. */
const filesMax = 20;

/**
 * Keeps the files for the page that it leads to. They replace those that were shared before. Another site's form could
 * post here too, so that page names the files, and nothing is uploaded until people choose an assignment.
 */
export async function receiveShare(request: Request): Promise<Response> {
  const isSaved = await saveFiles(request).catch(() => false);
  return Response.redirect(isSaved ? sharePath : `${sharePath}?failed=true`, 303);
}

async function saveFiles(request: Request): Promise<boolean> {
  const files = (await request.formData()).getAll("files").filter((each) => each instanceof File);
  await caches.delete(cacheNames.shared);
  const cache = await caches.open(cacheNames.shared);
  for (const [position, file] of files.slice(0, filesMax).entries()) {
    const query = new URLSearchParams({ name: file.name });
    await cache.put(`${sharePath}/${position}?${query}`, new Response(file));
  }
  return true;
}
