/** Paints a page as the server has laid it out. */
import { useEffect } from "react";
import { useRead } from "../../../client/data.ts";
import { type DrawnSlide, numbered } from "../deck/decks.ts";
import "./fonts.css";

type Page = DrawnSlide["pages"][number];
type Part = Page["parts"][number];

/** Without a page, an empty frame. Screen readers skip it: give them `Spoken`. */
export function Picture({ page }: { readonly page: Page | undefined }) {
  return (
    <svg className="slide-picture" viewBox="0 0 960 540" aria-hidden="true">
      {numbered(page?.parts ?? []).map(({ at, item: { paths, lines, image } }) => (
        <g key={at}>
          {numbered(paths).map(({ at, item: { path, color, stroke } }) => (
            <path
              key={at}
              d={path}
              fill={stroke === 0 ? color : "none"}
              stroke={color}
              strokeWidth={stroke}
            />
          ))}
          {numbered(lines).map(({ at, item }) => (
            <Line key={at} {...item} />
          ))}
          {image && <Figure {...image} />}
        </g>
      ))}
    </svg>
  );
}

function Line({ text, x, y, size, face, color, align, isRtl }: Part["lines"][number]) {
  useEffect(() => {
    // The Chinese font loads on demand, because even its list of files is large. If that fails, the device's own font is used.
    if (/\p{Script=Han}/u.test(text)) import("./chinese-font.ts").catch(() => {});
  }, [text]);
  const anchor = align === "center" ? "middle" : (align === "right") === isRtl ? "start" : "end";
  return (
    <text
      x={x}
      y={y}
      fontSize={size}
      fill={color}
      data-face={face}
      textAnchor={anchor}
      direction={isRtl ? "rtl" : "ltr"}
    >
      {text}
    </text>
  );
}

/** Links expire, so a new one is requested each time that the image is shown. */
export function useImageUrl(imageId: string): string | undefined {
  return useRead("slides.downloadDeckImage", { imageId }, { live: false, enabled: imageId !== "" }).data?.url;
}

function Figure({ imageId, ...box }: NonNullable<Part["image"]>) {
  return <image href={useImageUrl(imageId)} {...box} />;
}

export function Spoken({ page }: { readonly page: Page | undefined }) {
  const lines = page?.parts.flatMap(({ spoken }) => spoken.split("\n")).filter(Boolean) ?? [];
  return (
    <div className="visually-hidden">
      {numbered(lines).map(({ at, item }) => (
        <p key={at}>{item}</p>
      ))}
    </div>
  );
}
