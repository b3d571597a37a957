// Divides a legal text into headings and paragraphs. Everything in them stays text.

export interface Block {
  isHeading: boolean;
  text: string;
}

export const blocksOf = (text: string): Block[] =>
  text
    .split(/\n\s*\n|^(# .*)$/m)
    .map(part => (part as string | undefined)?.trim() ?? '')
    .filter(part => part && part !== '#')
    .map(part => (part.startsWith('# ') ? { isHeading: true, text: part.slice(2) } : { isHeading: false, text: part }));
