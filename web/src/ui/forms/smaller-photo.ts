/**
 * Reduces photos before they are sent. Photos of phones have about 5 MB and contain the position
 * where they were taken. Both are removed.
 */

const LONGEST_SIDE = 1_600;
const QUALITY = 0.82;

/**
 * Converts a photo to a JPEG of at most 1600 pixels. `undefined` if the browser cannot read the
 * file as a picture.
 */
export const smallerPhoto = async (file: Blob): Promise<Blob | undefined> => {
  const picture = await createImageBitmap(file).catch(() => undefined);
  if (!picture) return undefined;
  const scale = Math.min(1, LONGEST_SIDE / Math.max(picture.width, picture.height));
  const canvas = document.createElement("canvas");
  canvas.width = Math.round(picture.width * scale);
  canvas.height = Math.round(picture.height * scale);
  const context = canvas.getContext("2d");
  if (!context) return undefined;
  // JPEG has no transparency. Without a white background, a drawing would be on black.
  context.fillStyle = "#fff";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  return new Promise((resolve) => {
    canvas.toBlob((photo) => resolve(photo ?? undefined), "image/jpeg", QUALITY);
  });
};
