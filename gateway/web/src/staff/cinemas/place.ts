// What the form of a cinema reads from a typed position, and proposes for a country. Pure functions.

export interface Point {
  latitude: number;
  longitude: number;
}

const DEGREES = String.raw`(-?\d{1,3}(?:[.,]\d+)?)`;
const IN_LINK = String.raw`(-?\d{1,3}\.\d+)`;
const PATTERNS = [
  /^(-?\d{1,3}(?:\.\d+)?),(-?\d{1,3}\.\d+)$/,
  new RegExp(String.raw`^${DEGREES}°?\s*([NS])?(?:\s*;\s*|,?\s+)${DEGREES}°?\s*([EOW])?$`, 'i'),
];
/** A link's marker comes before the centre of its map. */
const LINKS = [
  `!3d${IN_LINK}!4d${IN_LINK}`,
  `mlat=${IN_LINK}&mlon=${IN_LINK}`,
  `[@=:]${IN_LINK}(?:,|%2C)${IN_LINK}`,
  String.raw`#map=\d+/${IN_LINK}/${IN_LINK}`,
].map(pattern => new RegExp(pattern));

function degrees(number: string, side = ''): number {
  const value = Number(number.replace(',', '.'));
  return /[SW]/i.test(side) ? -Math.abs(value) : value;
}

function coordinatesIn(text: string): [number, number] | undefined {
  const plain = [PATTERNS[0]!, ...LINKS].map(pattern => pattern.exec(text)).find(Boolean);
  if (plain) return [degrees(plain[1]!), degrees(plain[2]!)];
  const spaced = PATTERNS[1]!.exec(text);
  return spaced ? [degrees(spaced[1]!, spaced[2]), degrees(spaced[3]!, spaced[4])] : undefined;
}

/** Reads "52.517, 13.389", "52,517 13,389", "33.87° S, 151.21° E" and the links of the usual maps. */
export function parsePoint(typed: string): Point | undefined {
  const [latitude = NaN, longitude = NaN] = coordinatesIn(typed.trim()) ?? [];
  return Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180 ? { latitude, longitude } : undefined;
}

const EURO = 'AD AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MC ME MT NL PT SI SK SM VA XK';
/** Each begins with the code of its country. */
const NATIONAL =
  'AED ARS AUD BRL CAD CHF CLP CNY COP CZK DKK EGP GBP HKD HUF IDR ILS INR ISK JPY KES KRW MAD MXN MYR NGN NOK NZD PEN PHP '
  + 'PKR PLN RON RSD SAR SEK SGD THB TRY TWD UAH USD UYU VND ZAR';

export function usualCurrency(country: string): string | undefined {
  if (EURO.split(' ').includes(country)) return 'EUR';
  if (['EC', 'PR', 'SV'].includes(country)) return 'USD';
  if (country === 'LI') return 'CHF';
  return NATIONAL.split(' ').find(code => code.slice(0, 2) === country);
}

/** The country's time zones, in browsers that know them. */
export function zonesOf(country: string): string[] {
  const place = new Intl.Locale(`und-${country}`) as { getTimeZones?: () => string[]; timeZones?: string[] };
  return place.getTimeZones?.() ?? place.timeZones ?? [];
}

/** The device's zone if the country has it. In a country with several others, a guess would go unnoticed. */
export function likelyZone(country: string, zones: string[], ofDevice: string): string {
  if (zones.includes(ofDevice)) return ofDevice;
  // Its second zone is that of one village.
  if (country === 'DE') return 'Europe/Berlin';
  return zones.length === 1 ? zones[0]! : '';
}
