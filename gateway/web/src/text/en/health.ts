export const health = {
  lead: 'The server checks itself every five minutes, and mails failures to all admins.',
  again: 'Check again',
  checked: (time: string) => `Checked: ${time}`,
  remedy: 'What to do',
  summaries: {
    ok: 'Everything works.',
    warning: 'Something needs your attention.',
    failed: 'Something has failed.',
    off: 'This platform runs as separate services. Their metrics and alerts show its health.',
  },
  regions: 'See the regions',
  statuses: { ok: 'OK', warning: 'Warning', failed: 'Failed', off: 'Not checked' },
  topics: {
    database: 'Database',
    disk: 'Disk',
    clock: 'Clock',
    certificate: 'Certificate',
    mail: 'Mail',
    payments: 'Payments',
    backup: 'Backup',
  },
};
