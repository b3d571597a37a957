import type { creators as en } from '../en/creators.ts';

export const creators: typeof en = {
  addedBy: name => `Hinzugefügt von ${name}`,
};
