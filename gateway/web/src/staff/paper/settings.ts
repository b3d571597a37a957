// What this device prints, and on which paper.

import { store, stored } from '../../api/storage.ts';

export const PAPERS = ['80', '58', 'sheet'] as const;

export interface PrintSettings {
  /** The width of a roll in millimetres, or an office printer. */
  paper: (typeof PAPERS)[number];
  /** What the till prints after each sale. Gift cards count as tickets. */
  tickets: boolean;
  receipt: boolean;
}

/** Until somebody chooses, the till is taken to have a roll and the back office a printer for sheets. */
export const printSettings = (): PrintSettings =>
  stored('localStorage', 'printing') ?? {
    paper: location.pathname === '/staff/till' ? '80' : 'sheet',
    tickets: true,
    receipt: true,
  };

export const keepPrintSettings = (settings: PrintSettings) => store('localStorage', 'printing', settings);
