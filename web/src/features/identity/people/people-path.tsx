/** The link back to the list of people. */
import { Link } from "@tanstack/react-router";
import { Breadcrumbs } from "../../../ui/breadcrumbs.tsx";
import { text } from "../../../ui/text.ts";
import "./people-messages.ts";

/** Set `isInImports` for pages below the imports. */
export function PeoplePath({ isInImports = false }: { readonly isInImports?: boolean }) {
  return (
    <Breadcrumbs>
      <Link to="/people">{text("person.title")}</Link>
      {isInImports && <Link to="/people/imports">{text("import.title")}</Link>}
    </Breadcrumbs>
  );
}
