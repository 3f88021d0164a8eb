/** Makes the file of a deck. This keeps a processor busy, so jobs call it through `render-in-thread.ts`. */
import type { Slide } from "../content/slide.ts";
import { type ThemeName, themes } from "../content/themes.ts";
import { layOut } from "../layout/lay-out.ts";
import type { Page, Size } from "../layout/page.ts";

export interface RenderTask {
  readonly format: "pptx" | "pdf";
  readonly title: string;
  readonly theme: ThemeName;
  readonly slides: readonly Slide[];
  readonly images: ReadonlyMap<string, Size & { readonly path: string; readonly mediaType: string }>;
  /** Milliseconds UTC. */
  readonly now: number;
  readonly withAnswers: boolean;
}

export interface Rendered {
  readonly bytes: Uint8Array;
  /** The characters that the file can't show. */
  readonly missing: readonly string[];
}

/** The slides with their pages, laid out as they're asked for. */
export type SlidePages = Iterable<{ readonly slide: Slide; readonly pages: readonly Page[] }>;

export async function render(
  task: RenderTask,
  onProgress: (slidesDone: number) => void = () => {},
): Promise<Rendered> {
  const missing = new Set<string>();
  function* slidePages(): SlidePages {
    for (const [at, slide] of task.slides.entries()) {
      const laidOut = layOut(slide, task.images);
      for (const character of laidOut.missing) missing.add(character);
      yield { slide, pages: laidOut.pages.filter((page) => task.withAnswers || !page.isAnswer) };
      onProgress(at + 1);
    }
  }
  const write =
    task.format === "pdf" ? (await import("./pdf.ts")).writePdf : (await import("./pptx.ts")).writePptx;
  const bytes = await write(slidePages(), themes[task.theme], task);
  // PowerPoint uses the fonts of the reader's computer.
  return { bytes, missing: task.format === "pdf" ? [...missing] : [] };
}
