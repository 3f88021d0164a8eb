/** Uploads a file past the pages. */
import { Upload } from "tus-js-client";
import type { PersonKey } from "../../../src/app/demo/school.ts";
import type { Demo } from "../demo.ts";

/** Returns the id of the upload. */
export async function uploadAs(demo: Demo, who: PersonKey, filename: string, bytes: Uint8Array) {
  const { promise, resolve: onSuccess, reject: onError } = Promise.withResolvers<unknown>();
  const upload = new Upload(Buffer.from(bytes), {
    endpoint: `${demo.url}/api/v1/uploads`,
    headers: { authorization: `Bearer ${await demo.tokenOf(who)}` },
    metadata: { filename },
    onSuccess,
    onError,
  });
  upload.start();
  await promise;
  return upload.url?.split("/").at(-1);
}
