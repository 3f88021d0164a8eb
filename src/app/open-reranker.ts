import type { EmbedderOptions } from "#engines/embedder/open.ts";
import type { LocalModelFiles } from "#engines/model-files/port.ts";
import { openReranker } from "#engines/reranker/open.ts";
import type { Reranker } from "#engines/reranker/port.ts";
import type { Store } from "#engines/store/port.ts";
import { chosenReranker } from "#slices/language-models/api.ts";

/** The reranker that an admin has chosen, as soon as this node has its file. */
export function openSchoolReranker(store: Store, files: LocalModelFiles, options: EmbedderOptions): Reranker {
  return openReranker(async () => {
    const { value: sha256 } = await store.read(chosenReranker);
    return sha256 === null ? null : files.pathOf(sha256);
  }, options);
}
