/** Says which slide or page everyone sees. Hosts can turn it. */
import { IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";

interface PagerProps {
  readonly label: string;
  /** From 1. */
  readonly page: number;
  readonly pageCount: number;
  /** Null for students. */
  readonly onTurn: ((page: number) => void) | null;
}

export function Pager({ label, page, pageCount, onTurn }: PagerProps) {
  return (
    <div className="class-pager">
      {onTurn && (
        <IconButton
          icon="back"
          label={text("live-classes.previous")}
          isDisabled={page <= 1}
          onPress={() => onTurn(page - 1)}
        />
      )}
      <p role="status">{label}</p>
      {onTurn && (
        <IconButton
          icon="next"
          label={text("live-classes.next")}
          isDisabled={page >= pageCount}
          onPress={() => onTurn(page + 1)}
        />
      )}
    </div>
  );
}
