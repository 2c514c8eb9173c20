// Shrinks a photo before it is sent. Drawing it anew turns it upright and leaves all its metadata behind.

const longestSide = 1600;
const quality = 0.8;

/**
 * Draws a picture on white paper, no larger than `side` pixels either way.
 * @param {ImageBitmap | HTMLCanvasElement} picture
 * @param {HTMLCanvasElement} canvas
 * @param {number} side
 */
function draw(picture, canvas, side) {
  const scale = Math.min(1, side / Math.max(picture.width, picture.height));
  canvas.width = Math.max(1, Math.round(picture.width * scale));
  canvas.height = Math.max(1, Math.round(picture.height * scale));
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.fillStyle = "white";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.imageSmoothingQuality = "high";
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
}

/**
 * Returns a photo as a small JPEG, and shows it in `preview`. Whatever this browser cannot decode is returned as it is.
 * @param {File} file
 * @param {HTMLCanvasElement} preview
 * @returns {Promise<File>}
 */
export async function shrink(file, preview) {
  if (file.type && !file.type.startsWith("image/")) return file;
  const canvas = document.createElement("canvas");
  try {
    // Older browsers refuse the option, and turn the picture without it.
    const picture = await createImageBitmap(file, { imageOrientation: "from-image" }).catch(() => createImageBitmap(file));
    draw(picture, canvas, longestSide);
    picture.close();
    draw(canvas, preview, 320);
    preview.hidden = false;
    /** @type {Blob | null} */
    const jpeg = await new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", quality));
    return jpeg ? new File([jpeg], `${file.name.replace(/\.[^.]*$/, "")}.jpg`, { type: jpeg.type }) : file;
  } catch {
    return file;
  } finally {
    // Safari frees a canvas's memory only then.
    canvas.width = 0;
  }
}
