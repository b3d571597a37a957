import { useEffect } from 'preact/hooks';

/** Shows the shop of this cinema, once it is known. The script for that is loaded after the page's content. */
export function useShop(cinemaId: string | undefined, companyId?: string): void {
  useEffect(() => {
    if (cinemaId) import('./brand.ts').then(({ showShop }) => showShop(cinemaId, companyId)).catch(() => undefined);
  }, [cinemaId]);
}
