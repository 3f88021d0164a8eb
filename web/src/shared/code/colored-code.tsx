/** The text of a code block. It has one color until the library has loaded. */
import { createElement, Fragment, useEffect, useMemo, useState } from "react";
import type { highlight } from "./highlight.ts";

let loaded: { readonly highlight: typeof highlight } | null = null;

export function ColoredCode({
  code,
  language = "",
}: {
  readonly code: string;
  readonly language?: string | undefined;
}) {
  const [library, setLibrary] = useState(loaded);
  useEffect(() => {
    import("./highlight.ts").then(
      (module) => {
        loaded = module;
        setLibrary(module);
      },
      // The code is readable without colors.
      () => {},
    );
  }, []);
  const spans = useMemo(() => library?.highlight(code, language), [library, code, language]);
  if (spans === undefined) return code;
  return createElement(
    Fragment,
    null,
    ...spans.map(({ text, color }) =>
      color === null ? text : createElement("span", { "data-color": color }, text),
    ),
  );
}
