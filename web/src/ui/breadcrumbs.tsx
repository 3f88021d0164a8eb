import { Children, type ReactNode } from "react";
import { text } from "./text.ts";

/** The links to the pages above this one, for the `path` of a `PageHead`. Each child is one link, the outermost first. */
export function Breadcrumbs({ children }: { readonly children: ReactNode }) {
  return (
    <nav aria-label={text("path")}>
      <ol className="crumbs">{Children.map(children, (link) => link && <li>{link}</li>)}</ol>
    </nav>
  );
}
