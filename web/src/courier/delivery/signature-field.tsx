/**
 * Field for signing with a finger. The picture is always black on white, whatever the design of the
 * page is.
 */

import { useEffect, useRef } from "preact/hooks";
import { t } from "../../core/texts/courier/index.ts";
import { Button } from "../../ui/forms/button.tsx";

const WIDTH = 1_000;
const HEIGHT = 400;
const PEN = 7;
/** Minimum length of a signature. A shorter line is an accidental touch. */
const LEAST = 200;

export const SignatureField = (props: { onChange: (image: Blob | undefined) => void }) => {
  const canvas = useRef<HTMLCanvasElement>(null);
  const line = useRef({ length: 0 });
  const { onChange } = props;
  const clear = () => {
    const context = canvas.current?.getContext("2d");
    if (!context) return;
    context.fillStyle = "#fff";
    context.fillRect(0, 0, WIDTH, HEIGHT);
    line.current.length = 0;
    onChange(undefined);
  };
  useEffect(() => {
    clear();
    const stop = new AbortController();
    if (canvas.current) listen(canvas.current, line.current, onChange, stop.signal);
    return () => stop.abort();
  }, []);
  return (
    <div class="signature">
      <canvas ref={canvas} width={WIDTH} height={HEIGHT} role="img" aria-label={t("sign_field")} />
      <Button kind="quiet" onPress={clear}>
        {t("clear")}
      </Button>
    </div>
  );
};

const listen = (
  canvas: HTMLCanvasElement,
  line: { length: number },
  onChange: (image: Blob | undefined) => void,
  signal: AbortSignal,
) => {
  const context = canvas.getContext("2d");
  if (!context) return;
  context.lineWidth = PEN;
  context.lineCap = "round";
  context.lineJoin = "round";
  let last: [number, number] | undefined;
  const at = ({ offsetX, offsetY }: PointerEvent): [number, number] => [
    (offsetX / canvas.clientWidth) * WIDTH,
    (offsetY / canvas.clientHeight) * HEIGHT,
  ];
  const down = (event: PointerEvent) => {
    canvas.setPointerCapture(event.pointerId);
    last = at(event);
  };
  const move = (event: PointerEvent) => {
    if (!last) return;
    const next = at(event);
    context.beginPath();
    context.moveTo(...last);
    context.lineTo(...next);
    context.stroke();
    line.length += Math.hypot(next[0] - last[0], next[1] - last[1]);
    last = next;
  };
  const up = () => {
    last = undefined;
    if (line.length > LEAST) canvas.toBlob((image) => onChange(image ?? undefined), "image/png");
  };
  canvas.addEventListener("pointerdown", down, { signal });
  canvas.addEventListener("pointermove", move, { signal });
  canvas.addEventListener("pointerup", up, { signal });
  canvas.addEventListener("pointercancel", up, { signal });
};
