/** The slide that the host is on. Each browser draws it from the PDF, so it's sharp, and screen readers get its text. */
import { useCallback, useEffect, useEffectEvent, useRef, useState } from "react";
import { read } from "../../../client/client.ts";
import { ErrorNotice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { usePdf } from "../../materials/documents/pdf-document.ts";
import { PdfPage } from "../../materials/documents/pdf-page.tsx";
import { useClass } from "./class-context.ts";
import { Pager } from "./pager.tsx";
import "../../materials/messages.ts";

/** The keys that turn slides. Presentation remotes send Page Up and Page Down. */
const turningKeys: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  PageUp: -1,
  PageDown: 1,
};

export function Slides({ bytes }: { readonly bytes: number }) {
  const { liveClass, view, me, send } = useClass();
  const { classId } = liveClass;
  const getUrl = useCallback(
    async () => (await read("live-classes.downloadSlides", { classId })).url,
    [classId],
  );
  const { pdf, size, error, reopen, onPageFailed } = usePdf(getUrl, bytes);
  const [frame, space] = useSpace();
  const pageCount = pdf?.numPages ?? view.slide;
  const page = Math.min(view.slide, pageCount);
  const turn = me.host === undefined ? null : (slide: number) => void send("setStage", { slide });

  const onKey = useEffectEvent(({ key, target, repeat }: KeyboardEvent) => {
    const next = page + (turningKeys[key] ?? 0);
    const isBusy =
      target instanceof Element && target.closest(".class-side, [role=dialog], [role=menu]") !== null;
    if (!isBusy && !repeat && next !== page && next >= 1 && next <= pageCount) turn?.(next);
  });
  useEffect(() => {
    // Listens in the capture phase, because some buttons would stop arrow keys from bubbling.
    addEventListener("keydown", onKey, { capture: true });
    return () => removeEventListener("keydown", onKey, { capture: true });
  }, []);

  const scale = size === null ? 0 : Math.min(space.width / size.width, space.height / size.height);
  return (
    <>
      <div ref={frame} className="class-canvas">
        <ErrorNotice error={error} onRetry={reopen} />
        {pdf !== null && size !== null && scale > 0 && (
          <PdfPage
            document={pdf}
            page={page}
            width={size.width * scale}
            height={size.height * scale}
            scale={scale}
            isNear
            sought=""
            hit={null}
            onFailed={onPageFailed}
          />
        )}
      </div>
      <Pager
        label={pdf === null ? text("loading") : text("live-classes.slideOf", { page, pageCount })}
        page={page}
        pageCount={pageCount}
        onTurn={turn}
      />
    </>
  );
}

/** The size of an element in pixels. */
function useSpace() {
  const element = useRef<HTMLDivElement>(null);
  const [space, setSpace] = useState({ width: 0, height: 0 });
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => entry && setSpace(entry.contentRect));
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return [element, space] as const;
}
