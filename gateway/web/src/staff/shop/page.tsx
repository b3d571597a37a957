// The name, the colour and the legal texts of a company's shop.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { components } from '../../api/schema.d.ts';
import { visitor } from '../../api/session.ts';
import type { Cinema } from '../../api/types.ts';
import { isColour, propertiesOf } from '../../customer/shop/colours.ts';
import { legal } from '../../text/legal.ts';
import { shop as text } from '../../text/shop.ts';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { SelectField, TextArea, TextField } from '../frame/fields.tsx';
import { Form, ifMatch, invalid, useForm } from '../frame/form.tsx';
import { allPages } from '../frame/lists.ts';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';
import { useUnsaved } from '../frame/use-unsaved.ts';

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

const valuesOf = ({ name, colour, terms, privacy, imprint }: Shop) => ({
  name: name ?? '',
  colour: colour ?? '',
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
  const form = useForm(valuesOf(loaded), async values => {
    const body = { ...values, colour: colourOf(values.colour) };
    if (body.colour && !isColour(body.colour)) throw invalid('colour', text.badColour);
    const path = { id: shop.company_id };
    setShop(await call('put', '/v1/companies/{id}/shop', { path, body, headers: ifMatch(shop.version) }));
    toast(text.saved);
  });
  useUnsaved(form.isChanged);
  const loadTheirs = async () => {
    const theirs = await load();
    setShop(theirs);
    form.setAll(valuesOf(theirs));
  };
  const colour = colourOf(form.values.colour);
  const hasTexts = !!(shop.terms ?? shop.privacy ?? shop.imprint);
  return (
    <Form form={form} onReload={loadTheirs} actions={hasTexts && <a href={`/legal/${shop.company_id}`}>{text.view}</a>}>
      <div class="stack">
        <section class="panel">
          <h2>{text.look}</h2>
          <TextField label={text.name} hint={text.nameHint} maxLength={60} {...form.field('name')} />
          <div class="colour">
            <TextField label={text.colour} hint={text.colourHint} spellcheck={false} {...form.field('colour')} />
            <input
              type="color"
              aria-label={text.pick}
              value={isColour(colour) ? colour : USUAL_COLOUR}
              onInput={event => form.set('colour', event.currentTarget.value)}
            />
          </div>
          <div class="previews" style={propertiesOf(colour)}>
            {(['light', 'dark'] as const).map(scheme => (
              <div key={scheme} role="img" aria-label={text.schemes[scheme]} style={{ colorScheme: scheme }}>
                <strong>{form.values.name.trim() || 'Marquee'}</strong>
                <span class="link">{legal.texts.terms}</span>
                <span class="button primary">{text.sampleButton}</span>
              </div>
            ))}
          </div>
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
