import { useQuery } from "@tanstack/react-query";
import { read } from "../../client.ts";
import { atNode } from "../../nodes.ts";
import { bytesOf } from "./file-bytes.ts";

/** Loads a converted document. `file` is null until it is ready. */
export function useDocumentHtml(
  material: { readonly materialId: string; readonly revision?: number },
  file: { readonly sha256: string } | null,
) {
  const getUrl = async () => {
    const { html } = await read("materials.getMaterialDocument", material);
    return html !== null && "url" in html ? atNode(String(html.url)) : "";
  };
  return useQuery({
    queryKey: ["document", file?.sha256 ?? ""],
    enabled: file !== null,
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: async ({ signal }) => new TextDecoder().decode(await bytesOf(getUrl)(null, signal)),
  });
}
