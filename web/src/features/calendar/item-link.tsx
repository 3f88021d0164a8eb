import { PlaceLink } from "../../shared/links/place-link.tsx";
import type { Item } from "./event-dialog.tsx";

export interface ItemLinkProps {
  readonly item: Item;
  readonly className: string;
  readonly children: React.ReactNode;
}

/** Links to what an item is about. Events have no page of their own. */
export function ItemLink({ item: { path }, className, children }: ItemLinkProps) {
  if (path === null) return <span className={className}>{children}</span>;
  return (
    <PlaceLink href={path} className={className}>
      {children}
    </PlaceLink>
  );
}
