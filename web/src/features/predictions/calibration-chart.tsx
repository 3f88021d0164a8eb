/** A reliability diagram: what was forecast against what happened, in ten groups. */
import { text } from "../../ui/text.ts";
import { type Quality, shareText } from "./figures.ts";

interface Series {
  readonly name: string;
  readonly bins: Quality["bins"];
}

const ticks = [0, 0.25, 0.5, 0.75, 1];
const plot = { left: 58, top: 10, width: 240, height: 200 };
const x = (share: number) => plot.left + share * plot.width;
const y = (share: number) => plot.top + (1 - share) * plot.height;

/** The second series is drawn with hollow dots, so that color isn't the only difference. */
export function CalibrationChart({ series }: { readonly series: readonly Series[] }) {
  const descriptions = series.map(({ name, bins }) => {
    const points = bins.map(({ forecast, observed }) =>
      text("predictions.chart.point", { forecast: shareText(forecast), observed: shareText(observed) }),
    );
    return `${name}: ${points.join("; ")}.`;
  });
  return (
    <figure className="calibration">
      <svg
        viewBox="0 0 320 254"
        role="img"
        aria-label={[text("predictions.chart.title"), ...descriptions].join(" ")}
      >
        {ticks.map((tick) => (
          <g key={tick}>
            <path className="calibration-grid" d={`M${x(0)} ${y(tick)}H${x(1)}M${x(tick)} ${y(0)}V${y(1)}`} />
            <text x={x(tick)} y={y(0) + 18} textAnchor="middle">
              {shareText(tick)}
            </text>
            <text x={x(0) - 6} y={y(tick) + 4} textAnchor="end">
              {shareText(tick)}
            </text>
          </g>
        ))}
        <text x={x(0.5)} y={y(0) + 38} textAnchor="middle">
          {text("predictions.chart.forecast")}
        </text>
        <text transform={`translate(12 ${y(0.5)}) rotate(-90)`} textAnchor="middle">
          {text("predictions.chart.observed")}
        </text>
        <path className="calibration-ideal" d={`M${x(0)} ${y(0)}L${x(1)} ${y(1)}`} />
        {series.map(({ name, bins }, index) => (
          <g key={name} data-series={index}>
            <polyline
              points={bins.map(({ forecast, observed }) => `${x(forecast)},${y(observed)}`).join(" ")}
            />
            {bins.map(({ forecast, observed }) => (
              <circle key={forecast} cx={x(forecast)} cy={y(observed)} r={3.5} />
            ))}
          </g>
        ))}
      </svg>
      <figcaption className="stack-tight">
        <span className="calibration-legend">
          {series.map(({ name }, index) => (
            <span key={name} data-series={index}>
              {name}
            </span>
          ))}
        </span>
        <span>{text("predictions.chart.hint")}</span>
      </figcaption>
    </figure>
  );
}
