/** Loads a read again. Pages with a heavy read need this, because those aren't live. */
import { Button } from "../../ui/button.tsx";
import { text } from "../../ui/text.ts";

export interface RefreshButtonProps {
  readonly of: { readonly isRefetching: boolean; readonly refetch: () => Promise<unknown> };
}

export function RefreshButton({ of }: RefreshButtonProps) {
  return (
    <Button isPending={of.isRefetching} onPress={() => void of.refetch()}>
      {text("refresh")}
    </Button>
  );
}
