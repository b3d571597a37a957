// Reads lists that the API returns in pages.

interface Page<T> {
  items: T[];
  next_cursor?: string | null;
}

/** Reads pages until the last one, or until `isEnough` is true of an item. */
export async function allPages<T>(
  load: (cursor: string | undefined) => Promise<Page<T>>,
  isEnough?: (item: T) => boolean,
): Promise<T[]> {
  const items: T[] = [];
  let cursor: string | undefined;
  do {
    const page = await load(cursor);
    items.push(...page.items);
    cursor = page.next_cursor ?? undefined;
  } while (cursor && !(isEnough && items.some(isEnough)));
  return items;
}
