/** A stored picture, or its description if there's no address for it. */
import { atNode } from "../../client/nodes.ts";
import { PatientImage } from "../files/patient-image.tsx";

export function Picture({ url, alt }: { readonly url: string | null | undefined; readonly alt: string }) {
  return url ? <PatientImage className="markdown-image" src={url} alt={alt} /> : <em>{alt}</em>;
}

type Images = readonly { readonly imageId: string; readonly file: object }[];

/** Returns null for unknown ids. */
export function imageUrlOf(images: Images): (id: string) => string | null {
  const urls = new Map(
    images.map(({ imageId, file }) => [imageId, "url" in file ? atNode(String(file.url)) : null]),
  );
  return (id) => urls.get(id) ?? null;
}
