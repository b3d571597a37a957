// The page that exports the customers who want news.

export const newsletter = {
  lead: 'The customers who asked for your news at checkout, as a file for your mailing program.',
  forManagers: 'Only managers of all cinemas of a company export its customers.',
  addresses: 'Addresses',
  confirmed: 'Only confirmed addresses',
  all: 'All addresses',
  confirmedHint: 'These customers have opened a link in a mail to their address.',
  allHint:
    'Anyone may have typed an address with “false” in the column “confirmed”. Have it confirmed before you send news.',
  format: 'File',
  csv: 'CSV with commas',
  csv_semicolon: 'CSV with semicolons',
  fresh:
    'Replace your list before each mailing: a new file leaves out those who have withdrawn. Each download is in the audit log.',
  download: 'Download',
  saved: (count: number) => (count === 1 ? 'The file has 1 address.' : `The file has ${count} addresses.`),
  none: 'There are no such addresses.',
};
