/** Lets a link open a dialog of a page, as in `/work#quiz`. */
import { useLocation, useRouter } from "@tanstack/react-router";
import { useEffect, useState } from "react";

/** Which of these dialogs is open, as `useState` returns it. The address loses the name, so that Back doesn't open it again. */
export function useLinkedDialog<Name extends string>(names: readonly Name[]) {
  const { history } = useRouter();
  const hash = useLocation({ select: (location) => location.hash });
  const linked = names.find((name) => name === hash);
  const [open, setOpen] = useState<Name | null>(null);
  useEffect(() => {
    if (linked === undefined) return;
    setOpen(linked);
    history.replace(location.pathname + location.search);
  }, [linked, history]);
  return [open, setOpen] as const;
}
