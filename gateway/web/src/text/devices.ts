import { devices as de } from './de/devices.ts';
import { devices as en } from './en/devices.ts';
import { language } from './language.ts';

export const devices = { en, de }[language];
