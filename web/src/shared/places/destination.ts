/** Where the address says to go in the open material. */
import { useRouter } from "@tanstack/react-router";
import { useEffect, useState } from "react";
import { type Place, readPlace, readQuote } from "../../../../src/shared/place-address.ts";

export interface Destination {
  readonly place: Place | null;
  /** The text to highlight. Can be empty. */
  readonly quote: string;
  /** Whether to show the page of a PDF as text too. */
  readonly isAsText: boolean;
}

const destinationOf = (fragment: string): Destination => ({
  place: readPlace(fragment),
  quote: readQuote(fragment),
  isAsText: new URLSearchParams(fragment).has("text"),
});

/** A new object each time people follow a link, so that the same citation brings them back after they scrolled away. */
export function useDestination(): Destination {
  const router = useRouter();
  const [destination, setDestination] = useState(() => destinationOf(location.hash.slice(1)));
  useEffect(() => {
    const { pathname } = location;
    return router.subscribe("onBeforeLoad", ({ toLocation }) => {
      if (toLocation.pathname === pathname) setDestination(destinationOf(toLocation.hash));
    });
  }, [router]);
  return destination;
}
