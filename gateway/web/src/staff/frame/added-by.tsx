import { creators as text } from '../../text/creators.ts';

/** Who has added a key, a device, a webhook or a schedule. */
export const AddedBy = ({ of }: { of: { created_by_name?: string | null } }) =>
  of.created_by_name ? <small>{text.addedBy(of.created_by_name)}</small> : null;
