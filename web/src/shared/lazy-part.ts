/** Parts of the app that load when they're first needed. */
import { type ComponentType, createElement, type ReactNode, useEffect, useState } from "react";
import { findNode, openHereAnew } from "../client/nodes.ts";

const openedAnewKey = "lyceum-opened-anew";
/** If a part fails to load again this soon after a reload, reloading doesn't help, so we stop trying. */
const againMs = 20_000;

/** The component that `load` returns. It doesn't use `Suspense`, which shows a placeholder for at least 300 ms. */
export function lazyPart<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  placeholder: ReactNode = null,
) {
  type Result = { readonly part: ComponentType<Props> } | { readonly error: unknown };
  let loading: Promise<Result> | null = null;
  let known: Result | null = null;
  return function LazyPart(props: Props): ReactNode {
    const [result, setResult] = useState(known);
    useEffect(() => {
      loading ??= load()
        .catch(openAnew)
        .then(
          (part) => ({ part }),
          (error: unknown) => ({ error }),
        );
      void loading.then((loaded) => {
        known = loaded;
        setResult(loaded);
      });
    }, []);
    if (result === null) return placeholder;
    if ("error" in result) throw result.error;
    return createElement(result.part, props);
  };
}

/**
 * The server died while sending the part, or has been upgraded since the page was opened. Browsers remember a script that
 * failed to load and never request it again, so this reloads the page. Forms keep what was typed. Throws `cause` if
 * reloading can't help.
 */
async function openAnew(cause: unknown): Promise<never> {
  const last = Number(sessionStorage.getItem(openedAnewKey));
  if (Date.now() - last < againMs || !(await findNode())) throw cause;
  sessionStorage.setItem(openedAnewKey, String(Date.now()));
  openHereAnew();
  return new Promise(() => {});
}
