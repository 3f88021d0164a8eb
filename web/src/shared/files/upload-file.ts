import { offline } from "../../client/client.ts";
import { UploadQueue } from "./upload-queue.ts";

/** Uploads one file without showing it, and then runs the command that it's for. Fails if the connection is lost. */
export async function uploadFile<Result>(
  file: File,
  finish: (uploadId: string, key: string) => Promise<Result>,
): Promise<Result> {
  let result: Result;
  const { promise, resolve, reject } = Promise.withResolvers<Result>();
  const queue = new UploadQueue();
  queue.finish = async (uploadId, _file, key) => {
    result = await finish(uploadId, key);
  };
  queue.subscribe(() => {
    const [item] = queue.items();
    if (item?.state === "done") resolve(result);
    else if (item?.state === "failed") reject(item.error);
    else if (item?.isCutOff) reject(offline());
  });
  queue.add([file]);
  return promise.finally(() => queue.stop());
}
