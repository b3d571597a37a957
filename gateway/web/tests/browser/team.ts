import { until } from './api.ts';
import { mailTo } from './platform.ts';

/** The path and the query of the link in the newest invitation to this address, once there is one other than `old`. */
export async function invitationLink(address: string, old?: string): Promise<string> {
  const find = () => {
    const mail = mailTo(address, 'You are invited to join a team');
    // A company's name with an accent causes this encoding.
    const text = mail?.includes('quoted-printable') ? mail.replaceAll('=\n', '').replaceAll('=3D', '=') : mail;
    return text?.match(/\/account\/invitation\?token=\S+/)?.[0];
  };
  await until(() => Promise.resolve(![undefined, old].includes(find())));
  return find()!;
}
