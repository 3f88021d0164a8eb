/** A slide, or the part of a PDF's page with a passage, as its author made it. The matching words are highlighted. */
import { useQuery } from "@tanstack/react-query";
import { type CSSProperties, type ReactNode, useEffect, useState } from "react";
import { isSlide, readPlace } from "../../../../src/shared/place-address.ts";
import { useRead } from "../../client/data.ts";
import { wordsOf } from "../places/find-quote.ts";
import { drawArea, type PdfFile, withPdfPage } from "./draw-pdf.ts";
import { type Area, areaOfPassage, wordsOfText, wordsOnPage } from "./page-words.ts";
import "./original.css";

export interface OriginalProps {
  readonly materialId: string;
  readonly place: string;
  /** The passage in Markdown, by which its part of the page is found. */
  readonly passage: string;
  readonly matches: readonly string[];
  /** A sentence that gets a paler highlight. */
  readonly sentence?: string;
  /** The length of its longer side. */
  readonly pixels: number;
  readonly alt: string;
  /** Gets the picture. Null if there is none: the slides weren't converted, or the file can't be loaded. */
  readonly children: (picture: ReactNode | null) => ReactNode;
}

/** Whether a place can have a picture. What was written as text stays text. */
export function hasOriginal(kind: string, place: string): boolean {
  return kind === "material" && /^(?:page|slide)=/.test(place);
}

export function Original(props: OriginalProps) {
  const Source = readPlace(props.place)?.kind === "slide" ? FromPresentation : FromPdf;
  return <Source {...props} number={readPlace(props.place)?.number ?? 1} />;
}

type SourceProps = OriginalProps & { readonly number: number };

function FromPdf({ number, ...props }: SourceProps) {
  const { materialId } = props;
  const { data, error } = useRead("materials.getMaterial", { materialId });
  if (error || data?.file === null) return props.children(null);
  const file = data && { materialId, sha256: data.file.sha256, bytes: data.file.bytes };
  return <Drawn {...props} file={file} page={number} />;
}

function FromPresentation({ number, ...props }: SourceProps) {
  const { materialId } = props;
  const slides = useRead("materials.getMaterialDocument", { materialId }).data?.slides;
  const page = (slides?.numbers.indexOf(number) ?? -1) + 1;
  if (!slides || page === 0) return props.children(null);
  const { sha256, bytes } = slides.pdf;
  return <Drawn {...props} file={{ materialId, sha256, bytes, isConverted: true }} page={page} />;
}

function Drawn(props: OriginalProps & { readonly file: PdfFile | undefined; readonly page: number }) {
  const { file, page, place, passage, matches, sentence = "", pixels, alt, children } = props;
  const [frame, setFrame] = useState<HTMLElement | null>(null);
  const isSeen = useWasSeen(frame);
  const part = isSlide(place) ? "" : passage;
  const { data, isError } = useQuery({
    queryKey: ["original", file?.sha256, page, part, pixels],
    enabled: isSeen && file !== undefined,
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: () => (file ? drawOriginal(file, page, { part, pixels }) : null),
  });
  if (isError) return children(null);
  if (!data)
    return children(<span ref={setFrame} className="original" data-waiting role="img" aria-label={alt} />);
  const { url, area, words } = data;
  const wanted = new Set(wordsOf(matches.join(" ")).map(({ key }) => key));
  const inSentence = new Set(wordsOfText(words, isSlide(place) && wanted.size > 0 ? "" : sentence));
  const marked = words.filter((word) => wanted.has(word.key) || inSentence.has(word));
  return children(
    <span className="original" style={{ "--aspect-ratio": area.width / area.height } as CSSProperties}>
      <img src={url} alt={alt} />
      <svg viewBox={`${area.left} ${area.top} ${area.width} ${area.height}`} aria-hidden>
        {marked.map(({ key, left, top, width, height }) => (
          <rect
            key={`${left} ${top}`}
            x={left - height / 8}
            y={top}
            width={width + height / 4}
            height={height}
            data-match={wanted.has(key) ? "" : undefined}
          />
        ))}
      </svg>
    </span>,
  );
}

function drawOriginal(file: PdfFile, number: number, { part, pixels }: { part: string; pixels: number }) {
  return withPdfPage(file, number, async (page) => {
    const words = await wordsOnPage(page);
    const { width, height } = page.getViewport({ scale: 1 });
    const area: Area = areaOfPassage(words, part) ?? { left: 0, top: 0, width, height };
    return { words, area, url: await drawArea(page, area, pixels / Math.max(area.width, area.height)) };
  });
}

/** A long conversation or list of results only draws what people scroll to. */
function useWasSeen(element: HTMLElement | null): boolean {
  const [wasSeen, setSeen] = useState(false);
  useEffect(() => {
    if (element === null) return;
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) setSeen(true);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [element]);
  return wasSeen;
}
