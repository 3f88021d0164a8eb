/** All slides as small pictures. Arrow keys choose one, and dragging moves it. */
import { useEffect, useRef, useState } from "react";
import { ListBox, ListBoxItem } from "react-aria-components/ListBox";
import { useDragAndDrop } from "react-aria-components/useDragAndDrop";
import { Icon, type IconName } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import { type DeckView, useDrawn } from "../deck/decks.ts";
import { Picture } from "./picture.tsx";

interface At {
  readonly view: DeckView;
  readonly position: number;
}

interface FilmstripProps extends At {
  readonly onSelect: (position: number) => void;
  readonly onMove: (slideId: string, position: number) => void;
}

export function Filmstrip({ view, position, onSelect, onMove }: FilmstripProps) {
  const list = useRef<HTMLDivElement>(null);
  const positionOf = (key: unknown) => view.slides.findIndex(({ slideId }) => slideId === key);
  const { dragAndDropHooks } = useDragAndDrop({
    getItems: (keys) => [...keys].map((key) => ({ "text/plain": view.slides[positionOf(key)]?.title ?? "" })),
    onReorder({ keys: [key], target }) {
      const gap = positionOf(target.key) + Number(target.dropPosition === "after");
      onMove(String(key), gap > positionOf(key) ? gap - 1 : gap);
    },
  });
  useEffect(() => {
    // Not `scrollIntoView`, which would move the page too.
    const frame = requestAnimationFrame(() => {
      const outer = list.current?.getBoundingClientRect();
      const inner = list.current?.querySelectorAll("[role=option]")[position]?.getBoundingClientRect();
      if (outer === undefined || inner === undefined) return;
      list.current?.scrollBy(
        Math.min(0, inner.left - outer.left) + Math.max(0, inner.right - outer.right),
        Math.min(0, inner.top - outer.top) + Math.max(0, inner.bottom - outer.bottom),
      );
    });
    return () => cancelAnimationFrame(frame);
  }, [position]);
  return (
    <ListBox
      ref={list}
      className="filmstrip"
      aria-label={text("slides.slides")}
      items={view.slides}
      dependencies={[view]}
      selectionMode="single"
      selectionBehavior="replace"
      disallowEmptySelection
      selectedKeys={view.slides.slice(position, position + 1).map(({ slideId }) => slideId)}
      onSelectionChange={([key]) => onSelect(positionOf(key))}
      dragAndDropHooks={dragAndDropHooks}
    >
      {({ slideId, title, isLocked, isWaiting, repairs }) => (
        <ListBoxItem id={slideId} textValue={title} className="filmstrip-slide">
          <Thumbnail view={view} position={positionOf(slideId)} />
          <div className="filmstrip-label">
            <span className="soft">{positionOf(slideId) + 1}</span>
            <bdi>{title}</bdi>
            {repairs.length > 0 && <Mark icon="warn" label={text("slides.repaired")} />}
            {isWaiting && <Mark icon="clock" label={text("slides.waiting")} />}
            {isLocked && <Mark icon="lock" label={text("slides.locked")} />}
          </div>
        </ListBoxItem>
      )}
    </ListBox>
  );
}

function Mark({ icon, label }: { readonly icon: IconName; readonly label: string }) {
  return (
    <span role="img" aria-label={label} title={label}>
      <Icon name={icon} />
    </span>
  );
}

/** Only slides in view are drawn, because there can be 500. */
function Thumbnail(props: At) {
  const frame = useRef<HTMLDivElement>(null);
  const [isInView, setInView] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((changes) =>
      setInView(changes.at(-1)?.isIntersecting === true),
    );
    if (frame.current) observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);
  return <div ref={frame}>{isInView ? <FirstPage {...props} /> : <Picture page={undefined} />}</div>;
}

function FirstPage({ view, position }: At) {
  return <Picture page={useDrawn(view, position).drawn?.pages[0]} />;
}
