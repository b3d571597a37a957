// One file has all languages, so that it is the same for every visitor and cache.

import { widget as de } from '../text/de/widget.ts';
import { widget as en } from '../text/en/widget.ts';
import { widget as fr } from '../text/fr/widget.ts';
import { widget as ja } from '../text/ja/widget.ts';
import { widget as pl } from '../text/pl/widget.ts';
import { widget as zh } from '../text/zh/widget.ts';

export const WORDS = { en, de, fr, ja, pl, zh };
