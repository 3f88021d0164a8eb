/** Without React Aria's progress bar, whose code would load with every button, also on the sign-in page. */
import { useId } from "react";
import { locale } from "./text.ts";

const percentFormat = new Intl.NumberFormat(locale, { style: "percent" });

export interface ProgressBarProps {
  readonly label: string;
  /** 0 to 100. */
  readonly percent: number;
  readonly detail?: string;
}

export function ProgressBar({ label, percent, detail }: ProgressBarProps) {
  const labelId = useId();
  const value = Math.min(Math.max(percent, 0), 100);
  const valueText = percentFormat.format(value / 100);
  return (
    <div
      className="progress"
      role="progressbar"
      aria-labelledby={labelId}
      aria-valuenow={value}
      aria-valuetext={valueText}
    >
      <span id={labelId}>{label}</span>
      <span className="number">{detail ?? valueText}</span>
      <div className="progress-track">
        <div className="progress-fill" style={{ inlineSize: `${value}%` }} />
      </div>
    </div>
  );
}
