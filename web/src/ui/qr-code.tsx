/** A QR code. */

import { useMemo } from "preact/hooks";
import { encode } from "uqr";

/** Black on white in every theme, since some apps read no other colours. */
export const QrCode = ({ text }: { text: string }) => {
  const { size, data } = useMemo(() => encode(text, { border: 4 }), [text]);
  const dots = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : "")),
  );
  return (
    <svg
      viewBox={`0 0 ${size} ${size}`}
      width="220"
      height="220"
      shape-rendering="crispEdges"
      aria-hidden="true"
    >
      <rect width={size} height={size} fill="white" />
      <path d={dots.join("")} fill="black" />
    </svg>
  );
};
