/** Photos of restaurants and dishes, and the drawings that stand in for them. */

import { useSignal } from "@preact/signals";
import { useInView } from "./in-view.ts";
import { hashOf, type Scene } from "./scenes.ts";
import "./picture.css";

/** Start of the address of each file in `drawings`. The build copies them there. */
const DRAWINGS = "/assets/HASH/drawn-";
/** Numbers of the classes `tint-N`, `cloth-N` and `laid-N` in the styles. */
const [TINTS, CLOTHS, LAYOUTS] = [8, 4, 3];

/** Width on the screen for each size, from which the browser chooses the file of a photo. */
const WIDTHS = {
  small: "3rem",
  plain: "4.75rem",
  // A wide photo is cut to a square.
  large: "9rem",
  card: "20rem",
  wide: "min(100vw, 48rem)",
};

export type PictureSize = keyof typeof WIDTHS;

type Picture = {
  /** Full address of the photo, and its addresses by width. */
  src?: string;
  srcset?: string;
  /** Name of a file in `drawings`, or a table with several. Shown if there is no photo. */
  drawing?: string | Scene;
  /** Description for screen readers. It is empty if the text beside the picture says the same. */
  alt?: string;
  size?: PictureSize;
};

/** Shows the photo, or else the drawing, or else nothing. */
export const Picture = ({ src, srcset, drawing, alt = "", size = "plain" }: Picture) => {
  const lost = useSignal<string | undefined>();
  if (src && src !== lost.value) {
    const lose = () => {
      lost.value = src;
    };
    return (
      <img
        class={`picture size-${size}`}
        loading="lazy"
        decoding="async"
        sizes={WIDTHS[size]}
        srcset={srcset}
        src={src}
        alt={alt}
        onError={lose}
      />
    );
  }
  return drawing ? <Drawing drawing={drawing} size={size} /> : null;
};

const Drawing = ({ drawing, size }: { drawing: string | Scene; size: PictureSize }) => {
  const { ref, isWanted } = useInView();
  const { drawings, seed } =
    typeof drawing === "string" ? { drawings: [drawing], seed: drawing } : drawing;
  const one = (kind: string, count: number) => `${kind}-${hashOf(kind + seed) % count}`;
  const table = drawings.length > 1 ? `laid ${one("cloth", CLOTHS)} ${one("laid", LAYOUTS)}` : "";
  return (
    <span ref={ref} class={`picture drawn size-${size} ${one("tint", TINTS)} ${table}`}>
      {isWanted &&
        drawings.map((name) => (
          <img key={name} loading="lazy" src={`${DRAWINGS}${name}.svg`} alt="" onError={hide} />
        ))}
    </span>
  );
};

/** Leaves only the background of a drawing that cannot be loaded, as without a network. */
const hide = ({ currentTarget }: { currentTarget: HTMLElement }) => {
  currentTarget.hidden = true;
};
