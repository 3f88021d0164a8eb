/** A formula in TeX. It appears as typed until the library has loaded, and if it has a mistake. */
import { useEffect, useRef } from "react";

/** Longer formulas can be wider than a phone, so they scroll. */
const shortCharactersMax = 40;

interface FormulaProps {
  readonly tex: string;
  readonly isBlock: boolean;
  /** False in a link, which can't hold another tab stop. */
  readonly scrolls?: boolean;
}

export function Formula({ tex, isBlock, scrolls = true }: FormulaProps) {
  const holder = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const element = holder.current;
    if (element === null) return;
    let isOver = false;
    element.textContent = tex;
    import("./draw-formula.ts")
      .then(({ drawFormula }) => isOver || element.replaceChildren(...drawFormula(tex, isBlock)))
      .catch(() => {});
    return () => {
      isOver = true;
    };
  }, [tex, isBlock]);
  return (
    <span
      ref={holder}
      className="formula"
      tabIndex={scrolls && (isBlock || tex.length > shortCharactersMax) ? 0 : undefined}
    />
  );
}
