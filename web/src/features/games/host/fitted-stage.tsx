/** The middle of the host's screen. No one can scroll a projector, so what is too tall gets smaller type. */
import { type ReactNode, useLayoutEffect, useRef } from "react";

const smallestPercent = 50;
const stepPercent = 5;

function fit(stage: HTMLElement): void {
  for (let percent = 100; percent >= smallestPercent; percent -= stepPercent) {
    stage.style.fontSize = `${percent}%`;
    if (contentHeight(stage) <= stage.clientHeight + 1) return;
  }
}

/** Not `scrollHeight`, which includes whatever an animation has moved for the moment. */
function contentHeight(stage: HTMLElement): number {
  const last = stage.lastElementChild;
  const padding = Number.parseFloat(getComputedStyle(stage).paddingBottom);
  return last instanceof HTMLElement ? last.offsetTop + last.offsetHeight + padding : 0;
}

export function FittedStage({ children }: { readonly children: ReactNode }) {
  const main = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const stage = main.current;
    if (stage === null) return;
    const refit = () => fit(stage);
    // Names, formulas and images arrive later.
    const changes = new MutationObserver(refit);
    changes.observe(stage, { childList: true, subtree: true });
    stage.addEventListener("load", refit, true);
    addEventListener("resize", refit);
    refit();
    return () => {
      changes.disconnect();
      removeEventListener("resize", refit);
    };
  }, []);
  return (
    <main ref={main} className="host-stage" tabIndex={0} aria-labelledby="title">
      {children}
    </main>
  );
}
