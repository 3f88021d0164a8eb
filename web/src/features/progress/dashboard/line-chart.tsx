/** A line chart in the app's colors. Lines differ in dashes and points too, so no one has to tell colors apart. */
import {
  CategoryScale,
  Chart,
  Legend,
  LinearScale,
  LineController,
  LineElement,
  PointElement,
  Tooltip,
} from "chart.js";
import { useEffect, useRef } from "react";
import { useMedia } from "../../../ui/media.ts";
import { locale } from "../../../ui/text.ts";

Chart.register(CategoryScale, Legend, LinearScale, LineController, LineElement, PointElement, Tooltip);

const looks = [
  { token: "--accent", pointStyle: "circle", borderDash: [] },
  { token: "--code-name", pointStyle: "rect", borderDash: [6, 4] },
  { token: "--brass", pointStyle: "triangle", borderDash: [2, 3] },
] as const;

export interface LineChartProps {
  /** For screen readers. */
  readonly description: string;
  readonly labels: readonly string[];
  /** Up to three, with whole numbers. */
  readonly series: readonly { readonly label: string; readonly values: readonly number[] }[];
  /** Where the axis ends. */
  readonly highest: number;
}

export function LineChart({ description, labels, series, highest }: LineChartProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  // A canvas doesn't follow CSS, so it's drawn again when the system switches between light and dark.
  const isDark = useMedia("(prefers-color-scheme: dark)");
  useEffect(() => {
    const element = canvas.current;
    if (element === null) return;
    element.dataset.dark = String(isDark);
    const colorOf = (token: string) => {
      element.style.color = `var(${token})`;
      return getComputedStyle(element).color;
    };
    const ink = colorOf("--ink-soft");
    const font = { family: getComputedStyle(element).fontFamily, size: 13 };
    const chart = new Chart(element, {
      type: "line",
      data: {
        labels: [...labels],
        datasets: series.map(({ label, values }, at) => {
          const { token, pointStyle, borderDash } = looks[at] ?? looks[0];
          const color = colorOf(token);
          return {
            label,
            data: [...values],
            borderColor: color,
            backgroundColor: color,
            borderDash: [...borderDash],
            pointStyle,
            clip: false,
          };
        }),
      },
      options: {
        locale,
        animation: false,
        maintainAspectRatio: false,
        layout: { padding: { top: 8 } },
        interaction: { mode: "index", intersect: false },
        elements: { line: { borderWidth: 2 }, point: { radius: 4 } },
        scales: {
          x: { grid: { display: false }, ticks: { color: ink, font, maxRotation: 0, autoSkipPadding: 12 } },
          y: {
            min: 0,
            max: highest,
            border: { display: false },
            grid: { color: colorOf("--line") },
            ticks: { color: ink, font, precision: 0, maxTicksLimit: 5 },
          },
        },
        plugins: {
          legend: { position: "bottom", labels: { color: ink, font, usePointStyle: true, boxHeight: 8 } },
          tooltip: { usePointStyle: true, boxPadding: 4 },
        },
      },
    });
    return () => chart.destroy();
  }, [labels, series, highest, isDark]);
  return (
    <div className="line-chart">
      <canvas ref={canvas} role="img" aria-label={description} />
    </div>
  );
}
