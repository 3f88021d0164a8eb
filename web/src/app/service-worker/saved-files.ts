/** Serves the files that are saved on this device, as the server does: in ranges, and never as a page that can run. */
import { createPartialResponse } from "workbox-range-requests";
import { cacheNames } from "./storage.ts";

export async function openSavedFile(request: Request, { pathname, searchParams }: URL): Promise<Response> {
  const saved = await caches.match(pathname, { cacheName: cacheNames.files, ignoreVary: true });
  if (saved === undefined) return new Response(null, { status: 404 });
  if (request.headers.has("range")) return createPartialResponse(request, saved);
  if (!searchParams.has("download")) return saved;
  const headers = new Headers(saved.headers);
  const disposition = headers.get("content-disposition") ?? "inline";
  headers.set("content-disposition", disposition.replace(/^inline/, "attachment"));
  return new Response(saved.body, { headers });
}
