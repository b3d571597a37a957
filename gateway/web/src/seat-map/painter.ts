// Paints the visible part of a hall onto a canvas.

import type { Colours } from './colours.ts';
import type { Hall, Seat } from './seats.ts';
import { drawSeat, type State } from './symbols.ts';

/** Space around the seats, in seats: row letters at the sides, the screen above. */
export const MARGIN = { side: 1.4, top: 2.6, bottom: 0.4 };
/** Smallest seat size with a visible number. */
const NUMBER_FROM_PX = 26;
/** Smallest distance between a row's letter and the edge of the map. */
const LABEL_PX = 10;

export interface View {
  /** Size of a seat in CSS pixels. */
  pitch: number;
  /** Position of the hall's top left corner, including margins, on the canvas in CSS pixels. */
  left: number;
  top: number;
  width: number;
  height: number;
}

export interface Scene {
  hall: Hall;
  colours: Colours;
  stateOf(seat: Seat): State;
  marked: Seat | undefined;
  screenLabel: string;
}

export class Painter {
  private readonly canvas: HTMLCanvasElement;
  private readonly context: CanvasRenderingContext2D;
  /** Cached images of seats, by type and state. */
  private looks = new Map<string, OffscreenCanvas>();
  private looksFor = '';

  constructor(canvas: HTMLCanvasElement) {
    this.canvas = canvas;
    this.context = canvas.getContext('2d')!;
  }

  /** Clears the cached images after a change of colours. */
  forget(): void {
    this.looks.clear();
  }

  /** With `only`, redraws just these seats. */
  paint(scene: Scene, view: View, only?: Set<Seat>): void {
    const ratio = devicePixelRatio;
    const [width, height] = [Math.round(view.width * ratio), Math.round(view.height * ratio)];
    if (this.canvas.width !== width || this.canvas.height !== height) Object.assign(this.canvas, { width, height });
    if (this.looksFor !== `${view.pitch} ${ratio}`) {
      this.looksFor = `${view.pitch} ${ratio}`;
      this.looks.clear();
    }
    const { context } = this;
    const { pitch } = view;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    const across = (x: number) => view.left + (x + MARGIN.side) * pitch;
    const down = (y: number) => view.top + (y + MARGIN.top) * pitch;

    context.save();
    if (only) {
      context.beginPath();
      for (const { x, y } of only) context.rect(across(x) - pitch / 2, down(y) - pitch / 2, pitch, pitch);
      context.clip();
    }
    context.clearRect(0, 0, view.width, view.height);
    this.paintScreen(scene, view, across, down);
    for (const row of scene.hall.rows) {
      const y = down(row[0]!.y);
      const isVisible = y > -pitch && y < view.height + pitch;
      if (!isVisible || (only && !row.some(seat => only.has(seat)))) continue;
      for (const seat of row) {
        const x = across(seat.x);
        const isChanged = !only || only.has(seat);
        if (isChanged && x > -pitch && x < view.width + pitch) this.paintSeat(scene, seat, pitch, x, down(seat.y));
      }
      this.paintRowLabel(scene, row[0]!.row, Math.max(across(row[0]!.x - 1.1), LABEL_PX), y);
      this.paintRowLabel(scene, row[0]!.row, across(row.at(-1)!.x + 1.1), y);
    }
    context.restore();
  }

  private paintSeat({ colours, stateOf, marked }: Scene, seat: Seat, pitch: number, x: number, y: number): void {
    const { context } = this;
    const state = stateOf(seat);
    const withNumber =
      state === 'free' && pitch >= NUMBER_FROM_PX && seat.type !== 'accessible' && seat.type !== 'companion';
    context.drawImage(this.look(seat, state, pitch, colours), x - pitch / 2, y - pitch / 2, pitch, pitch);
    if (withNumber) {
      context.fillStyle = colours['on-seat'];
      context.font = `600 ${Math.round(pitch * 0.34)}px system-ui, sans-serif`;
      context.fillText(seat.number, x, y + pitch * (seat.type === 'standard' ? 0.02 : 0.1));
    }
    if (seat === marked) {
      context.strokeStyle = colours.focus;
      const width = (context.lineWidth = Math.max(2, pitch * 0.08));
      context.beginPath();
      context.roundRect(x - (pitch - width) / 2, y - (pitch - width) / 2, pitch - width, pitch - width, pitch * 0.25);
      context.stroke();
    }
  }

  private look(seat: Seat, state: State, pitch: number, colours: Colours): OffscreenCanvas {
    const name = `${seat.type} ${state}`;
    let look = this.looks.get(name);
    if (!look) {
      const size = Math.max(1, Math.round(pitch * devicePixelRatio));
      look = new OffscreenCanvas(size, size);
      drawSeat(look.getContext('2d')!, size, seat.type, state, colours);
      this.looks.set(name, look);
    }
    return look;
  }

  /** The letters on the left stay at the map's edge, so that they are visible while the map is zoomed. */
  private paintRowLabel({ colours }: Scene, row: string, x: number, y: number): void {
    const { context } = this;
    context.font = '600 11px system-ui, sans-serif';
    const width = context.measureText(row).width + 7;
    context.fillStyle = colours.ground;
    context.beginPath();
    context.roundRect(x - width / 2, y - 8, width, 16, 5);
    context.fill();
    context.fillStyle = colours.label;
    context.fillText(row, x, y + 0.5);
  }

  /** Draws a curved screen with its light on the first rows. */
  private paintScreen(
    { hall, colours, screenLabel }: Scene,
    view: View,
    across: (x: number) => number,
    down: (y: number) => number,
  ): void {
    const { context } = this;
    const [left, right, middle] = [across(hall.width * 0.08), across(hall.width * 0.92), across(hall.width / 2)];
    const [top, bend, floor] = [down(-1.75), view.pitch * 0.7, down(Math.min(5, hall.height * 0.6))];
    if (floor < 0) return;
    const light = context.createLinearGradient(0, top, 0, floor);
    light.addColorStop(0, colours.screen);
    light.addColorStop(1, 'transparent');
    context.fillStyle = light;
    context.globalAlpha = 0.16;
    context.beginPath();
    context.moveTo(left, top);
    context.quadraticCurveTo(middle, top - bend, right, top);
    context.lineTo(across(hall.width + 0.6), floor);
    context.lineTo(across(-0.6), floor);
    context.fill();
    context.globalAlpha = 1;
    context.strokeStyle = colours.screen;
    context.lineCap = 'round';
    context.lineWidth = Math.max(3, view.pitch * 0.14);
    context.beginPath();
    context.moveTo(left, top);
    context.quadraticCurveTo(middle, top - bend, right, top);
    context.stroke();
    context.fillStyle = colours.label;
    context.font = '600 11px system-ui, sans-serif';
    context.fillText(screenLabel, middle, top + Math.max(9, view.pitch * 0.45));
  }
}
