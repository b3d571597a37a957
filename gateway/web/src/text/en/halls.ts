// The editor for the seats of a hall.

import type { Fault } from '../../staff/hall/plan.ts';
import { plural } from '../language.ts';

export const halls = {
  title: 'Hall',
  newHall: 'New hall',
  name: 'Name',
  add: 'Add a hall',
  create: 'Create the hall',
  none: 'This cinema has no hall yet.',
  seats: 'Seats',
  seating: 'Seating',
  numbered: 'Numbered seats',
  freeSeating: 'Free seating',
  freeSeatingHint: 'Customers choose a number of tickets, not seats.',
  places: 'Places',
  placesHint: 'Without wheelchair places.',
  wheelchairs: 'Wheelchair places',
  onlyCounts: 'With free seating, only the numbers of seats and wheelchair spaces count.',
  cleaning: 'Cleaning',
  minutes: 'min',
  forNewShows: 'For new shows.',
  attributes: 'Features',
  ownAttributes: 'Further features',
  ownExample: 'Sofas, bar service',
  saveSettings: 'Save the settings',
  retire: 'Retire the hall',
  retireMeans: 'It takes no new shows. Those that are planned go on, and you can open the hall again.',
  retired: 'retired',
  isRetired: 'This hall is retired and takes no new shows.',
  reopen: 'Open the hall again',
  reopenMeans: 'Shows can be planned in it again.',
  remove: 'Delete the hall',
  removeMeans: 'The hall and its plan are deleted for good.',
  inUse: 'This hall has or had shows, so it cannot be deleted. Retire it instead.',
  keepsShows: 'Changes apply to shows that are created from now on.',
  tool: 'What to put on a place',
  aisle: 'No seat',
  crossAisle: 'Aisle between rows',
  undo: 'Undo',
  redo: 'Redo',
  save: (seats: number) => `Save ${plural(seats, { one: '# seat', other: '# seats' })}`,
  savedOnlySeats: 'The seats are saved. The settings above are not saved yet.',
  saved: 'The hall is saved.',
  plan: 'Places of the hall',
  rows: 'Rows',
  row: (name: string) => `Row ${name}`,
  column: (number: number) => `Column ${number}`,
  seat: (row: string, number: number | string, type: string) => `Row ${row}, seat ${number}, ${type}`,
  screen: 'SCREEN',
  preview: 'As customers see it',
  addRow: 'Add a row',
  addColumn: 'Add a column',
  renameAll: 'Name all rows anew',
  markHint: 'Click on a row’s letter or the dot above a column for more.',
  rowName: 'Row',
  fill: 'Fill with the chosen kind',
  shift: 'Move by half a seat',
  numberFromLeft: 'Number from the left',
  numberFromRight: 'Number from the right',
  rowBehind: 'Row behind',
  aisleBehind: 'Aisle behind',
  removeRow: 'Remove the row',
  aisleBefore: 'Aisle to the left',
  aisleAfter: 'Aisle to the right',
  removeColumn: 'Remove the column',
  keys: 'Keyboard: arrow keys move, Space sets the chosen kind, Shift with an arrow key moves and sets, Control+Z undoes.',
  fault: (fault: Fault): string => {
    switch (fault.kind) {
      case 'no-seats':
        return 'A hall needs at least one seat.';
      case 'row-name':
        return fault.row ? `There are two rows ${fault.row}.` : 'A row has no name.';
      case 'same-seat':
        return `There are two seats ${fault.seat}.`;
      case 'companion':
        return `${fault.seat}: a companion seat needs a wheelchair space directly beside it.`;
    }
  },
};
