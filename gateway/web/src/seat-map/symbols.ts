// Draws one seat. Shapes and marks show type and state, so that the map does not depend on colours.

import type { SeatType } from '../api/types.ts';
import type { Colours } from './colours.ts';

/** The displayed state. Customers see `taken` instead of held, sold and blocked. */
export type State = 'free' | 'chosen' | 'taken' | 'held' | 'sold' | 'blocked';

type Context = OffscreenCanvasRenderingContext2D | CanvasRenderingContext2D;

/** Draws into the square from 0 to `size`. */
export function drawSeat(context: Context, size: number, type: SeatType, state: State, colours: Colours): void {
  context.save();
  context.scale(size, size);
  context.lineCap = context.lineJoin = 'round';
  const isFree = state === 'free';
  if (isFree || state === 'chosen') {
    context.fillStyle = isFree ? colours[type] : colours.chosen;
    outline(context, type, 0.08);
    context.fill();
    context.strokeStyle = context.fillStyle = isFree ? colours['on-seat'] : colours['on-chosen'];
    if (isFree) typeMark(context, type);
    else {
      context.lineWidth = 0.06;
      outline(context, type, 0.11);
      context.stroke();
      path(context, 0.12, [0.3, 0.52], [0.45, 0.67], [0.72, 0.34]);
    }
  } else {
    context.strokeStyle = context.fillStyle = colours.taken;
    context.lineWidth = 0.05;
    outline(context, type, 0.16);
    context.stroke();
    stateMark(context, state);
  }
  context.restore();
}

/** Wheelchair spaces and companion seats are round. */
function outline(context: Context, type: SeatType, inset: number): void {
  context.beginPath();
  if (type === 'accessible' || type === 'companion') {
    context.arc(0.5, 0.5, 0.5 - inset, 0, 2 * Math.PI);
    return;
  }
  const [back, front] = type === 'standard' ? [0.2, 0.2] : [0.12, 0.4];
  const side = 1 - 2 * inset;
  context.roundRect(inset, inset, side, side, [back, back, front, front]);
}

function path(context: Context, width: number, ...points: [number, number][]): void {
  context.lineWidth = width;
  context.beginPath();
  for (const [x, y] of points) context.lineTo(x, y);
  context.stroke();
}

function typeMark(context: Context, type: SeatType): void {
  // A bar or a crown, above the seat's number.
  if (type === 'premium') path(context, 0.07, [0.24, 0.24], [0.76, 0.24]);
  if (type === 'vip') path(context, 0.07, [0.24, 0.2], [0.37, 0.32], [0.5, 0.2], [0.63, 0.32], [0.76, 0.2]);
  if (type !== 'accessible' && type !== 'companion') return;
  context.beginPath();
  if (type === 'companion') {
    // A head and shoulders.
    context.arc(0.5, 0.34, 0.12, 0, 2 * Math.PI);
    context.fill();
    context.beginPath();
    context.arc(0.5, 0.74, 0.22, Math.PI, 0);
    return context.fill();
  }
  // Somebody in a wheelchair.
  context.arc(0.46, 0.27, 0.08, 0, 2 * Math.PI);
  context.fill();
  path(context, 0.07, [0.46, 0.4], [0.46, 0.57], [0.62, 0.57], [0.7, 0.73]);
  context.beginPath();
  context.arc(0.47, 0.62, 0.17, 0.3, Math.PI * 1.4);
  context.stroke();
}

function stateMark(context: Context, state: State): void {
  if (state === 'taken' || state === 'sold') {
    path(context, 0.07, [0.38, 0.38], [0.62, 0.62]);
    path(context, 0.07, [0.62, 0.38], [0.38, 0.62]);
  }
  if (state === 'blocked') path(context, 0.1, [0.33, 0.5], [0.67, 0.5]);
  if (state === 'held') {
    context.beginPath();
    context.arc(0.5, 0.5, 0.1, 0, 2 * Math.PI);
    context.fill();
  }
}
