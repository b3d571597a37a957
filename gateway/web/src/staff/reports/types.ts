import type { Answer, PathOf } from '../../api/client.ts';
import type { paths } from '../../api/schema.d.ts';

type ItemOf<P extends PathOf<'get'>> = Answer<paths[P]['get']> extends { items: (infer Item)[] } ? Item : never;

export type ShowOccupancy = ItemOf<'/v1/cinemas/{id}/reports/occupancy'>;
export type ReturnSchedule = ItemOf<'/v1/cinemas/{id}/return-schedules'>;
