/** Tells an instructor who has just uploaded a presentation that students won't see it as it looks. */
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export function SlidesNotice({
  uploads,
}: {
  readonly uploads: readonly { readonly file: { readonly name: string } }[];
}) {
  const hasSlides = uploads.some(({ file }) => /\.(pptx|odp)$/i.test(file.name));
  return hasSlides && <Notice>{text("document.slidesUploaded")}</Notice>;
}
