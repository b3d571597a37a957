// The statuses of a show with free seating, which has no map to keep them.

import { useMemo, useState } from 'preact/hooks';

import type { SeatType } from '../api/types.ts';
import type { SeatMap } from './index.ts';
import type { Hall, Seat, Status } from './seats.ts';

export type Statuses = Pick<SeatMap, 'statusOf' | 'setStatus' | 'setStatuses'>;
export interface Places extends Statuses {
  /** The places of a type that have this status. */
  all(type: SeatType, status: Status): Seat[];
}

export const PLACE_TYPES = ['standard', 'accessible'] as const;

/** Renders again when a status changes. */
export function usePlaces(hall: Hall): Places {
  const [, render] = useState({});
  return useMemo(() => {
    let statuses: string[] = [];
    return {
      statusOf: seat => statuses[seat.index] as Status,
      setStatus(seat, status) {
        statuses[seat.index] = status;
        render({});
      },
      setStatuses(letters) {
        statuses = [...letters];
        render({});
      },
      all: (type, status) => hall.seats.filter(seat => seat.type === type && statuses[seat.index] === status),
    };
  }, [hall]);
}
