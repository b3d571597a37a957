// The look, the addresses and the legal texts of a company's shop.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { components } from '../../api/schema.d.ts';
import { visitor } from '../../api/session.ts';
import type { Cinema } from '../../api/types.ts';
import { legal } from '../../text/legal.ts';
import { shop as text } from '../../text/shop.ts';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { CheckField, SelectField, TextArea, TextField } from '../frame/fields.tsx';
import { Form, type FormState, ifMatch, invalid, useForm } from '../frame/form.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';
import { useUnsaved } from '../frame/use-unsaved.ts';
import { isColour } from './colours.ts';
import { LogoField } from './logo.tsx';
import { Preview } from './preview.tsx';

type Shop = components['schemas']['Shop'];

/** `--accent` of base.css. */
const USUAL_COLOUR = '#ffc42e';

async function ownCompanies() {
  const grants = visitor.value?.roles.filter(({ role }) => role === 'owner' || role === 'admin') ?? [];
  const all = await allPages(cursor => call('get', '/v1/companies', { query: { limit: 200, cursor } }));
  return all.filter(({ id }) => grants.some(({ company_id }) => (company_id ?? id) === id));
}

function ShopPage({ cinema }: { cinema: Cinema | undefined }) {
  const companies = useLoad(ownCompanies);
  const [chosen, choose] = useState(cinema?.company_id);
  return (
    <div class="form-page">
      <PageHead title={text.title} lead={text.lead} />
      <Loaded of={companies}>
        {all => {
          const company = all.find(({ id }) => id === chosen) ?? all[0];
          if (!company) return <p class="blank">{text.onlyOwners}</p>;
          return (
            <>
              {all.length > 1 && (
                <SelectField
                  label={text.company}
                  name="company"
                  value={company.id}
                  onChange={choose}
                  options={all.map(({ id, name }) => [id, name] as const)}
                />
              )}
              <OfCompany key={company.id} id={company.id} />
            </>
          );
        }}
      </Loaded>
    </div>
  );
}

function OfCompany({ id }: { id: string }) {
  const load = () => call('get', '/v1/companies/{id}/shop', { path: { id } });
  return <Loaded of={useLoad(load)}>{shop => <ShopForm loaded={shop} load={load} />}</Loaded>;
}

const valuesOf = ({ name, colour, logo, host, sender, reply_to, terms, privacy, imprint }: Shop) => ({
  name: name ?? '',
  colour: colour ?? '',
  logo: logo ?? '',
  host: host ?? '',
  sender: sender ?? '',
  reply_to: reply_to ?? '',
  confirm: false,
  terms: terms ?? '',
  privacy: privacy ?? '',
  imprint: imprint ?? '',
});

/** Also takes `0B6E4F` and `#0b6`, as people copy them. */
const colourOf = (typed: string) =>
  typed
    .trim()
    .replace(/^(?=\w)/, '#')
    .replace(/^#(\w)(\w)(\w)$/, '#$1$1$2$2$3$3');

function ShopForm({ loaded, load }: { loaded: Shop; load: () => Promise<Shop> }) {
  const [shop, setShop] = useState(loaded);
  const form: FormState<ReturnType<typeof valuesOf>> = useForm(valuesOf(loaded), async ({ confirm, ...values }) => {
    const body = { ...values, colour: colourOf(values.colour) };
    if (body.colour && !isColour(body.colour)) throw invalid('colour', text.badColour);
    const path = { id: shop.company_id };
    const request = { path, query: { confirm }, body, headers: ifMatch(shop.version) };
    show(await call('put', '/v1/companies/{id}/shop', request));
    toast(text.saved);
  });
  useUnsaved(form.isChanged);
  const show = (stored: Shop) => {
    setShop(stored);
    form.setAll(valuesOf(stored));
  };
  const loadTheirs = async () => show(await load());
  const unconfirmed = (['host', 'sender'] as const)
    .filter(name => form.values[name].trim() && form.values[name] !== shop.confirmed[name])
    .map(name => form.values[name])
    .join(', ');
  const isAdmin = visitor.value?.roles.some(({ role, company_id }) => role === 'admin' && !company_id);
  const colour = colourOf(form.values.colour);
  const hasTexts = !!(shop.terms ?? shop.privacy ?? shop.imprint);
  return (
    <Form form={form} onReload={loadTheirs} actions={hasTexts && <a href={`/legal/${shop.company_id}`}>{text.view}</a>}>
      <div class="stack">
        <section class="panel">
          <h2>{text.look}</h2>
          <TextField label={text.name} hint={text.nameHint} maxLength={60} {...form.field('name')} />
          <LogoField {...form.field('logo')} />
          <div class="colour">
            <TextField label={text.colour} hint={text.colourHint} spellcheck={false} {...form.field('colour')} />
            <input
              type="color"
              aria-label={text.pick}
              value={isColour(colour) ? colour : USUAL_COLOUR}
              onInput={event => form.set('colour', event.currentTarget.value)}
            />
          </div>
          <Preview name={form.values.name.trim() || 'Marquee'} colour={colour} logo={form.values.logo} />
        </section>
        <section class="panel">
          <h2>{text.addresses}</h2>
          <TextField
            label={text.host}
            hint={text.hostHint(location.hostname)}
            inputMode="url"
            spellcheck={false}
            {...form.field('host')}
          />
          <TextField label={text.sender} hint={text.senderHint} type="email" {...form.field('sender')} />
          <TextField label={text.replyTo} hint={text.replyToHint} type="email" {...form.field('reply_to')} />
          {unconfirmed && <p class="notice">{text.unconfirmed(unconfirmed)}</p>}
          {unconfirmed && isAdmin && <CheckField label={text.confirm} {...form.field('confirm')} />}
        </section>
        <section class="panel">
          <h2>{text.legal}</h2>
          <p class="hint">{text.legalHint}</p>
          {(['terms', 'privacy', 'imprint'] as const).map(name => (
            // `maxLength` would cut a pasted text without a word. The API names the limit instead.
            <TextArea key={name} label={legal.texts[name]} rows={name === 'imprint' ? 5 : 9} {...form.field(name)} />
          ))}
        </section>
      </div>
    </Form>
  );
}

mountOffice(text.title, ShopPage);
