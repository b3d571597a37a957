/// <reference types="vite/client" />
// The QR reader for browsers without `BarcodeDetector`. It is downloaded only by them.

import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader';
import binary from 'zxing-wasm/reader/zxing_reader.wasm?url';

// Without `locateFile` the package loads its binary from a foreign server. It is loaded at once, so that it can be stored
// for use without a network.
await prepareZXingModule({ overrides: { locateFile: () => binary }, fireImmediately: true });

/** A ticket that fills a third of the picture is still readable at this width. */
const WIDTH_PX = 800;
const canvas = document.createElement('canvas');
const context = canvas.getContext('2d', { willReadFrequently: true })!;

export async function readCode(video: HTMLVideoElement, allFormats: boolean): Promise<string | undefined> {
  const scale = Math.min(1, WIDTH_PX / video.videoWidth);
  canvas.width = video.videoWidth * scale;
  canvas.height = video.videoHeight * scale;
  context.drawImage(video, 0, 0, canvas.width, canvas.height);
  const picture = context.getImageData(0, 0, canvas.width, canvas.height);
  const [found] = await readBarcodes(picture, { formats: allFormats ? [] : ['QRCode'], maxNumberOfSymbols: 1 });
  return found?.text;
}
