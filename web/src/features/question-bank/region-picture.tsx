/** A hotspot's image with its regions, for people who may see the key. */
import type { ReactNode } from "react";
import { imageIn } from "../../../../src/shared/questions/image-ids.ts";
import { PatientImage } from "../../shared/files/patient-image.tsx";
import { imageUrlOf } from "../../shared/markdown/markdown-image.tsx";
import type { Region } from "./editor/blanks.ts";
import type { ItemImage } from "./item-types.ts";

type Drawn = Pick<Region, "id" | "shape" | "points" | "credit">;
type Point = Region["points"][number];

/** The style that puts something at a point of the image. */
export const placed = ({ x, y }: Point) => ({ left: `${x * 100}%`, top: `${y * 100}%` });

export interface RegionPictureProps {
  /** As Markdown. */
  readonly image: string;
  readonly images: readonly ItemImage[];
  readonly regions: readonly Drawn[];
  readonly children?: ReactNode;
}

export function RegionPicture({ image, images, regions, children }: RegionPictureProps) {
  const { imageId = "", alt = "" } = imageIn(image) ?? {};
  const url = imageUrlOf(images)(imageId);
  if (url === null) return <em>{alt}</em>;
  return (
    <div className="bank-picture">
      <PatientImage src={url} alt={alt} />
      <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
        {regions.map((region) => (
          <g key={region.id} data-correct={region.credit > 0}>
            <Shape region={region} />
          </g>
        ))}
      </svg>
      {regions.map(({ id, points }, at) => {
        const mean = (axis: keyof Point) =>
          points.reduce((sum, point) => sum + point[axis], 0) / points.length;
        return (
          <span key={id} className="badge" aria-hidden="true" style={placed({ x: mean("x"), y: mean("y") })}>
            {at + 1}
          </span>
        );
      })}
      {children}
    </div>
  );
}

function Shape({ region: { shape, points } }: { readonly region: Drawn }) {
  const [from, to] = points;
  if (shape === "polygon" || !from || !to)
    return <polygon points={points.map(({ x, y }) => `${x},${y}`).join(" ")} />;
  const radius = shape === "ellipse" ? 1 : 0;
  return (
    <rect
      x={Math.min(from.x, to.x)}
      y={Math.min(from.y, to.y)}
      width={Math.abs(to.x - from.x)}
      height={Math.abs(to.y - from.y)}
      rx={radius}
      ry={radius}
    />
  );
}
