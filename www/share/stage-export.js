// @ts-check
// Saves a part of the page as an SVG, a PNG or a GIF. All three start from the same vector drawing.
//
// The SVG has limits. CSS gradients are HTML in a `foreignObject`, so some programs show the background color instead.
// PowerPoint ignores the embedded font and `textLength`, so labels can overflow, and the page recommends the PNG for slides.
// Blurred shadows and sliders become plain shapes. Masks on content, list markers and other fields' contents are left out.

import { draw } from "./stage-export-drawing.js";
import { Frames } from "./stage-export-gif.js";

const PNG_SCALE = 2;
/** A laptop's stage fits without scaling, which would blur its text. */
const FILM_WIDTH_MAX = 1024;

/**
 * Returns the element as it looks now, on the page's background color.
 * @param {HTMLElement} element
 * @param {"svg" | "png"} format
 * @returns {Promise<Blob>}
 */
export async function picture(element, format) {
  const { svg, width, height } = await draw(element);
  if (format === "svg") return new Blob([svg], { type: "image/svg+xml" });
  const canvas = new OffscreenCanvas(width * PNG_SCALE, height * PNG_SCALE);
  await paint(svg, canvas, PNG_SCALE);
  return canvas.convertToBlob({ type: "image/png" });
}

/** Records an element as a looping GIF. The first frame decides the size. */
export class Film {
  #element;
  #frames = new Frames();
  /** @type {OffscreenCanvas | undefined} */
  #canvas;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.#element = element;
  }

  /**
   * Captures the element as the next frame. Wait for one call before you make the next.
   * @param {number} ms How long the frame is shown.
   */
  async add(ms) {
    const { svg, width, height } = await draw(this.#element);
    // A phone's stage is narrow and its text is small, so it's enlarged.
    const first = width * 2 <= FILM_WIDTH_MAX ? 2 : Math.min(1, FILM_WIDTH_MAX / width);
    const canvas = (this.#canvas ??= new OffscreenCanvas(Math.round(width * first), Math.round(height * first)));
    const pen = await paint(svg, canvas, Math.min(canvas.width / width, canvas.height / height));
    this.#frames.add(pen.getImageData(0, 0, canvas.width, canvas.height), ms);
  }

  /** @returns {Blob} */
  finish() {
    if (!this.#canvas) throw new Error("The film has no frames. Call add() before finish().");
    return this.#frames.encode(this.#canvas.width, this.#canvas.height);
  }
}

/**
 * @param {string} svg
 * @param {OffscreenCanvas} canvas
 * @param {number} scale
 */
async function paint(svg, canvas, scale) {
  const image = new Image();
  // A canvas can't be read after it has shown a `foreignObject` from a `blob:` address.
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const pen = canvas.getContext("2d", { willReadFrequently: true });
  if (!pen) throw new Error("The browser has no canvas for the picture.");
  pen.fillStyle = getComputedStyle(document.body).backgroundColor;
  pen.fillRect(0, 0, canvas.width, canvas.height);
  pen.drawImage(image, 0, 0, image.width * scale, image.height * scale);
  return pen;
}
