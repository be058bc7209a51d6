/** Photos of restaurants and dishes, and the drawings that stand in for them. */

import { useSignal } from "@preact/signals";
import { useInView } from "./in-view.ts";
import { drawnLook } from "./look.ts";
import type { Scene } from "./scenes.ts";
import "./picture.css";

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
  const { look, files } = drawnLook(drawing, size);
  return (
    <span ref={ref} class={look}>
      {isWanted &&
        files.map((file) => <img key={file} loading="lazy" src={file} alt="" onError={hide} />)}
    </span>
  );
};

/** Leaves only the background of a drawing that cannot be loaded, as without a network. */
const hide = ({ currentTarget }: { currentTarget: HTMLElement }) => {
  currentTarget.hidden = true;
};
