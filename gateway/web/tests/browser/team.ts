import { until } from './api.ts';
import { mailTo } from './platform.ts';

/** The path and the query of the link in the newest invitation to this address, once there is one other than `old`. */
export async function invitationLink(address: string, old?: string): Promise<string> {
  const find = () => mailTo(address, 'You are invited to join a team')?.match(/\/account\/invitation\?token=\S+/)?.[0];
  await until(() => Promise.resolve(![undefined, old].includes(find())));
  return find()!;
}
