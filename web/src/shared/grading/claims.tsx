/** Claims on the pages that grade one submission or answer at a time. Grading never depends on one, so a claim that fails is ignored. */

import { useEffect, useState } from "react";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { useIsOpen } from "../course/if-open.tsx";
import "./grading-messages.ts";

interface Claimed {
  readonly claimedId: string | null;
  readonly withOthers: number;
}

/** Claims this work or the next that is free. Keep it in `useCallback`, because each new function claims again. */
export type Claim = (fromId?: string) => Promise<Claimed>;

const unclaimed = (claimedId: string | null): Claimed => ({ claimedId, withOthers: 0 });

/** Claims the next ungraded work or, if another grader has it, the first free one after it. */
export async function claimNext(claim: Claim, nextId: string | null): Promise<Claimed> {
  return nextId === null ? unclaimed(null) : claim(nextId).catch(() => unclaimed(nextId));
}

/** Claims work when a page opens. Undefined until the server has answered, and without a `claim`. */
export function useClaimed(claim: Claim | null, fromId?: string): Claimed | undefined {
  const isOpen = useIsOpen();
  const [claimed, setClaimed] = useState<Claimed>();
  useEffect(() => {
    if (claim === null || !isOpen) return;
    let isCurrent = true;
    void claim(fromId)
      .catch(() => unclaimed(null))
      .then((answer) => isCurrent && setClaimed(answer));
    return () => {
      isCurrent = false;
      setClaimed(undefined);
    };
  }, [claim, fromId, isOpen]);
  return isOpen || claim === null ? claimed : unclaimed(null);
}

/** Claims the ungraded work on the screen, and says so if another grader was first. */
export function ClaimNotice({ claim, id }: { readonly claim: Claim; readonly id: string }) {
  const claimed = useClaimed(claim, id);
  const isTaken = claimed !== undefined && claimed.claimedId !== id && claimed.withOthers > 0;
  return isTaken ? <Notice tone="warm" title={text("grading.taken")} /> : null;
}
