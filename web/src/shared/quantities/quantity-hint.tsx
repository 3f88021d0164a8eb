import { useQuery } from "@tanstack/react-query";
import type { QuantityContext } from "../../../../src/shared/quantities/read.ts";
import { useSettled } from "../../ui/settled.ts";
import { text } from "../../ui/text.ts";
import "./messages.ts";

interface QuantityHintProps extends QuantityContext {
  /** For the field's `aria-describedby`. */
  readonly id: string;
  readonly value: string;
  readonly significantFigures?: number | undefined;
  /** Inside a sentence, it's silent about an empty field and about a number that is read as it's typed. */
  readonly isBrief?: boolean;
}

/** Long enough not to question a unit that is half typed. */
const pauseMs = 600;

/** Goes with a field for a number: what it needs, and how it's read. */
export function QuantityHint({
  id,
  value,
  significantFigures,
  isBrief = false,
  ...context
}: QuantityHintProps) {
  const typed = useSettled(value.trim(), pauseMs);
  const { data: reader } = useQuery({
    queryKey: ["quantity reader"],
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: async () => {
      const { previewOf } = await import("./preview.ts");
      return { previewOf };
    },
  });
  const isObvious = typed === "" || (isBrief && /^-?\d+(?:[.,]\d\d?)?$/.test(typed));
  const preview = isObvious ? undefined : reader?.previewOf(typed, context);
  const parts = [
    preview?.message ??
      (!isBrief && text(context.units === undefined ? "quantity.hintWithUnit" : "quantity.hint")),
    significantFigures && text("quantity.figures", { figures: significantFigures }),
  ];
  return (
    <span id={id} aria-live="polite" className={preview?.isUnclear ? "field-error" : "field-hint"}>
      {parts.filter(Boolean).join(" · ")}
    </span>
  );
}
