import { useQuery } from "@tanstack/react-query";
import { read } from "../../client/client.ts";
import { atNode } from "../../client/nodes.ts";
import { bytesOf } from "./file-bytes.ts";

type Address = { readonly materialId: string; readonly revision?: number };

/** Loads a converted document. `file` is null until it is ready. */
export function useDocumentHtml(material: Address, file: { readonly sha256: string } | null) {
  return useQuery({
    queryKey: ["document", file?.sha256 ?? ""],
    enabled: file !== null,
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: ({ signal }) => loadDocumentHtml(material, signal),
  });
}

/** The same outside a component. */
export async function loadDocumentHtml(material: Address, signal?: AbortSignal): Promise<string> {
  const getUrl = async () => {
    const { html } = await read("materials.getMaterialDocument", material);
    return html !== null && "url" in html ? atNode(String(html.url)) : "";
  };
  return new TextDecoder().decode(await bytesOf(getUrl)(null, signal));
}
