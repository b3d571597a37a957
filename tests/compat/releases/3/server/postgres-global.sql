SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE EXTENSION IF NOT EXISTS pg_trgm WITH SCHEMA public;
COMMENT ON EXTENSION pg_trgm IS 'text similarity measurement and index searching based on trigrams';
CREATE FUNCTION public.audit_is_append_only() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    RAISE EXCEPTION 'the audit log is append-only';
END
$$;
CREATE FUNCTION public.clear_login_keys() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF NEW.email IS DISTINCT FROM OLD.email THEN
        NEW.email_key := NULL;
    END IF;
    IF NEW.username IS DISTINCT FROM OLD.username THEN
        NEW.username_key := NULL;
    END IF;
    RETURN NEW;
END $$;
CREATE FUNCTION public.clear_search_terms() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    NEW.search_terms = NULL;
    RETURN NEW;
END $$;
CREATE FUNCTION public.erase_company_roles() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    DELETE FROM company_roles WHERE user_id = NEW.id;
    RETURN NULL;
END $$;
CREATE FUNCTION public.erase_second_factor() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    DELETE FROM second_factors WHERE user_id = NEW.id;
    RETURN NULL;
END $$;
CREATE FUNCTION public.require_second_factor() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF EXISTS (SELECT FROM second_factors WHERE user_id = NEW.user_id AND enabled AND session_id <> NEW.id) THEN
        RAISE EXCEPTION 'the account has a second factor, which this program has not checked' USING ERRCODE = '57000';
    END IF;
    RETURN NEW;
END $$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.api_keys (
    id uuid NOT NULL,
    name text NOT NULL,
    hash bytea NOT NULL,
    roles jsonb NOT NULL,
    created_by uuid NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    last_used_at timestamp with time zone,
    last_used_address text,
    revoked_at timestamp with time zone,
    company_roles jsonb DEFAULT '[]'::jsonb NOT NULL
);
CREATE UNLOGGED TABLE public.attempts (
    pair bytea NOT NULL,
    count integer NOT NULL,
    last_at timestamp with time zone NOT NULL
);
CREATE TABLE public.audit (
    id uuid NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    actor uuid,
    action text NOT NULL,
    target text NOT NULL,
    before jsonb,
    after jsonb,
    address text NOT NULL,
    region text DEFAULT ''::text NOT NULL
);
CREATE TABLE public.audit_places (
    line_id uuid NOT NULL,
    company_id uuid NOT NULL,
    cinema_id uuid,
    about jsonb
);
CREATE TABLE public.casbin_rules (
    ptype text NOT NULL,
    v0 text DEFAULT ''::text NOT NULL,
    v1 text DEFAULT ''::text NOT NULL,
    v2 text DEFAULT ''::text NOT NULL,
    v3 text DEFAULT ''::text NOT NULL,
    v4 text DEFAULT ''::text NOT NULL,
    v5 text DEFAULT ''::text NOT NULL
);
CREATE TABLE public.companies (
    id uuid NOT NULL,
    name text NOT NULL,
    legal_name text,
    address text,
    tax_number text,
    contact_email text,
    requires_second_factor boolean DEFAULT false NOT NULL,
    version bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.company_roles (
    user_id uuid NOT NULL,
    company_id uuid NOT NULL,
    role text NOT NULL,
    cinema_id uuid
);
CREATE TABLE public.consents (
    user_id uuid NOT NULL,
    company_id uuid NOT NULL,
    given_at timestamp with time zone DEFAULT now() NOT NULL,
    withdrawn_at timestamp with time zone
);
CREATE TABLE public.corrected_orders (
    reservation_id text NOT NULL,
    user_id uuid NOT NULL,
    address text NOT NULL,
    address_key text NOT NULL
);
CREATE TABLE public.derivation_key (
    is_only_row boolean DEFAULT true NOT NULL,
    sealed bytea NOT NULL,
    CONSTRAINT derivation_key_is_only_row_check CHECK (is_only_row)
);
CREATE TABLE public.events (
    "position" bigint NOT NULL,
    stored_at timestamp with time zone DEFAULT now() NOT NULL,
    id uuid NOT NULL,
    company_id uuid NOT NULL,
    cinema_id uuid NOT NULL,
    type text NOT NULL,
    body text NOT NULL
);
CREATE TABLE public.feed_head (
    only_row boolean DEFAULT true NOT NULL,
    "position" bigint NOT NULL,
    CONSTRAINT feed_head_only_row_check CHECK (only_row)
);
CREATE TABLE public.feed_wholes (
    name text NOT NULL,
    version bigint NOT NULL,
    "position" bigint NOT NULL,
    CONSTRAINT feed_wholes_name_check CHECK ((name = ANY (ARRAY['policy'::text, 'keys'::text, 'month_keys'::text, 'companies'::text])))
);
CREATE TABLE public.guests (
    user_id uuid NOT NULL,
    network bytea NOT NULL,
    contact bytea NOT NULL,
    opened_at timestamp with time zone DEFAULT now() NOT NULL,
    check_at timestamp with time zone NOT NULL,
    access_hash bytea
);
CREATE TABLE public.invitations (
    id uuid NOT NULL,
    company_id uuid NOT NULL,
    email text NOT NULL,
    email_key text NOT NULL COLLATE pg_catalog."C",
    roles jsonb NOT NULL,
    language text,
    invited_by uuid NOT NULL,
    mail_id uuid NOT NULL,
    token_hash bytea NOT NULL,
    sent_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL
);
CREATE TABLE public.known_default_rules (
    role text NOT NULL,
    region text NOT NULL,
    resource text NOT NULL,
    action text NOT NULL
);
CREATE TABLE public.mail_outbox (
    id uuid NOT NULL,
    kind text NOT NULL,
    user_id uuid,
    address text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    done_at timestamp with time zone,
    outcome text,
    channel text DEFAULT 'mail'::text NOT NULL,
    text text,
    language text,
    free_order_by uuid,
    reservation_id text,
    tickets text,
    CONSTRAINT mail_outbox_channel_check CHECK ((channel = ANY (ARRAY['mail'::text, 'order'::text, 'sms'::text]))),
    CONSTRAINT mail_outbox_check CHECK (((done_at IS NULL) = (outcome IS NULL))),
    CONSTRAINT mail_outbox_check1 CHECK (((done_at IS NULL) = (address IS NOT NULL))),
    CONSTRAINT mail_outbox_outcome_check CHECK ((outcome = ANY (ARRAY['sent'::text, 'dropped'::text, 'refused'::text, 'given_up'::text])))
);
CREATE TABLE public.mail_posters (
    digest text NOT NULL,
    jpeg bytea NOT NULL,
    used_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.mail_tokens (
    hash bytea NOT NULL,
    user_id uuid NOT NULL,
    purpose text NOT NULL,
    address text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    reservation_id text,
    CONSTRAINT mail_tokens_purpose_check CHECK ((purpose = ANY (ARRAY['verify'::text, 'reset'::text, 'tickets'::text])))
);
CREATE UNLOGGED TABLE public.message_limits (
    subject bytea NOT NULL,
    next_at timestamp with time zone NOT NULL
);
CREATE TABLE public.month_keys (
    month integer NOT NULL,
    sealed bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.movies (
    id uuid NOT NULL,
    title text NOT NULL,
    release_date date,
    runtime_min integer,
    rating text,
    genre text,
    director text,
    distributor text,
    "cast" text[] DEFAULT '{}'::text[] NOT NULL,
    synopsis text,
    deleted boolean DEFAULT false NOT NULL,
    version bigint DEFAULT 1 NOT NULL,
    natural_key text NOT NULL,
    "position" bigint NOT NULL,
    company_id uuid,
    details jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT movies_runtime_min_check CHECK ((runtime_min > 0))
);
CREATE TABLE public.phone_codes (
    user_id uuid NOT NULL,
    phone text NOT NULL,
    digest bytea NOT NULL,
    tries integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);
CREATE TABLE public.platform_version (
    only_row boolean DEFAULT true NOT NULL,
    version bigint NOT NULL,
    CONSTRAINT platform_version_only_row_check CHECK (only_row)
);
CREATE TABLE public.refinery_schema_history (
    version integer NOT NULL,
    name character varying(255),
    applied_on character varying(255),
    checksum character varying(255)
);
CREATE TABLE public.revocations (
    "position" bigint NOT NULL,
    session_id uuid,
    user_id uuid,
    min_version bigint,
    expires_at timestamp with time zone NOT NULL,
    CONSTRAINT revocations_check CHECK (((session_id IS NULL) <> (user_id IS NULL))),
    CONSTRAINT revocations_check1 CHECK (((user_id IS NULL) = (min_version IS NULL)))
);
CREATE TABLE public.second_factors (
    user_id uuid NOT NULL,
    sealed bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    enabled boolean DEFAULT false NOT NULL,
    session_id uuid NOT NULL,
    last_step bigint DEFAULT 0 NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    failed_at timestamp with time zone,
    recovery_digests bytea[] DEFAULT '{}'::bytea[] NOT NULL,
    companies uuid[] DEFAULT '{}'::uuid[] NOT NULL
);
CREATE TABLE public.sessions (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    refresh_hash bytea NOT NULL,
    device text NOT NULL,
    address text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    last_seen_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    reservation_id text
);
CREATE TABLE public.shops (
    company_id uuid NOT NULL,
    name text,
    colour text,
    terms text,
    privacy text,
    imprint text,
    version bigint NOT NULL,
    logo bytea,
    host text,
    sender text,
    reply_to text,
    confirmed_host text,
    confirmed_sender text,
    "position" bigint NOT NULL,
    CONSTRAINT shops_colour_check CHECK ((colour ~ '^#[0-9a-f]{6}$'::text))
);
CREATE TABLE public.signing_keys (
    kid text NOT NULL,
    public_key bytea NOT NULL,
    sealed bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.spent_refresh_tokens (
    hash bytea NOT NULL,
    session_id uuid NOT NULL
);
CREATE TABLE public.user_roles (
    user_id uuid NOT NULL,
    role text NOT NULL,
    region text DEFAULT ''::text NOT NULL
);
CREATE TABLE public.users (
    id uuid NOT NULL,
    email text,
    username text,
    name text NOT NULL,
    password_hash text,
    email_verified boolean DEFAULT false NOT NULL,
    disabled boolean DEFAULT false NOT NULL,
    deleted_at timestamp with time zone,
    token_version bigint DEFAULT 1 NOT NULL,
    version bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    region text,
    person_salt uuid DEFAULT gen_random_uuid(),
    phone text,
    sms boolean DEFAULT false NOT NULL,
    phone_verified boolean DEFAULT false NOT NULL,
    guest boolean DEFAULT false NOT NULL,
    language text,
    search_key text,
    phone_verified_by_owner boolean DEFAULT false NOT NULL,
    email_key text COLLATE pg_catalog."C",
    username_key text COLLATE pg_catalog."C",
    person_mask bytea,
    search_terms text[] COLLATE pg_catalog."C",
    CONSTRAINT users_check CHECK (((deleted_at IS NOT NULL) OR ((email IS NOT NULL) AND (username IS NOT NULL)))),
    CONSTRAINT users_person_mask_check CHECK ((length(person_mask) = 32)),
    CONSTRAINT users_sms_needs_phone CHECK (((NOT sms) OR (phone IS NOT NULL)))
);
CREATE TABLE public.webhook_deliveries (
    endpoint_id uuid NOT NULL,
    "position" bigint NOT NULL,
    event_id uuid NOT NULL,
    first_attempt_at timestamp with time zone,
    last_attempt_at timestamp with time zone,
    next_attempt_at timestamp with time zone,
    attempts integer DEFAULT 0 NOT NULL,
    duration_ms integer,
    response_status integer,
    error text,
    test_body text
);
CREATE TABLE public.webhook_endpoints (
    id uuid NOT NULL,
    company_id uuid NOT NULL,
    cinema_id uuid,
    url text NOT NULL,
    description text NOT NULL,
    event_types text[] NOT NULL,
    sealed bytea NOT NULL,
    old_secrets_expire_at timestamp with time zone,
    disabled_reason text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    "position" bigint NOT NULL,
    leased_until timestamp with time zone DEFAULT now() NOT NULL,
    paused_until timestamp with time zone,
    failures integer DEFAULT 0 NOT NULL,
    failing_since timestamp with time zone,
    last_success_at timestamp with time zone
)
WITH (fillfactor='50');
COPY public.api_keys (id, name, hash, roles, created_by, created_at, expires_at, last_used_at, last_used_address, revoked_at, company_roles) FROM stdin;
01a2c16c-f2f8-7068-86e9-663a924b6974	kiosk	\\x250dcf3b769974a6ef73a2d2f36d100a0e6a27c82a7e4a37d084be52a8de7667	[{"role": "partner", "region": "eu"}]	01a2c16c-e237-7112-b117-8bf443b0c4bb	2026-12-29 10:51:12.504004+00	\N	2026-12-29 10:51:12.525787+00	127.0.0.1	\N	[]
01a2c16c-f32f-76b0-9e0e-c706b44b9001	revoked	\\x7221662af4d63019afb59f80e3de428d6592caae10b60aebcfbeb749a203327e	[{"role": "partner", "region": "eu"}]	01a2c16c-e237-7112-b117-8bf443b0c4bb	2026-12-29 10:51:12.559211+00	\N	2026-12-29 10:51:12.568578+00	127.0.0.1	2026-12-29 10:51:12.592004+00	[]
01a2c16c-fa4f-7142-a48f-1f068ed27348	newsletter	\\x51938d8adaaec9cbfd9fcd08fcb4706047943000dec837f66835ffcafbe1b0a3	[]	01a2c16c-f7f9-74e8-83dd-c950b21f746d	2026-12-29 10:51:14.381943+00	\N	\N	\N	\N	[{"role": "newsletter", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}]
01a2c16c-f9f1-77d4-af19-f105999a4b57	reader	\\xc358803bd5478d9ac088f410503a8ca579f5366c74157e52735b0342a99ab362	[]	01a2c16c-f7f9-74e8-83dd-c950b21f746d	2026-12-29 10:51:14.286622+00	\N	2026-12-29 10:51:18.106369+00	127.0.0.1	\N	[{"role": "reader", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}]
\.
COPY public.attempts (pair, count, last_at) FROM stdin;
\\x591c4f825f325082708a9b4eb59aa5e77eb6cb15371e52811785079405b1042f	1	2026-12-29 10:51:11.995701+00
\.
COPY public.audit (id, at, actor, action, target, before, after, address, region) FROM stdin;
01a2c16c-e26c-76d6-8514-94022694f336	2026-12-29 10:51:08.222352+00	\N	user.bootstrap	usr_06hc2r726toh5c8nhfq47c64nc	\N	\N	127.0.0.1	
01a2c16c-e4e9-7274-ab8e-b11aa7630292	2026-12-29 10:51:08.712657+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	policy.add	policy/2	\N	{"role": "usher", "action": "create", "region": "eu", "resource": "check_in"}	127.0.0.1	
01a2c16c-e56b-76a1-bd63-3de056faf55d	2026-12-29 10:51:08.9752+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	policy.add	policy/3	\N	{"role": "manager", "action": "block", "region": "*", "resource": "show"}	127.0.0.1	
01a2c16c-e62c-73a2-bbdb-753300d8e1e5	2026-12-29 10:51:09.175976+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	policy.remove	policy/4	{"role": "employee", "action": "block", "region": "*", "resource": "show"}	\N	127.0.0.1	
01a2c16c-e79c-753d-ad0d-39479d3f1b4c	2026-12-29 10:51:09.588088+00	01a2c16c-e78e-7193-91b8-9095004c32f5	user.signup	usr_06hc2r77hpop74doi2ag0j1iuk	\N	\N	127.0.0.1	
01a2c16c-e88c-70ca-8759-6c35b6ef7c68	2026-12-29 10:51:09.83279+00	01a2c16c-e888-7345-9de4-02578856add3	user.signup	usr_06hc2r78h1pkb7f409boglldqc	\N	\N	127.0.0.1	
01a2c16c-e91e-74e3-b2b3-7a6cc04f25dd	2026-12-29 10:51:09.970168+00	01a2c16c-e911-711a-a9b4-f1edf8e0f8b7	user.signup	usr_06hc2r7925ohladku7mvho7oms	\N	\N	127.0.0.1	
01a2c16c-e9de-712a-909c-a5a8bb57c31a	2026-12-29 10:51:10.16528+00	01a2c16c-e9d4-7193-8d2b-d13dac72cdad	user.signup	usr_06hc2r79qhop739bq4uqosmdlk	\N	\N	127.0.0.1	
01a2c16c-ea76-766c-b7d1-ea37804d41fe	2026-12-29 10:51:10.319722+00	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	user.signup	usr_06hc2r7adpprpb2qreuudedehs	\N	\N	127.0.0.1	
01a2c16c-eaea-7676-9389-383560f11946	2026-12-29 10:51:10.439677+00	01a2c16c-eae6-715d-b6dd-a1503ff544fd	user.signup	usr_06hc2r7aspolrdmtk583vta4vk	\N	\N	127.0.0.1	
01a2c16c-eb37-7093-b43b-8bb37d429f96	2026-12-29 10:51:10.51351+00	01a2c16c-eb31-7046-a46c-828688d42558	user.signup	usr_06hc2r7b65o4d93cga38hl15b0	\N	\N	127.0.0.1	
01a2c16c-ebce-7115-a3a1-2715eaadf67c	2026-12-29 10:51:10.665153+00	01a2c16c-ebc6-7188-80af-228ad91118ae	user.signup	usr_06hc2r7bopooh05f4a5di48olo	\N	\N	127.0.0.1	
01a2c16c-ec09-7451-aac4-0c42ef87e0ca	2026-12-29 10:51:10.727062+00	01a2c16c-ec06-70e2-92c2-2ba30ca642a6	user.signup	usr_06hc2r7c0poe54m25ehgp9i2ko	\N	\N	127.0.0.1	
01a2c16c-ec33-7293-a6a1-d5d45dd9495d	2026-12-29 10:51:10.739299+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	user.roles	usr_06hc2r77hpop74doi2ag0j1iuk	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "manager", "region": "eu"}]}	127.0.0.1	
01a2c16c-ec5b-76f0-a0db-d77c7d23d1a2	2026-12-29 10:51:10.79123+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	user.roles	usr_06hc2r78h1pkb7f409boglldqc	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "employee", "region": "eu"}]}	127.0.0.1	
01a2c16c-ec9a-7521-b80f-5f61fc201359	2026-12-29 10:51:10.849794+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	user.roles	usr_06hc2r7925ohladku7mvho7oms	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "operator"}]}	127.0.0.1	
01a2c16c-ecda-76de-bcd4-fa3f25a45418	2026-12-29 10:51:10.90936+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	user.roles	usr_06hc2r79qhop739bq4uqosmdlk	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "usher", "region": "eu"}]}	127.0.0.1	
01a2c16c-f091-776d-8032-42ed1135bb35	2026-12-29 10:51:11.877368+00	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	user.verify_email	usr_06hc2r7adpprpb2qreuudedehs	\N	\N	127.0.0.1	
01a2c16c-f0f0-76e8-9b43-2c19c96fc50a	2026-12-29 10:51:11.978941+00	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	user.update	usr_06hc2r7adpprpb2qreuudedehs	\N	{"changed": ["name", "region", "phone"]}	127.0.0.1	
01a2c16c-f232-7584-995f-1e4ac2a7cc83	2026-12-29 10:51:12.286901+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	user.disable	usr_06hc2r7b65o4d93cga38hl15b0	{"disabled": false}	{"disabled": true}	127.0.0.1	
01a2c16c-f2d0-75f5-ae32-90ca539ff548	2026-12-29 10:51:12.459251+00	01a2c16c-eae6-715d-b6dd-a1503ff544fd	session.end	ses_06hc2r7imhq7tbbkcjtunk8eok	\N	\N	127.0.0.1	
01a2c16c-f2fb-778c-baf4-13bdd98c7ea6	2026-12-29 10:51:12.504004+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	api_key.create	usr_06hc2r7iv1o6h1n9cot94ir9eg	\N	{"name": "kiosk", "roles": [{"role": "partner", "region": "eu"}]}	127.0.0.1	
01a2c16c-f331-72ec-aaa7-01d192d4b57e	2026-12-29 10:51:12.559211+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	api_key.create	usr_06hc2r7j5trb17geos3b8isg04	\N	{"name": "revoked", "roles": [{"role": "partner", "region": "eu"}]}	127.0.0.1	
01a2c16c-f355-743d-92cc-6f9200f1f4f0	2026-12-29 10:51:12.592004+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	api_key.revoke	usr_06hc2r7j5trb17geos3b8isg04	\N	\N	127.0.0.1	
01a2c16c-f37c-721e-921b-6924da9954de	2026-12-29 10:51:12.626429+00	01a2c16c-f376-7317-aafd-9213c4dc8821	user.guest	usr_06hc2r7jepphfanti89s9n4844	\N	\N	127.0.0.1	
01a2c16c-f408-76ec-9841-4ee465b63490	2026-12-29 10:51:12.767734+00	01a2c16c-f3fe-7075-b71b-fca40d2bc166	user.signup	usr_06hc2r7jvpo7bdorvii0qau1co	\N	\N	127.0.0.1	
01a2c16c-f533-770a-802a-2ed39c9a6419	2026-12-29 10:51:13.072646+00	01a2c16c-f3fe-7075-b71b-fca40d2bc166	user.verify_email	usr_06hc2r7jvpo7bdorvii0qau1co	\N	\N	127.0.0.1	
01a2c16c-f5f0-728d-bc7d-135a08a71121	2026-12-29 10:51:13.260426+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	company.create	cmp_06hc2r7ltlrgjav72nn668v3us	\N	{"name": "Nordlicht", "changed": ["name", "legal_name", "tax_number"], "requires_second_factor": false}	127.0.0.1	
01a2c16c-f632-75bb-a139-dc12e61812d0	2026-12-29 10:51:13.296824+00	01a2c16c-e237-7112-b117-8bf443b0c4bb	invitation.create	inv_06hc2r7m3do3hfom7k1o9tu9ao	\N	{"roles": [{"role": "owner"}]}	127.0.0.1	
01a2c16c-f81d-769d-9e22-c01795601259	2026-12-29 10:51:13.787506+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	user.signup	usr_06hc2r7nv5qeh0utp58b47rkdk	\N	\N	127.0.0.1	
01a2c16c-f822-7404-822a-ecb9b1d09563	2026-12-29 10:51:13.787506+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	invitation.accept	inv_06hc2r7m3do3hfom7k1o9tu9ao	\N	{"roles": [{"role": "owner"}], "invited_by": "usr_06hc2r726toh5c8nhfq47c64nc"}	127.0.0.1	
01a2c16c-f82c-72fb-abef-7c32249aeee4	2026-12-29 10:51:13.787506+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	team.join	usr_06hc2r7nv5qeh0utp58b47rkdk	{"roles": []}	{"roles": [{"role": "owner"}]}	127.0.0.1	
01a2c16c-f833-7704-9c23-80883f0e749e	2026-12-29 10:51:13.787506+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	user.roles	usr_06hc2r7nv5qeh0utp58b47rkdk	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "customer"}, {"role": "owner", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}]}	127.0.0.1	
01a2c16c-f93f-741e-ae9e-e1296f13b63e	2026-12-29 10:51:14.102462+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	user.second_factor_enable	usr_06hc2r7nv5qeh0utp58b47rkdk	\N	\N	127.0.0.1	
01a2c16c-f9a2-70e4-acbf-7a614fb48241	2026-12-29 10:51:14.206286+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	user.second_factor_recover	usr_06hc2r7nv5qeh0utp58b47rkdk	\N	\N	127.0.0.1	
01a2c16c-f9f2-71f7-8d32-672dff8faadd	2026-12-29 10:51:14.286622+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	api_key.create	usr_06hc2r7pu5rt9bopu42pj6ibas	\N	{"name": "reader", "roles": [{"role": "reader", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}]}	127.0.0.1	
01a2c16c-fa4f-7142-a48f-1f07f7834dc1	2026-12-29 10:51:14.381943+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	api_key.create	usr_06hc2r7q9tok594f3s38tkjj90	\N	{"name": "newsletter", "roles": [{"role": "newsletter", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}]}	127.0.0.1	
01a2c16c-fa5c-7076-b324-397d404e6aec	2026-12-29 10:51:14.392254+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	company.shop	cmp_06hc2r7ltlrgjav72nn668v3us	{"host": null, "name": null, "colour": null, "changed": ["logo", "reply_to", "imprint"]}	{"host": null, "name": "Nordlicht", "colour": "#0b6e4f", "changed": ["logo", "reply_to", "imprint"], "confirmed": false}	127.0.0.1	
01a2c16c-fac9-73ce-bc81-efedd5e09e4f	2026-12-29 10:51:14.498243+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	webhook.create	whk_06hc2r7qohrcb2d53o25dhg9fo	\N	{"host": "127.0.0.1", "enabled": true, "event_types": []}	127.0.0.1	
01a2c16c-fae3-715d-a569-183f9f50927a	2026-12-29 10:51:14.520257+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	webhook.rotate_secret	whk_06hc2r7qohrcb2d53o25dhg9fo	\N	{"host": "127.0.0.1", "enabled": true, "event_types": []}	127.0.0.1	
01a2c16c-faf6-732f-8c0d-978d454b1282	2026-12-29 10:51:14.546883+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	webhook.create	whk_06hc2r7quhoot5n7oe7tnj8bto	\N	{"host": "127.0.0.1", "enabled": true, "event_types": ["payment.disputed"]}	127.0.0.1	
01a2c16c-fca9-7ce6-b5df-6aa2131deedf	2026-12-29 10:51:14.985059+00	01a2c16c-e78e-7193-91b8-9095004c32f5	hall.create	hal_06hc2r7sihputesmt7rj5tqd08	\N	{"name": "Studio", "layout": {"rows": 2, "seats": 6, "version": 1}, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08"}	127.0.0.1	eu
01a2c16d-0070-7c28-87c3-b00cd5c8a165	2026-12-29 10:51:15.952176+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16c-fb0e-7006-8e7d-7f7b58af13a2	2026-12-29 10:51:14.5647+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	movie.create	mov_06hc2r7r0hplberbid763pp080	\N	{"id": "mov_06hc2r7r0hplberbid763pp080", "cast": [], "genre": null, "title": "Harbour Lights", "rating": null, "version": 1, "director": null, "synopsis": null, "localized": [{"title": "Hafenlichter", "country": "DE", "age_rating": {"label": "FSK 12", "min_age": 12}}], "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us", "distributor": "Nordlicht", "runtime_min": 95, "external_ids": {"imdb": "tt0000000"}, "release_date": null}	127.0.0.1	
01a2c16c-fba1-7ae1-a1c0-04572d15a0b6	2026-12-29 10:51:14.721572+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	cinema.create	cin_06hc2r7rehqrde58vn317f2d08	\N	{"name": "Draft", "address": "Straße 1, Berlin", "version": 1, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}	127.0.0.1	eu
01a2c16c-fc09-7cf6-80c3-7f497cf98fa4	2026-12-29 10:51:14.825179+00	01a2c16c-e78e-7193-91b8-9095004c32f5	cinema.update	cin_06hc2r7rehqrde58vn317f2d08	{"name": "Draft", "address": "Straße 1, Berlin", "version": 1, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}	{"name": "Roxy", "address": "Straße 1, Berlin", "version": 2, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}	127.0.0.1	eu
01a2c16c-fc5d-7097-a2ed-8990d4066444	2026-12-29 10:51:14.909554+00	01a2c16c-e78e-7193-91b8-9095004c32f5	hall.create	hal_06hc2r7s6tphlbebl6ff8tad08	\N	{"name": "Saal", "layout": {"rows": 3, "seats": 24, "version": 1}, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08"}	127.0.0.1	eu
01a2c16c-fd0d-7472-9c1a-621a01946152	2026-12-29 10:51:15.024682+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	invitation.create	inv_06hc2r7st5r9v3gc94rc2lmeus	\N	{"roles": [{"role": "employee", "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08"}]}	127.0.0.1	
01a2c16c-fe5a-77a0-b14c-b5282972ac2c	2026-12-29 10:51:15.418975+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "off"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16c-fe9a-7916-b61b-95abe692db5a	2026-12-29 10:51:15.482337+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16c-fec7-73b0-a57b-4feb94216dde	2026-12-29 10:51:15.527814+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16c-ff0c-72b8-b5ea-e1efc8c73dad	2026-12-29 10:51:15.596819+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16c-ff42-777a-8df8-ab630b0aa1ba	2026-12-29 10:51:15.650921+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16c-ff90-7f65-b093-7324c738d87b	2026-12-29 10:51:15.728289+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16c-ffd4-77f6-8a4b-7613a54a5f1f	2026-12-29 10:51:15.796512+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16d-0018-70a0-8b67-7fe125d34b66	2026-12-29 10:51:15.864066+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16d-009f-7c2d-b09a-20a2ac04c5c2	2026-12-29 10:51:15.999408+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16d-00f4-7525-9540-10fb46d8294d	2026-12-29 10:51:16.084318+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16d-0161-7b19-bf15-32c91aa3c2a1	2026-12-29 10:51:16.193292+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16d-01b3-76c2-8b75-c4ce0efcb7e2	2026-12-29 10:51:16.275543+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16d-0208-7511-811a-19463e037d49	2026-12-29 10:51:16.360367+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16d-023c-7121-ac74-0e4c6d83eb06	2026-12-29 10:51:16.412104+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16d-026e-7200-a83c-c8fd8c911d6c	2026-12-29 10:51:16.462443+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	till.update	cin_06hc2r7rehqrde58vn317f2d08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16d-02d0-76ab-b580-5300e6beb102	2026-12-29 10:51:16.560417+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	cinema.update	cin_06hc2r7rehqrde58vn317f2d08	{"name": "Roxy", "address": "Straße 1, Berlin", "version": 2, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us"}	{"name": "Roxy", "address": "Straße 1, 10115 Berlin", "country": "DE", "version": 3, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2r7ltlrgjav72nn668v3us", "show_defaults": {"advertising_min": 15}, "postal_address": {"city": "Berlin", "street": "Straße 1", "postal_code": "10115"}, "week_starts_on": 4}	127.0.0.1	eu
01a2c16d-0332-7df4-9c83-aa011b623bec	2026-12-29 10:51:16.658467+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	hall.update	hal_06hc2r7s6tphlbebl6ff8tad08	{"name": "Saal", "retired": false, "attributes": [], "cleaning_min": 20, "free_seating": false}	{"name": "Saal", "retired": false, "attributes": ["atmos"], "cleaning_min": 20, "free_seating": false}	127.0.0.1	eu
01a2c16d-03ab-73df-a1e8-5e2f4736d983	2026-12-29 10:51:16.77908+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	price_card.update	cin_06hc2r7rehqrde58vn317f2d08	{"rules": [], "terms": {"fees": [], "items": [], "categories": [], "ticket_tax_ppm": 0, "prices_exclude_tax": false}, "version": 0, "currency": "EUR"}	{"rules": [{"name": "Live", "prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}], "attributes": ["live"]}, {"name": "Regular", "prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}]}], "terms": {"fees": [], "items": [{"code": "popcorn", "label": "Popcorn", "price": {"amount": 549, "currency": "EUR"}, "tax_ppm": 70000}, {"code": "cola", "label": "Cola", "price": {"amount": 300, "currency": "EUR"}, "tax_ppm": 190000}], "categories": [{"code": "child", "label": "Child", "channels": ["counter"]}], "refund_tiers": [{"percent": 80, "fee_per_ticket": {"amount": 50, "currency": "EUR"}, "until_secs_before_start": 3600}], "ticket_taxes": [{"label": "State", "tax_ppm": 50000}, {"label": "City", "tax_ppm": 20000}], "cash_rounding": 5, "pay_at_counter": {"online": true, "release_min": 30, "quota_percent": 50}, "ticket_tax_ppm": 70000, "prices_exclude_tax": false}, "version": 1, "currency": "EUR", "tax_changes": [{"fees": [], "items": [], "tax_ppm": 100000, "tickets": true, "first_day": "2027-01-03"}]}	127.0.0.1	eu
01a2c16d-0470-7db7-823c-edccd8c2feed	2026-12-29 10:51:16.97655+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.create	shw_06hc2r8441ooj7g8bu1qfkad08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}], "details": {"cleaning_min": 20, "interval_min": 10, "sale_ends_min": {"counter": 30}, "audio_language": "en", "advertising_min": 15, "subtitle_language": "de"}, "hall_id": "hal_06hc2r7s6tphlbebl6ff8tad08", "currency": "EUR", "movie_id": "mov_06hc2r7r0hplberbid763pp080", "re_entry": false, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "hold_secs": 3600, "starts_at": "2026-12-29T13:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16d-04ef-7306-be0c-b687a57a5eb5	2026-12-29 10:51:17.103019+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.create	shw_06hc2r84kdog57it9unbmsqd08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}], "details": {"attributes": ["live"], "cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2r7sihputesmt7rj5tqd08", "currency": "EUR", "movie_id": "mov_06hc2r7r0hplberbid763pp080", "re_entry": false, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "hold_secs": 3600, "starts_at": "2026-12-29T13:00:00Z", "on_sale_at": null, "free_seating": true, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16d-0506-7c36-a282-bd091cc6d36a	2026-12-29 10:51:17.12608+00	01a2c16c-e888-7345-9de4-02578856add3	show.delay	shw_06hc2r84kdog57it9unbmsqd08	{"delay_min": 0}	{"delay_min": 10}	127.0.0.1	eu
01a2c16d-055b-7fd4-9259-2a09235cebc6	2026-12-29 10:51:17.211112+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.create	shw_06hc2r8549q399h62v0h2n2d08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}], "details": {"visibility": "draft", "cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2r7s6tphlbebl6ff8tad08", "currency": "EUR", "movie_id": "mov_06hc2r7r0hplberbid763pp080", "re_entry": false, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "hold_secs": 3600, "starts_at": "2027-01-04T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16d-0599-7d10-b809-400b0e85cdc4	2026-12-29 10:51:17.273815+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.create	shw_06hc2r85ddrvhb9glp1c58qd08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}], "details": {"visibility": "private", "cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2r7sihputesmt7rj5tqd08", "currency": "EUR", "movie_id": "mov_06hc2r7r0hplberbid763pp080", "re_entry": false, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "hold_secs": 3600, "starts_at": "2026-12-30T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16d-05b9-712b-93f9-898a0fe5692d	2026-12-29 10:51:17.305525+00	01a2c16c-e888-7345-9de4-02578856add3	payment.cash	pay_06hc2r85mq3asl7106hc2r85ddrvhb9glp1c58qd08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2r85krk53ec406hc2r85ddrvhb9glp1c58qd08"}	127.0.0.1	eu
01a2c16d-0606-71d3-9526-6ba08a572000	2026-12-29 10:51:17.382923+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	reservation.reseat	rsv_06hc2r85krk53ec406hc2r85ddrvhb9glp1c58qd08	{"seats": ["1-1"]}	{"seats": ["B1"]}	127.0.0.1	eu
01a2c16d-0606-7906-b4a6-b74fe9c298f7	2026-12-29 10:51:17.382923+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	show.hall	shw_06hc2r85ddrvhb9glp1c58qd08	{"hall_id": "hal_06hc2r7sihputesmt7rj5tqd08", "hall_name": "Studio", "free_seating": false, "layout_version": 1}	{"hall_id": "hal_06hc2r7s6tphlbebl6ff8tad08", "hall_name": "Saal", "free_seating": false, "layout_version": 1}	127.0.0.1	eu
01a2c16d-0606-7acb-a380-4bb89fbcf55f	2026-12-29 10:51:17.382923+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	show.card_prices	shw_06hc2r85ddrvhb9glp1c58qd08	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}]}	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}]}	127.0.0.1	eu
01a2c16d-0606-7d6f-b952-215f5907e4a2	2026-12-29 10:51:17.382923+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	show.reschedule	shw_06hc2r85ddrvhb9glp1c58qd08	{"starts_at": "2026-12-30T10:00:00Z"}	{"starts_at": "2026-12-30T11:00:00Z"}	127.0.0.1	eu
01a2c16d-0644-7bd0-ad95-d764cbe5abc6	2026-12-29 10:51:17.444592+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	return_schedule.create	rts_06hc2r865tp8l25ltfj8rr9f8g	\N	{"weekdays": [1], "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "distributor": "Nordlicht", "recipients_at": ["example.org"]}	127.0.0.1	eu
01a2c16d-0ca6-7633-ad48-faf49a3b0fc9	2026-12-29 10:51:19.075182+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	webhook.update	whk_06hc2r7qohrcb2d53o25dhg9fo	{"host": "127.0.0.1", "enabled": true, "event_types": []}	{"host": "127.0.0.1", "enabled": false, "event_types": []}	127.0.0.1	
01a2c16d-0cfa-7437-b661-c96df51c1f03	2026-12-29 10:51:19.162009+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	show.create	shw_06hc2r8cq9u571d2kuqkmnid08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}], "details": {"cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2r7s6tphlbebl6ff8tad08", "currency": "EUR", "movie_id": "mov_06hc2r7r0hplberbid763pp080", "re_entry": false, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "hold_secs": 3600, "starts_at": "2027-01-02T19:15:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16d-0d3f-77f5-921b-d53bfd7bfb4d	2026-12-29 10:51:19.231374+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	gift_code.import	gft_06hc2r8d7q92thb9u6hc2r7rehqrde58vn317f2d08	\N	{"balance": {"amount": 3000, "currency": "EUR"}, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08"}	127.0.0.1	eu
01a2c16d-0d65-73a2-b7d5-4a22ce99cd76	2026-12-29 10:51:19.269541+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	reservation.import	rsv_06hc2r8dciu9ppns06hc2r8cq9u571d2kuqkmnid08	\N	{"tickets": 1}	127.0.0.1	eu
01a2c16d-0d94-7c85-9704-ba2d2a163bc6	2026-12-29 10:51:19.316477+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.create	shw_06hc2r8df5rbd4ocmef843id08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}], "details": {"cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2r7sihputesmt7rj5tqd08", "currency": "EUR", "movie_id": "mov_06hc2r7r0hplberbid763pp080", "re_entry": false, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "hold_secs": 3600, "starts_at": "2026-12-31T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16d-0da2-7fab-8d94-87e329f0b553	2026-12-29 10:51:19.330245+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.block	shw_06hc2r8df5rbd4ocmef843id08	{"status": "free"}	{"seats": ["1-1", "1-2", "1-3", "2-1", "2-2", "2-3"], "reason": "press", "status": "blocked"}	127.0.0.1	eu
01a2c16d-0def-7f56-b35d-20a14109974d	2026-12-29 10:51:19.407948+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	device.add	dev_06hc2r8dsprof6j562qr1v3smg	\N	{"job": "till", "name": "till"}	127.0.0.1	eu
01a2c16d-0dcc-7a71-90a6-660f4278b75f	2026-12-29 10:51:19.372894+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.unblock	shw_06hc2r8df5rbd4ocmef843id08	{"status": "blocked"}	{"seats": ["1-1", "1-2"], "status": "free"}	127.0.0.1	eu
01a2c16d-0ddd-75ef-984c-6e7e9b457998	2026-12-29 10:51:19.389352+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.waiting_list	shw_06hc2r8df5rbd4ocmef843id08	{"paused": false}	{"paused": true}	127.0.0.1	eu
01a2c16d-0e28-7b03-aa45-2dee3f470353	2026-12-29 10:51:19.464146+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	device.add	dev_06hc2r8e25p7fb5kfraj1e1nlo	\N	{"job": "door", "name": "door"}	127.0.0.1	eu
01a2c16d-0e5e-73d7-a4af-ff6358024bd6	2026-12-29 10:51:19.51842+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	device.add	dev_06hc2r8ea9q875nk8qgol756u0	\N	{"job": "door", "name": "lost"}	127.0.0.1	eu
01a2c16d-0e8b-7ef3-b437-ff3a17ea9711	2026-12-29 10:51:19.563538+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	device.add	dev_06hc2r8ef9pdt7ott1osp3lih0	\N	{"job": "till", "name": "new"}	127.0.0.1	eu
01a2c16d-0eb1-7faf-bdb2-263a15490242	2026-12-29 10:51:19.601479+00	\N	device.enrol	dev_06hc2r8dsprof6j562qr1v3smg	\N	{"job": "till", "name": "till"}	127.0.0.1	eu
01a2c16d-0edd-7165-978c-12743db53511	2026-12-29 10:51:19.645657+00	\N	device.enrol	dev_06hc2r8e25p7fb5kfraj1e1nlo	\N	{"job": "door", "name": "door"}	127.0.0.1	eu
01a2c16d-0f08-7148-8046-55b2ca1ad132	2026-12-29 10:51:19.688197+00	\N	device.enrol	dev_06hc2r8ea9q875nk8qgol756u0	\N	{"job": "door", "name": "lost"}	127.0.0.1	eu
01a2c16d-0f38-7f54-8f04-54610af0a212	2026-12-29 10:51:19.736665+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	device.revoke	dev_06hc2r8ea9q875nk8qgol756u0	{"job": "door", "name": "lost"}	\N	127.0.0.1	eu
01a2c16d-101f-7f60-a39f-2f43c0169481	2026-12-29 10:51:19.967799+00	01a2c16c-e888-7345-9de4-02578856add3	shift.open	sft_06hc2r8fvpofbdljvn317f2d08	\N	{"id": "sft_06hc2r8fvpofbdljvn317f2d08", "cashier": "usr_06hc2r78h1pkb7f409boglldqc", "counted": null, "expected": null, "rounding": null, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "closed_at": null, "closed_by": null, "opened_at": "2026-12-29T10:51:19.952355Z", "difference": null, "opening_float": {"amount": 500, "currency": "EUR"}}	127.0.0.1	eu
01a2c16d-0908-7d09-b376-dd7c9e2a75fe	2026-12-29 10:51:18.152572+00	01a2c16c-e78e-7193-91b8-9095004c32f5	show.details	shw_06hc2r8441ooj7g8bu1qfkad08	{"format": "2d", "details": {"cleaning_min": 20, "interval_min": 10, "sale_ends_min": {"counter": 30}, "audio_language": "en", "advertising_min": 15, "subtitle_language": "de"}}	{"format": "2d", "details": {"note": "With an introduction", "cleaning_min": 20, "interval_min": 10, "sale_ends_min": {"counter": 30}, "audio_language": "en", "advertising_min": 15, "subtitle_language": "de"}}	127.0.0.1	eu
01a2c16d-0f73-7b19-81b1-a3e882a66a26	2026-12-29 10:51:19.7955+00	01a2c16c-e888-7345-9de4-02578856add3	pin.set	usr_06hc2r78h1pkb7f409boglldqc	\N	\N	127.0.0.1	eu
01a2c16d-0fb9-7fbf-bb60-7d81bb1ce8a7	2026-12-29 10:51:19.865925+00	01a2c16c-e888-7345-9de4-02578856add3	device.sign_in	dev_06hc2r8dsprof6j562qr1v3smg	\N	{"device": "till"}	127.0.0.1	eu
01a2c16d-1067-77ed-9513-03bcbe666ece	2026-12-29 10:51:20.039738+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	shift.correct	sft_06hc2r8fvpofbdljvn317f2d08	{"id": "sft_06hc2r8fvpofbdljvn317f2d08", "cashier": "usr_06hc2r78h1pkb7f409boglldqc", "counted": null, "expected": null, "rounding": null, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "closed_at": null, "closed_by": null, "opened_at": "2026-12-29T10:51:19.952355Z", "difference": null, "opening_float": {"amount": 500, "currency": "EUR"}}	{"id": "sft_06hc2r8fvpofbdljvn317f2d08", "cashier": "usr_06hc2r78h1pkb7f409boglldqc", "counted": null, "expected": null, "rounding": null, "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08", "closed_at": null, "closed_by": null, "opened_at": "2026-12-29T10:51:19.952355Z", "difference": null, "opening_float": {"amount": 5000, "currency": "EUR"}}	127.0.0.1	eu
01a2c16d-10ab-77a8-b38d-836c9c42349b	2026-12-29 10:51:20.107621+00	01a2c16c-e888-7345-9de4-02578856add3	shift.put_in	sft_06hc2r8fvpofbdljvn317f2d08	\N	{"note": "Münzen", "amount": {"amount": 2000, "currency": "EUR"}}	127.0.0.1	eu
01a2c16d-12f3-735b-8ad2-e3bee7604bef	2026-12-29 10:51:20.674509+00	01a2c16c-ebc6-7188-80af-228ad91118ae	user.delete	usr_06hc2r7bopooh05f4a5di48olo	\N	\N	127.0.0.1	
01a2c16d-10f5-799d-8e21-38470e5d60a0	2026-12-29 10:51:20.181087+00	01a2c16c-e888-7345-9de4-02578856add3	cinema.mark_item	cin_06hc2r7rehqrde58vn317f2d08	\N	{"item": "cola", "sold_out": true}	127.0.0.1	eu
01a2c16d-1152-7520-83a1-b4499871707d	2026-12-29 10:51:20.274578+00	01a2c16c-e888-7345-9de4-02578856add3	payment.terminal	pay_06hc2r8h6d7s8qr906hc2r8441ooj7g8bu1qfkad08	\N	{"amount": {"amount": 2000, "currency": "EUR"}, "reservation_id": "rsv_06hc2r8h6dfib7q506hc2r8441ooj7g8bu1qfkad08"}	127.0.0.1	eu
01a2c16d-1152-7c99-8deb-7ea51e080d21	2026-12-29 10:51:20.274578+00	01a2c16c-e888-7345-9de4-02578856add3	payment.cash	pay_06hc2r8h6d7s8qra06hc2r8441ooj7g8bu1qfkad08	\N	{"amount": {"amount": 500, "currency": "EUR"}, "reservation_id": "rsv_06hc2r8h6dfib7q506hc2r8441ooj7g8bu1qfkad08"}	127.0.0.1	eu
01a2c16d-1155-7e03-bd8e-6526c40a5072	2026-12-29 10:51:20.277796+00	01a2c16c-e888-7345-9de4-02578856add3	payment.cash	pay_06hc2r8h6d7s8qrd06hc2r84kdog57it9unbmsqd08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2r8h6fff8hce06hc2r84kdog57it9unbmsqd08"}	127.0.0.1	eu
01a2c16d-1158-71e9-b1d9-027e747dedab	2026-12-29 10:51:20.280117+00	01a2c16c-e888-7345-9de4-02578856add3	payment.cash	pay_06hc2r8h6d7s8qrf06hbu66002580fa2ia25qcqd08	\N	{"amount": {"amount": 1098, "currency": "EUR"}, "reservation_id": "rsv_06hc2r8h6dfnl2ud06hbu66002580fa2ia25qcqd08"}	127.0.0.1	eu
01a2c16d-115a-71b7-b26c-a09ce40dbbaf	2026-12-29 10:51:20.28211+00	01a2c16c-e888-7345-9de4-02578856add3	gift_code.issue	gft_06hc2r8h6eeggv32u6hc2r7rehqrde58vn317f2d08	\N	{"worth": {"gift_card": {"amount": 2500, "paid_with": "cash"}}, "currency": "EUR", "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08"}	127.0.0.1	eu
01a2c16d-118c-7fee-abdb-a28a4fbfc59d	2026-12-29 10:51:20.332042+00	01a2c16c-e888-7345-9de4-02578856add3	reservation.cancel_items	rsv_06hc2r8h6dfnl2ud06hbu66002580fa2ia25qcqd08	\N	{"items": [{"code": "popcorn", "quantity": 1}], "lines": [{"item": "popcorn", "amount": {"amount": 549, "currency": "EUR"}}]}	127.0.0.1	eu
01a2c16d-11f7-7645-8f10-e183337d84cf	2026-12-29 10:51:20.439766+00	01a2c16c-e888-7345-9de4-02578856add3	payment.cash	pay_06hc2r8hunibam2u06hc2r8441ooj7g8bu1qfkad08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2r8hsg2vijq506hc2r8441ooj7g8bu1qfkad08"}	127.0.0.1	eu
01a2c16d-121b-7c14-a4eb-2217cb6e9537	2026-12-29 10:51:20.475641+00	01a2c16c-e888-7345-9de4-02578856add3	payment.refund_manually	pay_06hc2r8hunibam2u06hc2r8441ooj7g8bu1qfkad08	\N	{"cash": {"amount": 950, "currency": "EUR"}, "amount": {"amount": 950, "currency": "EUR"}, "reason": "collected"}	127.0.0.1	eu
01a2c16d-1227-784c-90a8-db981cc83f22	2026-12-29 10:51:20.487466+00	01a2c16c-f7f9-74e8-83dd-c950b21f746d	payment.reverse_handout	pay_06hc2r8hunibam2u06hc2r8441ooj7g8bu1qfkad08	\N	{"cash": {"amount": 950, "currency": "EUR"}, "amount": {"amount": 950, "currency": "EUR"}, "refund_id": null}	127.0.0.1	eu
01a2c16d-123c-7140-9bcb-2aabcbd504e9	2026-12-29 10:51:20.508576+00	01a2c16c-e888-7345-9de4-02578856add3	payment.cash	pay_06hc2r8i74ll940806hc2r8441ooj7g8bu1qfkad08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2r8i5vvaldmh06hc2r8441ooj7g8bu1qfkad08"}	127.0.0.1	eu
01a2c16d-1272-7e02-8b27-5bf88b324b7f	2026-12-29 10:51:20.562158+00	01a2c16c-e888-7345-9de4-02578856add3	payment.refund	pay_06hc2r8i74ll940806hc2r8441ooj7g8bu1qfkad08	{"refunded": {"amount": 0, "currency": "EUR"}}	{"lines": [{"seat": "B5", "amount": {"amount": 1250, "currency": "EUR"}}], "amount": {"amount": 1250, "currency": "EUR"}, "refund_id": "ref_06hc2r8idvl7dmoa06hc2r8441ooj7g8bu1qfkad08", "frees_seats": false}	127.0.0.1	eu
01a2c16d-1296-744c-9b71-402ee13da94b	2026-12-29 10:51:20.598984+00	01a2c16c-e888-7345-9de4-02578856add3	payment.terminal	pay_06hc2r8iig8qsv9l06hc2r8441ooj7g8bu1qfkad08	\N	{"amount": {"amount": 1550, "currency": "EUR"}, "reservation_id": "rsv_06hc2r8ih5d6fkou06hc2r8441ooj7g8bu1qfkad08"}	127.0.0.1	eu
\.
COPY public.audit_places (line_id, company_id, cinema_id, about) FROM stdin;
01a2c16c-f5f0-728d-bc7d-135a08a71121	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-f632-75bb-a139-dc12e61812d0	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-f82c-72fb-abef-7c32249aeee4	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-f9f2-71f7-8d32-672dff8faadd	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-fa4f-7142-a48f-1f07f7834dc1	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-fa5c-7076-b324-397d404e6aec	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-fac9-73ce-bc81-efedd5e09e4f	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-fae3-715d-a569-183f9f50927a	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-faf6-732f-8c0d-978d454b1282	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-fb0e-7006-8e7d-7f7b58af13a2	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-fba1-7ae1-a1c0-04572d15a0b6	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Draft", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-fc09-7cf6-80c3-7f497cf98fa4	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-fc5d-7097-a2ed-8990d4066444	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"hall": "Saal", "cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-fca9-7ce6-b5df-6aa2131deedf	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"hall": "Studio", "cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-fd0d-7472-9c1a-621a01946152	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16c-fe5a-77a0-b14c-b5282972ac2c	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-fe9a-7916-b61b-95abe692db5a	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-fec7-73b0-a57b-4feb94216dde	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-ff0c-72b8-b5ea-e1efc8c73dad	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-ff42-777a-8df8-ab630b0aa1ba	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-ff90-7f65-b093-7324c738d87b	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16c-ffd4-77f6-8a4b-7613a54a5f1f	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0018-70a0-8b67-7fe125d34b66	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0070-7c28-87c3-b00cd5c8a165	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-009f-7c2d-b09a-20a2ac04c5c2	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-00f4-7525-9540-10fb46d8294d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0161-7b19-bf15-32c91aa3c2a1	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-01b3-76c2-8b75-c4ce0efcb7e2	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0208-7511-811a-19463e037d49	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-023c-7121-ac74-0e4c6d83eb06	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-026e-7200-a83c-c8fd8c911d6c	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-02d0-76ab-b580-5300e6beb102	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0332-7df4-9c83-aa011b623bec	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"hall": "Saal", "cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-03ab-73df-a1e8-5e2f4736d983	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0470-7db7-823c-edccd8c2feed	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-04ef-7306-be0c-b687a57a5eb5	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0506-7c36-a282-bd091cc6d36a	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-055b-7fd4-9259-2a09235cebc6	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2027-01-04T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0599-7d10-b809-400b0e85cdc4	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-05b9-712b-93f9-898a0fe5692d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "8A46MTSW", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0606-71d3-9526-6ba08a572000	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "8A46MTSW", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0606-7906-b4a6-b74fe9c298f7	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0606-7acb-a380-4bb89fbcf55f	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0606-7d6f-b952-215f5907e4a2	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0644-7bd0-ad95-d764cbe5abc6	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0908-7d09-b376-dd7c9e2a75fe	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0ca6-7633-ad48-faf49a3b0fc9	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	\N
01a2c16d-0cfa-7437-b661-c96df51c1f03	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2027-01-02T19:15:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0d3f-77f5-921b-d53bfd7bfb4d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0d65-73a2-b7d5-4a22ce99cd76	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "F4PBRBCL", "starts_at": "2027-01-02T19:15:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0d94-7c85-9704-ba2d2a163bc6	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0da2-7fab-8d94-87e329f0b553	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0def-7f56-b35d-20a14109974d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0dcc-7a71-90a6-660f4278b75f	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0ddd-75ef-984c-6e7e9b457998	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-0e28-7b03-aa45-2dee3f470353	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0e5e-73d7-a4af-ff6358024bd6	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0e8b-7ef3-b437-ff3a17ea9711	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0eb1-7faf-bdb2-263a15490242	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0edd-7165-978c-12743db53511	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0f08-7148-8046-55b2ca1ad132	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0f38-7f54-8f04-54610af0a212	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-101f-7f60-a39f-2f43c0169481	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0f73-7b19-81b1-a3e882a66a26	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-0fb9-7fbf-bb60-7d81bb1ce8a7	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-1067-77ed-9513-03bcbe666ece	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-10ab-77a8-b38d-836c9c42349b	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-10f5-799d-8e21-38470e5d60a0	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-1152-7520-83a1-b4499871707d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "GYX5KQ7N", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-1152-7c99-8deb-7ea51e080d21	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "GYX5KQ7N", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-1155-7e03-bd8e-6526c40a5072	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "reference": "EFML6E6X", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-1158-71e9-b1d9-027e747dedab	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "reference": "YAN5M78Q", "starts_at": "2026-12-29T05:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-115a-71b7-b26c-a09ce40dbbaf	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16d-118c-7fee-abdb-a28a4fbfc59d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"cinema": "Roxy", "currency": "EUR", "reference": "YAN5M78Q", "starts_at": "2026-12-29T05:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-11f7-7645-8f10-e183337d84cf	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "TEGN4GR4", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-121b-7c14-a4eb-2217cb6e9537	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "TEGN4GR4", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-1227-784c-90a8-db981cc83f22	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "TEGN4GR4", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-123c-7140-9bcb-2aabcbd504e9	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "NAA7R7PF", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-1272-7e02-8b27-5bf88b324b7f	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "NAA7R7PF", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16d-1296-744c-9b71-402ee13da94b	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "XWKX4A59", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
\.
COPY public.casbin_rules (ptype, v0, v1, v2, v3, v4, v5) FROM stdin;
p	customer	*	reservation	create		
p	partner	*	reservation	sell		
p	employee	*	reservation	read		
p	employee	*	reservation	create		
p	employee	*	reservation	cancel		
p	employee	*	reservation	correct		
p	employee	*	payment	read		
p	employee	*	payment	cash		
p	employee	*	refund	create		
p	employee	*	ticket	read		
p	employee	*	check_in	create		
p	employee	*	show	delay		
p	employee	*	company	read		
p	manager	*	cinema	write		
p	manager	*	price_card	write		
p	manager	*	hall	write		
p	manager	*	show	write		
p	manager	*	show	cancel		
p	manager	*	gift_code	read		
p	manager	*	gift_code	issue		
p	manager	*	gift_code	block		
p	manager	*	report	read		
p	manager	*	cinema_audit	read		
p	manager	*	event	read		
p	manager	*	webhook	read		
p	manager	*	webhook	write		
p	manager	*	api_key	read		
p	manager	*	api_key	write		
p	manager	*	consent	read		
p	owner	*	company	write		
p	owner	*	team	read		
p	owner	*	team	write		
p	owner	*	reservation	sell		
p	reader	*	event	read		
p	reader	*	reservation	read		
p	reader	*	payment	read		
p	reader	*	report	read		
p	newsletter	*	consent	read		
p	operator	*	ownership	read		
p	operator	*	show	move		
p	operator	*	region	drain		
p	operator	*	region	restore		
p	operator	*	region	give_up		
p	operator	*	cluster	read		
p	operator	*	voter	write		
p	admin	*	*	*		
g	manager	employee				
g	owner	manager				
p	usher	eu	check_in	create		
p	manager	*	show	block		
\.
COPY public.companies (id, name, legal_name, address, tax_number, contact_email, requires_second_factor, version, created_at) FROM stdin;
00000000-0000-0000-0000-000000000001	First company	\N	\N	\N	\N	f	1	2026-12-29 10:51:01.62345+00
01a2c16c-f5ed-7709-abe7-15ee6323e3f7	Nordlicht	Nordlicht Kinos GmbH	\N	DE987654321	\N	f	1	2026-12-29 10:51:13.260426+00
\.
COPY public.company_roles (user_id, company_id, role, cinema_id) FROM stdin;
01a2c16c-f7f9-74e8-83dd-c950b21f746d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	owner	\N
\.
COPY public.consents (user_id, company_id, given_at, withdrawn_at) FROM stdin;
01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	2026-12-29 10:51:14.418801+00	\N
01a2c16c-eae6-715d-b6dd-a1503ff544fd	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	2026-12-29 10:51:14.452359+00	2026-12-29 10:51:14.477921+00
\.
COPY public.corrected_orders (reservation_id, user_id, address, address_key) FROM stdin;
\.
COPY public.derivation_key (is_only_row, sealed) FROM stdin;
t	\\xf85dc6c3dbd7559d0d0092cf08fd292a7c1c0cfa2bde7df8a44b811e135be1554d6df73c2e8603855bcac0b491dadeff1fed31780f3189f9d0176a79
\.
COPY public.events ("position", stored_at, id, company_id, cinema_id, type, body) FROM stdin;
1	2026-12-29 10:51:17.859409+00	01a2c16d-0470-7195-89a3-385f1d085af9	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.created	{"id":"evt_06hc2r84e1opb2d371fhq22qv4","type":"show.created","timestamp":"2026-12-29T10:51:16.97655Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":1000000,"movie_id":"mov_06hc2r7r0hplberbid763pp080","hall_id":"hal_06hc2r7s6tphlbebl6ff8tad08","title":"Hafenlichter","starts_at":"2026-12-29T13:00:00Z","visibility":"public"}}
2	2026-12-29 10:51:17.859409+00	01a2c16d-04ef-70b6-ba1e-65636f0cad73	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.created	{"id":"evt_06hc2r84ttobdeguclhmu35dec","type":"show.created","timestamp":"2026-12-29T10:51:17.103019Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r84kdog57it9unbmsqd08","sequence":1000000,"movie_id":"mov_06hc2r7r0hplberbid763pp080","hall_id":"hal_06hc2r7sihputesmt7rj5tqd08","title":"Hafenlichter","starts_at":"2026-12-29T13:00:00Z","visibility":"public"}}
3	2026-12-29 10:51:17.859409+00	01a2c16d-0506-79fc-9c35-bd6c7cc1d2ee	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.changed	{"id":"evt_06hc2r850psvp71lnlm7pgeito","type":"show.changed","timestamp":"2026-12-29T10:51:17.12608Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r84kdog57it9unbmsqd08","sequence":2000000,"changes":["delay"]}}
4	2026-12-29 10:51:17.859409+00	01a2c16d-055b-73f4-9651-2ff1eebebabf	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.created	{"id":"evt_06hc2r85bdpv95ih5voutflqns","type":"show.created","timestamp":"2026-12-29T10:51:17.211112Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8549q399h62v0h2n2d08","sequence":1000000,"movie_id":"mov_06hc2r7r0hplberbid763pp080","hall_id":"hal_06hc2r7s6tphlbebl6ff8tad08","title":"Hafenlichter","starts_at":"2027-01-04T10:00:00Z","visibility":"draft"}}
5	2026-12-29 10:51:17.859409+00	01a2c16d-0599-74db-8422-2734c550b294	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.created	{"id":"evt_06hc2r85j5qdn1124sqcak5iig","type":"show.created","timestamp":"2026-12-29T10:51:17.273815Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r85ddrvhb9glp1c58qd08","sequence":1000000,"movie_id":"mov_06hc2r7r0hplberbid763pp080","hall_id":"hal_06hc2r7sihputesmt7rj5tqd08","title":"Hafenlichter","starts_at":"2026-12-30T10:00:00Z","visibility":"private"}}
6	2026-12-29 10:51:17.859409+00	01a2c16d-05b9-7b24-97ae-155297274a10	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	payment.succeeded	{"id":"evt_06hc2r85n5ti95te2l99e9qa20","type":"payment.succeeded","timestamp":"2026-12-29T10:51:17.305525Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r85ddrvhb9glp1c58qd08","sequence":3000000,"payment_id":"pay_06hc2r85mq3asl7106hc2r85ddrvhb9glp1c58qd08","reservation_id":"rsv_06hc2r85krk53ec406hc2r85ddrvhb9glp1c58qd08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
7	2026-12-29 10:51:17.859409+00	01a2c16d-05b9-75be-b2b2-86f458348d9b	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.confirmed	{"id":"evt_06hc2r85n5qrtcligrq5gd4djc","type":"order.confirmed","timestamp":"2026-12-29T10:51:17.305525Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r85ddrvhb9glp1c58qd08","sequence":3000001,"reservation_id":"rsv_06hc2r85krk53ec406hc2r85ddrvhb9glp1c58qd08","reference":"8A46MTSW","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2r85n6fe2vaq06hc2r85ddrvhb9glp1c58qd08","seat":"1-1"}]}}
8	2026-12-29 10:51:17.859409+00	01a2c16d-0606-76ec-b77a-e28ce772d6c1	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.changed	{"id":"evt_06hc2r860prepdrqsa6eesmmo4","type":"show.changed","timestamp":"2026-12-29T10:51:17.382923Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r85ddrvhb9glp1c58qd08","sequence":4000000,"changes":["start","hall","prices"],"starts_at":"2026-12-30T11:00:00Z"}}
9	2026-12-29 10:51:17.859409+00	01a2c16d-0606-7e21-a802-f6fe9d563b81	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.changed	{"id":"evt_06hc2r860pv23a02urv9qlhrg4","type":"order.changed","timestamp":"2026-12-29T10:51:17.382923Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r85ddrvhb9glp1c58qd08","sequence":4000001,"reservation_id":"rsv_06hc2r85krk53ec406hc2r85ddrvhb9glp1c58qd08","reference":"8A46MTSW","cause":"hall_changed"}}
10	2026-12-29 10:51:18.893928+00	01a2c16d-0908-7703-b0a7-ca48750a5239	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.changed	{"id":"evt_06hc2r8911rg7c57p947a2ii74","type":"show.changed","timestamp":"2026-12-29T10:51:18.152572Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":2000000,"changes":["details"]}}
11	2026-12-29 10:51:19.93824+00	01a2c16d-0cfa-7d27-b0de-7881e3736b1c	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.created	{"id":"evt_06hc2r8cv9uifc6uf20u6srb3g","type":"show.created","timestamp":"2026-12-29T10:51:19.162009Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8cq9u571d2kuqkmnid08","sequence":1000000,"movie_id":"mov_06hc2r7r0hplberbid763pp080","hall_id":"hal_06hc2r7s6tphlbebl6ff8tad08","title":"Hafenlichter","starts_at":"2027-01-02T19:15:00Z","visibility":"public"}}
12	2026-12-29 10:51:19.93824+00	01a2c16d-0d65-7b1e-b27b-c05f1bce7d77	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.confirmed	{"id":"evt_06hc2r8dclthtcjro1fhnjjtes","type":"order.confirmed","timestamp":"2026-12-29T10:51:19.269541Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8cq9u571d2kuqkmnid08","sequence":2000000,"reservation_id":"rsv_06hc2r8dciu9ppns06hc2r8cq9u571d2kuqkmnid08","reference":"F4PBRBCL","goods":"tickets","channel":null,"total":{"amount":0,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2r8dck4c737306hc2r8cq9u571d2kuqkmnid08","seat":"B1"}]}}
13	2026-12-29 10:51:19.93824+00	01a2c16d-0d94-767f-9f23-1dbc87ae700b	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	show.created	{"id":"evt_06hc2r8dihr7v7p33mu8fbjg1c","type":"show.created","timestamp":"2026-12-29T10:51:19.316477Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8df5rbd4ocmef843id08","sequence":1000000,"movie_id":"mov_06hc2r7r0hplberbid763pp080","hall_id":"hal_06hc2r7sihputesmt7rj5tqd08","title":"Hafenlichter","starts_at":"2026-12-31T10:00:00Z","visibility":"public"}}
14	2026-12-29 10:51:20.96538+00	01a2c16d-1158-77f9-b89e-7236d794466f	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	payment.succeeded	{"id":"evt_06hc2r8hb1rvje4ue8rdf526ds","type":"payment.succeeded","timestamp":"2026-12-29T10:51:20.280117Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":null,"sequence":6000000,"payment_id":"pay_06hc2r8h6d7s8qrf06hbu66002580fa2ia25qcqd08","reservation_id":"rsv_06hc2r8h6dfnl2ud06hbu66002580fa2ia25qcqd08","method":"cash","amount":{"amount":1100,"currency":"EUR"}}}
15	2026-12-29 10:51:20.96538+00	01a2c16d-1158-7a56-801c-f7533df550c0	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.confirmed	{"id":"evt_06hc2r8hb1t5d00sut9jrtago0","type":"order.confirmed","timestamp":"2026-12-29T10:51:20.280117Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":null,"sequence":6000001,"reservation_id":"rsv_06hc2r8h6dfnl2ud06hbu66002580fa2ia25qcqd08","reference":"YAN5M78Q","goods":"food","channel":"counter","total":{"amount":1100,"currency":"EUR"},"tickets":[]}}
16	2026-12-29 10:51:20.96538+00	01a2c16d-118c-7e85-b53a-681b69d31f13	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.changed	{"id":"evt_06hc2r8hhhv8bd9qd0dmjkov2c","type":"order.changed","timestamp":"2026-12-29T10:51:20.332042Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":null,"sequence":8000000,"reservation_id":"rsv_06hc2r8h6dfnl2ud06hbu66002580fa2ia25qcqd08","reference":"YAN5M78Q","cause":"items_canceled"}}
17	2026-12-29 10:51:20.96538+00	01a2c16d-118c-71d0-bb6b-20a42b5d14ff	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	refund.started	{"id":"evt_06hc2r8hhhot1erb42i2mn8kvs","type":"refund.started","timestamp":"2026-12-29T10:51:20.332042Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":null,"sequence":8000001,"refund_id":"ref_06hc2r8hhc1fg3fc06hbu66002580fa2ia25qcqd08","payment_id":"pay_06hc2r8h6d7s8qrf06hbu66002580fa2ia25qcqd08","reservation_id":"rsv_06hc2r8h6dfnl2ud06hbu66002580fa2ia25qcqd08","method":"cash","amount":{"amount":549,"currency":"EUR"}}}
18	2026-12-29 10:51:20.96538+00	01a2c16d-118f-7cf3-8591-b4211d7fae4b	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	refund.succeeded	{"id":"evt_06hc2r8hhtuf71chmgghqvte9c","type":"refund.succeeded","timestamp":"2026-12-29T10:51:20.335749Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":null,"sequence":9000000,"refund_id":"ref_06hc2r8hhc1fg3fc06hbu66002580fa2ia25qcqd08","payment_id":"pay_06hc2r8h6d7s8qrf06hbu66002580fa2ia25qcqd08","reservation_id":"rsv_06hc2r8h6dfnl2ud06hbu66002580fa2ia25qcqd08","method":"cash","amount":{"amount":549,"currency":"EUR"}}}
19	2026-12-29 10:51:20.96538+00	01a2c16d-1152-7326-8c7d-7f55337c4a53	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	payment.succeeded	{"id":"evt_06hc2r8ha9pid33tftaj6v2aac","type":"payment.succeeded","timestamp":"2026-12-29T10:51:20.274578Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":4000000,"payment_id":"pay_06hc2r8h6d7s8qr906hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8h6dfib7q506hc2r8441ooj7g8bu1qfkad08","method":"terminal","amount":{"amount":2000,"currency":"EUR"}}}
20	2026-12-29 10:51:20.96538+00	01a2c16d-1152-7a0a-a101-01936dc251e5	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	payment.succeeded	{"id":"evt_06hc2r8ha9t0l881069mrgihsk","type":"payment.succeeded","timestamp":"2026-12-29T10:51:20.274578Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":4000001,"payment_id":"pay_06hc2r8h6d7s8qra06hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8h6dfib7q506hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":500,"currency":"EUR"}}}
21	2026-12-29 10:51:20.96538+00	01a2c16d-1152-7e1a-9c6e-597552adfc65	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.confirmed	{"id":"evt_06hc2r8ha9v1l73eb5ql5bfsck","type":"order.confirmed","timestamp":"2026-12-29T10:51:20.274578Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":4000002,"reservation_id":"rsv_06hc2r8h6dfib7q506hc2r8441ooj7g8bu1qfkad08","reference":"GYX5KQ7N","goods":"tickets","channel":"counter","total":{"amount":2500,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2r8ha97s8qrb06hc2r8441ooj7g8bu1qfkad08","seat":"B1"},{"id":"tkt_06hc2r8ha97s8qrc06hc2r8441ooj7g8bu1qfkad08","seat":"B2"}]}}
22	2026-12-29 10:51:20.96538+00	01a2c16d-11db-7330-bd55-3b16afa8110d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.reserved	{"id":"evt_06hc2r8hrdpj1fal7cbava0h1k","type":"order.reserved","timestamp":"2026-12-29T10:51:20.411657Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":6000000,"reservation_id":"rsv_06hc2r8hpg4bqtrs06hc2r8441ooj7g8bu1qfkad08","reference":"33EPKD9A","cause":"pay_at_counter"}}
23	2026-12-29 10:51:20.96538+00	01a2c16d-11f7-718f-b6a0-7c3aa2202ef8	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	payment.succeeded	{"id":"evt_06hc2r8hutoovdl0fgta481ev0","type":"payment.succeeded","timestamp":"2026-12-29T10:51:20.439766Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":8000000,"payment_id":"pay_06hc2r8hunibam2u06hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8hsg2vijq506hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
24	2026-12-29 10:51:20.96538+00	01a2c16d-11f7-735e-b388-25caeb754165	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.confirmed	{"id":"evt_06hc2r8hutpltcs84n5emta1ck","type":"order.confirmed","timestamp":"2026-12-29T10:51:20.439766Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":8000001,"reservation_id":"rsv_06hc2r8hsg2vijq506hc2r8441ooj7g8bu1qfkad08","reference":"TEGN4GR4","goods":"tickets","channel":"online","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2r8hus4rb3rq06hc2r8441ooj7g8bu1qfkad08","seat":"B4"}]}}
25	2026-12-29 10:51:20.96538+00	01a2c16d-1201-76d7-bd4e-b74d2de165ef	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.canceled	{"id":"evt_06hc2r8i05rdffaemt6irob5ts","type":"order.canceled","timestamp":"2026-12-29T10:51:20.449654Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":9000000,"reservation_id":"rsv_06hc2r8hsg2vijq506hc2r8441ooj7g8bu1qfkad08","reference":"TEGN4GR4","cause":"seats_canceled"}}
26	2026-12-29 10:51:20.96538+00	01a2c16d-1201-7d6c-a5c0-a41bc895dd24	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	refund.started	{"id":"evt_06hc2r8i05ump9e0kgdsh5et4g","type":"refund.started","timestamp":"2026-12-29T10:51:20.449654Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":9000001,"refund_id":"ref_06hc2r8i06mb3tbb06hc2r8441ooj7g8bu1qfkad08","payment_id":"pay_06hc2r8hunibam2u06hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8hsg2vijq506hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":950,"currency":"EUR"}}}
27	2026-12-29 10:51:20.96538+00	01a2c16d-1201-7502-b4e0-55dd87edc024	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	refund.owed	{"id":"evt_06hc2r8i05qg5d70aneofre04g","type":"refund.owed","timestamp":"2026-12-29T10:51:20.449654Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":9000002,"refund_id":"ref_06hc2r8i06mb3tbb06hc2r8441ooj7g8bu1qfkad08","payment_id":"pay_06hc2r8hunibam2u06hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8hsg2vijq506hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":950,"currency":"EUR"}}}
28	2026-12-29 10:51:20.96538+00	01a2c16d-121b-7d3c-be81-6dc378a024f9	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	refund.succeeded	{"id":"evt_06hc2r8i3dujpfk1dn1nh814v4","type":"refund.succeeded","timestamp":"2026-12-29T10:51:20.475641Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":10000000,"refund_id":null,"payment_id":"pay_06hc2r8hunibam2u06hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8hsg2vijq506hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":950,"currency":"EUR"}}}
29	2026-12-29 10:51:20.96538+00	01a2c16d-1227-71fd-8bde-8c14e2039a30	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	refund.owed	{"id":"evt_06hc2r8i4tovr2uuhgae40sq60","type":"refund.owed","timestamp":"2026-12-29T10:51:20.487466Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":11000000,"refund_id":null,"payment_id":"pay_06hc2r8hunibam2u06hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8hsg2vijq506hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":950,"currency":"EUR"}}}
30	2026-12-29 10:51:20.96538+00	01a2c16d-123c-7fdc-b81e-5e9e72e9ae24	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	payment.succeeded	{"id":"evt_06hc2r8i7hvtpe0ubqf75qde4g","type":"payment.succeeded","timestamp":"2026-12-29T10:51:20.508576Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":13000000,"payment_id":"pay_06hc2r8i74ll940806hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8i5vvaldmh06hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
31	2026-12-29 10:51:20.96538+00	01a2c16d-123c-7e80-8827-1a8c4c42e74d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.confirmed	{"id":"evt_06hc2r8i7hv812173a64ogn79k","type":"order.confirmed","timestamp":"2026-12-29T10:51:20.508576Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":13000001,"reservation_id":"rsv_06hc2r8i5vvaldmh06hc2r8441ooj7g8bu1qfkad08","reference":"NAA7R7PF","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2r8i7jhgrsdo06hc2r8441ooj7g8bu1qfkad08","seat":"B5"}]}}
32	2026-12-29 10:51:20.96538+00	01a2c16d-1155-7bb5-bc0f-851fc501706d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	payment.succeeded	{"id":"evt_06hc2r8haltrbf0fgkfsa0bgdk","type":"payment.succeeded","timestamp":"2026-12-29T10:51:20.277796Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r84kdog57it9unbmsqd08","sequence":4000000,"payment_id":"pay_06hc2r8h6d7s8qrd06hc2r84kdog57it9unbmsqd08","reservation_id":"rsv_06hc2r8h6fff8hce06hc2r84kdog57it9unbmsqd08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
33	2026-12-29 10:51:20.96538+00	01a2c16d-1155-750b-a56a-1afe1325194c	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.confirmed	{"id":"evt_06hc2r8halqgn9ba3bv1698p9g","type":"order.confirmed","timestamp":"2026-12-29T10:51:20.277796Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r84kdog57it9unbmsqd08","sequence":4000001,"reservation_id":"rsv_06hc2r8h6fff8hce06hc2r84kdog57it9unbmsqd08","reference":"EFML6E6X","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2r8hal7s8qre06hc2r84kdog57it9unbmsqd08","seat":"#1"}]}}
34	2026-12-29 10:51:20.96538+00	01a2c16d-1266-71be-bf07-e34262e9dbde	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	admission.recorded	{"id":"evt_06hc2r8icportfo7sd165qerro","type":"admission.recorded","timestamp":"2026-12-29T10:51:20.550908Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":14000000,"ticket_id":"tkt_06hc2r8i7jhgrsdo06hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8i5vvaldmh06hc2r8441ooj7g8bu1qfkad08","purpose":"entry","scanned_at":"2026-12-29T10:51:20.550908Z","forced":false}}
35	2026-12-29 10:51:20.96538+00	01a2c16d-1272-72bb-acd4-753f412aface	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	refund.started	{"id":"evt_06hc2r8ie9pbnb6kekvk2anqpo","type":"refund.started","timestamp":"2026-12-29T10:51:20.562158Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":15000000,"refund_id":"ref_06hc2r8idvl7dmoa06hc2r8441ooj7g8bu1qfkad08","payment_id":"pay_06hc2r8i74ll940806hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8i5vvaldmh06hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
36	2026-12-29 10:51:20.96538+00	01a2c16d-1275-7eab-b585-7e245c4c9310	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	refund.succeeded	{"id":"evt_06hc2r8ielvandc5foi5oj4j20","type":"refund.succeeded","timestamp":"2026-12-29T10:51:20.565919Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":16000000,"refund_id":"ref_06hc2r8idvl7dmoa06hc2r8441ooj7g8bu1qfkad08","payment_id":"pay_06hc2r8i74ll940806hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8i5vvaldmh06hc2r8441ooj7g8bu1qfkad08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
37	2026-12-29 10:51:20.96538+00	01a2c16d-1296-723b-8e5b-78230d22710d	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	payment.succeeded	{"id":"evt_06hc2r8iipp3n3irf0hgq8jh1k","type":"payment.succeeded","timestamp":"2026-12-29T10:51:20.598984Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":18000000,"payment_id":"pay_06hc2r8iig8qsv9l06hc2r8441ooj7g8bu1qfkad08","reservation_id":"rsv_06hc2r8ih5d6fkou06hc2r8441ooj7g8bu1qfkad08","method":"terminal","amount":{"amount":1550,"currency":"EUR"}}}
38	2026-12-29 10:51:20.96538+00	01a2c16d-1296-70ad-b0cf-b7d189a886f1	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	01a2c16c-fb74-75b6-b8a8-fdc613bc4d02	order.confirmed	{"id":"evt_06hc2r8iipoarc6fmv8oja46u4","type":"order.confirmed","timestamp":"2026-12-29T10:51:20.598984Z","company_id":"cmp_06hc2r7ltlrgjav72nn668v3us","cinema_id":"cin_06hc2r7rehqrde58vn317f2d08","data":{"show_id":"shw_06hc2r8441ooj7g8bu1qfkad08","sequence":18000001,"reservation_id":"rsv_06hc2r8ih5d6fkou06hc2r8441ooj7g8bu1qfkad08","reference":"XWKX4A59","goods":"tickets","channel":"online","total":{"amount":1550,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2r8iirfeas6c06hc2r8441ooj7g8bu1qfkad08","seat":"C1"}]}}
\.
COPY public.feed_head (only_row, "position") FROM stdin;
t	18
\.
COPY public.feed_wholes (name, version, "position") FROM stdin;
month_keys	1	2
keys	1	3
policy	4	6
companies	2	14
\.
COPY public.guests (user_id, network, contact, opened_at, check_at, access_hash) FROM stdin;
01a2c16c-f376-7317-aafd-9213c4dc8821	\\xe579250d42f2110343c5f01631e30a47344562b46d29304351bd0c3d47043f39	\\xe687d20fe4f12059423a0614640f2be5a4ade882a1a20785770c4d451e752fc4	2026-12-29 10:51:12.626429+00	2027-01-28 10:51:12.626429+00	\N
\.
COPY public.invitations (id, company_id, email, email_key, roles, language, invited_by, mail_id, token_hash, sent_at, expires_at) FROM stdin;
01a2c16c-fce9-769f-8e0c-4936c156cef7	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	invited@example.org	invited@example.org	[{"role": "employee", "cinema_id": "cin_06hc2r7rehqrde58vn317f2d08"}]	\N	01a2c16c-f7f9-74e8-83dd-c950b21f746d	01a2c16c-fd06-7100-8227-cd256d965958	\\xa9ebdc92140f9feb6ff891795ff9ccb95523d1c3a1d8ade06d4100a21be06e34	2026-12-29 10:51:15.024682+00	2027-01-05 10:51:15.024682+00
\.
COPY public.known_default_rules (role, region, resource, action) FROM stdin;
admin	*	*	*
customer	*	reservation	create
employee	*	check_in	create
employee	*	company	read
employee	*	payment	cash
employee	*	payment	read
employee	*	refund	create
employee	*	reservation	cancel
employee	*	reservation	correct
employee	*	reservation	create
employee	*	reservation	read
employee	*	show	block
employee	*	show	delay
employee	*	ticket	read
manager	*	api_key	read
manager	*	api_key	write
manager	*	cinema	write
manager	*	cinema_audit	read
manager	*	consent	read
manager	*	event	read
manager	*	gift_code	block
manager	*	gift_code	issue
manager	*	gift_code	read
manager	*	hall	write
manager	*	price_card	write
manager	*	report	read
manager	*	show	cancel
manager	*	show	write
manager	*	webhook	read
manager	*	webhook	write
newsletter	*	consent	read
operator	*	cluster	read
operator	*	ownership	read
operator	*	region	drain
operator	*	region	give_up
operator	*	region	restore
operator	*	show	move
operator	*	voter	write
owner	*	company	write
owner	*	reservation	sell
owner	*	team	read
owner	*	team	write
partner	*	reservation	sell
reader	*	event	read
reader	*	payment	read
reader	*	report	read
reader	*	reservation	read
\.
COPY public.mail_outbox (id, kind, user_id, address, created_at, due_at, attempts, done_at, outcome, channel, text, language, free_order_by, reservation_id, tickets) FROM stdin;
01a2c16c-e7a0-7336-86ba-b6c73972c51c	verify	01a2c16c-e78e-7193-91b8-9095004c32f5	\N	2026-12-29 10:51:09.588088+00	2026-12-29 10:52:09.624435+00	1	2026-12-29 10:51:09.7853+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-e88f-777f-9089-dd5fbae8026f	verify	01a2c16c-e888-7345-9de4-02578856add3	\N	2026-12-29 10:51:09.83279+00	2026-12-29 10:52:09.845939+00	1	2026-12-29 10:51:09.86342+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-e920-7162-bdc3-c47cf79ea724	verify	01a2c16c-e911-711a-a9b4-f1edf8e0f8b7	\N	2026-12-29 10:51:09.970168+00	2026-12-29 10:52:09.997579+00	1	2026-12-29 10:51:10.067076+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-e9df-7522-89e5-20d0ac13d68e	verify	01a2c16c-e9d4-7193-8d2b-d13dac72cdad	\N	2026-12-29 10:51:10.16528+00	2026-12-29 10:52:10.186007+00	1	2026-12-29 10:51:10.207311+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-ea78-7505-8fd0-e73bb9819b3f	verify	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	\N	2026-12-29 10:51:10.319722+00	2026-12-29 10:52:10.333785+00	1	2026-12-29 10:51:10.372876+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-eaeb-74b0-91c9-651c2ddd50a7	verify	01a2c16c-eae6-715d-b6dd-a1503ff544fd	\N	2026-12-29 10:51:10.439677+00	2026-12-29 10:52:10.448193+00	1	2026-12-29 10:51:10.468918+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-eb39-73af-a4c5-cc12fc29cd39	verify	01a2c16c-eb31-7046-a46c-828688d42558	\N	2026-12-29 10:51:10.51351+00	2026-12-29 10:52:10.531604+00	1	2026-12-29 10:51:10.557542+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-ec09-7451-aac4-0c438c8b1913	verify	01a2c16c-ec06-70e2-92c2-2ba30ca642a6	\N	2026-12-29 10:51:10.727062+00	2026-12-29 10:52:10.737323+00	1	2026-12-29 10:51:10.747897+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-f100-7289-8bbb-40bed9246c30	reset	\N	\N	2026-12-29 10:51:12.001808+00	2026-12-29 10:52:12.004013+00	1	2026-12-29 10:51:12.037665+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-f40b-7063-884b-65e82048181d	verify	01a2c16c-f3fe-7075-b71b-fca40d2bc166	\N	2026-12-29 10:51:12.767734+00	2026-12-29 10:52:12.786824+00	1	2026-12-29 10:51:12.796785+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-f62e-70aa-9931-5f761d0cd447	invitation	\N	\N	2026-12-29 10:51:13.296824+00	2026-12-29 10:52:13.342483+00	1	2026-12-29 10:51:13.358499+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-f940-7019-9ce8-6c154ced0665	second_factor_changed	01a2c16c-f7f9-74e8-83dd-c950b21f746d	\N	2026-12-29 10:51:14.102462+00	2026-12-29 10:52:14.116255+00	1	2026-12-29 10:51:14.13825+00	sent	mail	\N	\N	\N	\N	\N
01a2c16c-fd06-7100-8227-cd256d965958	invitation	\N	\N	2026-12-29 10:51:15.024682+00	2026-12-29 10:52:15.103563+00	1	2026-12-29 10:51:15.116688+00	sent	mail	\N	\N	\N	\N	\N
01a2c16d-0dcc-7652-b64e-89f759c41097	seats_offered	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	\N	2026-12-29 10:51:19.982023+00	2026-12-29 10:52:19.985353+00	1	2026-12-29 10:51:20.071581+00	sent	mail	\N	de	\N	\N	\N
01a2c16d-1201-7a8b-8c3c-34079defe533	order_canceled	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	\N	2026-12-29 10:51:21.010613+00	2026-12-29 10:52:21.014797+00	1	2026-12-29 10:51:21.419502+00	sent	order	\N	de	\N	\N	\N
01a2c16d-11db-79ab-8f86-f469b9f59bed	seats_kept	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	\N	2026-12-29 10:51:21.010613+00	2026-12-29 10:52:21.014797+00	1	2026-12-29 10:51:21.419502+00	sent	order	\N	de	\N	\N	\N
01a2c16d-11f7-78d7-9407-672861504d5f	order_confirmed	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	\N	2026-12-29 10:51:21.010613+00	2026-12-29 10:52:21.014797+00	1	2026-12-29 10:51:21.419502+00	sent	order	\N	de	\N	\N	\N
01a2c16d-121b-7627-b099-16d65b6d2eb9	order_refunded	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	\N	2026-12-29 10:51:21.010613+00	2026-12-29 10:52:21.014797+00	1	2026-12-29 10:51:21.419502+00	sent	order	\N	de	\N	\N	\N
01a2c16d-1227-717b-ab45-4a3a8ea5ca15	refund_owed	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	\N	2026-12-29 10:51:21.010613+00	2026-12-29 10:52:21.014797+00	1	2026-12-29 10:51:21.419502+00	sent	order	\N	de	\N	\N	\N
01a2c16d-1296-754b-8ddd-7f2698273271	order_confirmed	01a2c16c-f376-7317-aafd-9213c4dc8821	\N	2026-12-29 10:51:21.010613+00	2026-12-29 10:52:21.014797+00	1	2026-12-29 10:51:21.419502+00	sent	order	\N	\N	\N	\N	\N
\.
COPY public.mail_posters (digest, jpeg, used_at) FROM stdin;
\.
COPY public.mail_tokens (hash, user_id, purpose, address, created_at, expires_at, used_at, reservation_id) FROM stdin;
\\x19b7970130a6b90924fc2688fb8eb81530fa5df9e3342a561dd8b204d401a253	01a2c16c-e78e-7193-91b8-9095004c32f5	verify	manager@example.org	2026-12-29 10:51:09.648087+00	2026-12-30 10:51:09.648087+00	\N	\N
\\xe70ca779a61292ccf6bf8b36212b2ef086559cf20f282a46f620343da74e61f7	01a2c16c-e888-7345-9de4-02578856add3	verify	cashier@example.org	2026-12-29 10:51:09.848148+00	2026-12-30 10:51:09.848148+00	\N	\N
\\x0e5a7ce89bc08c53fa602724b12884e496f666dd6976fe64d0e9ef41e310e985	01a2c16c-e911-711a-a9b4-f1edf8e0f8b7	verify	operator@example.org	2026-12-29 10:51:09.999405+00	2026-12-30 10:51:09.999405+00	\N	\N
\\x32f29575a70a667e25db807181825d0a089a548590ec5a4d22f09fe200690d40	01a2c16c-e9d4-7193-8d2b-d13dac72cdad	verify	usher@example.org	2026-12-29 10:51:10.188703+00	2026-12-30 10:51:10.188703+00	\N	\N
\\x96bd68a074732bde41dda61702e9c91bc4ff296ed7a3f6b9bddb950448f3f946	01a2c16c-eae6-715d-b6dd-a1503ff544fd	verify	bob@example.org	2026-12-29 10:51:10.450071+00	2026-12-30 10:51:10.450071+00	\N	\N
\\x7836aff92f254b407e930c093b34884ab8e436ee66211bb79f9c2ab68834e2e0	01a2c16c-eb31-7046-a46c-828688d42558	verify	locked@example.org	2026-12-29 10:51:10.537319+00	2026-12-30 10:51:10.537319+00	\N	\N
\\x425fd830086a49f0d73c6d050f8c39002b2b76e433cf9d219f0f7a353d63a0b7	01a2c16c-ec06-70e2-92c2-2ba30ca642a6	verify	forgetful@example.org	2026-12-29 10:51:10.738553+00	2026-12-30 10:51:10.738553+00	\N	\N
\\x68a2c7aa528d7fa9e3b98df6a66c04d12ab9124ae2c93e89fe01c99e36aa0fac	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	verify	ann@example.org	2026-12-29 10:51:10.337354+00	2026-12-30 10:51:10.337354+00	2026-12-29 10:51:11.877368+00	\N
\\xca99697899c81e10d58473cad9cc6ad5e6048130849b787929f2900f92afb705	01a2c16c-ec06-70e2-92c2-2ba30ca642a6	reset	forgetful@example.org	2026-12-29 10:51:12.008685+00	2026-12-29 11:21:12.008685+00	\N	\N
\\x33da7425e87801c6bee050b671185190d4bc4bd8a2015e2cb105c0f54b07dbb5	01a2c16c-f3fe-7075-b71b-fca40d2bc166	verify	patient@example.org	2026-12-29 10:51:12.788454+00	2026-12-30 10:51:12.788454+00	2026-12-29 10:51:13.072646+00	\N
\\xc41f12becb3a9055321439bafd3239b86e1ece635fc9edd0b4c1e2f3b2268a26	01a2c16c-f376-7317-aafd-9213c4dc8821	tickets	guest@example.org	2026-12-29 10:51:21.211864+00	2028-02-02 10:51:21.211864+00	\N	rsv_06hc2r8ih5d6fkou06hc2r8441ooj7g8bu1qfkad08
\.
COPY public.message_limits (subject, next_at) FROM stdin;
\\x5d61b409105fc69a4410ba4fac93529c160a11b8acb6a47ddaf5b8b4ce7c4b93	2026-12-29 11:01:09.599255+00
\\x7cea96ae18341d6e852da832a3676b8bc72e09d0770f251e91733e5491d598d1	2026-12-29 11:01:09.839228+00
\\x542fcdc1e3697cb09e629a3402732c2b53d22ba66d0aee9fd5d3385a63728701	2026-12-29 11:01:09.984208+00
\\x5b997aa8e3bf79c0f532624be222c44d82243425c3b3f55570ad773a00f5c5d5	2026-12-29 11:01:10.1751+00
\\xefc1fedf2e5ac3c810346e69318bc4dd8430118a91566f570c77c7feac993629	2026-12-29 11:01:10.328428+00
\\x4fe9b99a41e4a4a1f8f7f7e7f68bcdb7ee55b9e3d5e64e2fbcac9629268bed25	2026-12-29 11:01:10.443171+00
\\xb6f8b94b681e8efd26798fa557640ca93c8dc0125a4b347daf81504ca73efb26	2026-12-29 11:01:10.521513+00
\\x846d2b4a261fe0a0d342aab4bc40ac75df6c1306b3ff1dbade6d401ea044fd8c	2026-12-29 11:01:10.672235+00
\\x9f88d2104e2def61e4bed8aebc9e96092afa306036869b5f172ccb88f215f17a	2026-12-29 11:01:10.729789+00
\\x07af5f717c8be4c8198d9a6eb4d0426e57509dab1ad7ceca78eb0a2c339658ed	2026-12-29 10:52:11.998785+00
\\x06d548e3e29fbd0addd9146eeff3079dbc8668cd1f9c301e8773e3c64c558688	2026-12-29 11:01:11.999415+00
\\xbf1671d696a9c750308f9dbcdfea5ee51fdf1d8687be085ec140db70c732bdcc	2026-12-29 11:01:12.779379+00
\\x0e25ee3e491be75bb4bed888576118a38d987035269561641b61a4fae05a20dc	2026-12-29 10:56:13.324091+00
\\x3715ba2142ef836f3905d8d1a409e58cb512de363f8143b8f585dc8b5a92df01	2026-12-29 11:51:13.325999+00
\\xa564521dacc3ee766929c6d5f5d76208c69d7d47322f0059b4874c1795a37fda	2026-12-29 10:56:15.072505+00
\\x81c89be35bc1f7dc5177e076ad0178545f988f1ea01c8c2e6e4826ed64ae568a	2026-12-29 10:55:13.324933+00
\\xcf8c864b419946311ffb6db344031a8e61b4a876ee648fdc454883b0aa3086e3	2026-12-29 11:51:15.077937+00
\.
COPY public.month_keys (month, sealed, created_at) FROM stdin;
24320	\\xc2c29c7be010f1b3611a50dcb739d285570ea088e91ba0d3d8796d9cb806b6abe5a4e191ded832a210db94d4f39ee1a531528af4cd4f920b9e43c0e9	2026-12-29 10:51:05.588076+00
24321	\\xca6f09a0dbfbdc1a47b11cce71a6db929bf9f22d76a1253dd94d7a7f2c17f40462dd63f1553f2b41af3326d043818155e454cb9219a78879e4cfa1fa	2026-12-29 10:51:05.588076+00
24322	\\x3855ee5987b6b8722d58004223de46ccd0168a90f50d1df0564957f83d453d4952deac8367e8e5079566f5580e3ad433cf67f975be438d2a4aaf906a	2026-12-29 10:51:05.588076+00
24323	\\xa2d60618c1bf959fb39e6d505e52fe928ab479a6d9871931cba334234ac225df1ed71b98350ae4919787459025d398d3fae5fe3fdce39bbca02f93cc	2026-12-29 10:51:05.588076+00
24324	\\x4c8b6a5038229aa8503741ffcaec1352ad6dc8a6eff73a466bfeca0c080b5a3a68a7fde8829769aa88694fe22e58bf0f3fa0d7ebd94fe83d37e63fae	2026-12-29 10:51:05.588076+00
24325	\\x331fad0c32736516ed15b229b36364e7de1e37bc6fc9dd1706da42aa32b06169ae1ac4b418401d6f31591e10b847a92812c61dde361a69e49bc2c920	2026-12-29 10:51:05.588076+00
24326	\\x38c4d9bc58013415d35bfdc74d28a29c1af12198a59212bbf58da6742a719dbbabbc966c53bd164da02cbf542519188fae6f9ac16ce28d8c2ce8e7c5	2026-12-29 10:51:05.588076+00
24327	\\x38372770584f0680c63dc29aafb6a56ccc9ab5c7cbe240c1f1888a49e0178373d98f167170fe893714d2aa7cd0231d8589b55023b6564c072e427336	2026-12-29 10:51:05.588076+00
24328	\\x8a3b5bb2a291e8970d88a4789b3074d283f2eccd95b4a7fc4483fd66e050ef97e02af12cf3644dca6dae9ef0304d06852d0a09185b763905e42d4084	2026-12-29 10:51:05.588076+00
24329	\\x7bdb58e8a93a41e926180b64087ec69075607c0480d7fa89f90c1fa6280446c191988f2fb72633b4725e807521a8839495213990dddbcdbadcc5376a	2026-12-29 10:51:05.588076+00
24330	\\xa0528a5dfa1da084e10fe432a7dc227d2af8097baf6081126ca7d61d9ae31b6deab560a17bb2d876ea381c22d0dd7e5f144f129e83c1b9694c44520a	2026-12-29 10:51:05.588076+00
24331	\\xc606a91f7d6557c4b1f8bb251151f43db0f112f575ad92ff65204ca83c4c7afb21017225e5f80ea216109b574189e74403cde2c518d0563a24c85550	2026-12-29 10:51:05.588076+00
24332	\\x76cad49710f03f36a3543c377105cdb4d245ff4702657a4045a084d1411164b2deb3d3f4b3237fdd2eaf6dbb3fcb28d767e23a5174af76857f2aaea8	2026-12-29 10:51:05.588076+00
24333	\\x6772e3473d7d60b41ebbd51d206196761fc66609e6723f3af682f0b08f0bec0333fe4431cfb61e7953963b0939bdd16cc8dda69abde46788165fc7e9	2026-12-29 10:51:05.588076+00
24334	\\xd342bc8242bb911b7dada9d50dd1fa541099397559b65132d1601f634d17aac15a262d6b4919aa7bf5311364eb6238b69e11ef62fa4ead1a89868d71	2026-12-29 10:51:05.588076+00
24335	\\x40355119288ef1bd2310e2daa7f900a6531ef02464b54fdd21e8570017729a1e01fb698d2d8f8961f3347b48a9a6219ed08f6bb5e75b1bdfda06156b	2026-12-29 10:51:05.588076+00
24336	\\x74e358648f67746f3c021410f18e7188ef78c4f83312f787c9cffd7eddbb81ba617ef507b8be03759975ece301881f251ca18261a4bbfc9f7552b9c4	2026-12-29 10:51:05.588076+00
24337	\\xb911a0a7233f2075151f8a60f7a8a2bb69f4f4fe0bd4ee3c4caf722b3ad1ac87a963a24f1414786bc5f91416d65c7a0bb6e3d639640d456837d8833b	2026-12-29 10:51:05.588076+00
24338	\\x717551b9bc4d6625a5233e29311716bd6f4e2f07a5c5858aa1f3a823f6d723073767c9f24cbc6070846435e72cb7ac68511f18b12386f4dcfe89742f	2026-12-29 10:51:05.588076+00
24339	\\x6aee30c10a868deee59b2918de0f0bcdeab8ec0d54786d2ab5da9cb49897b489d0c49d2ba6a2fbe4166152b07460b6d846d872d824cf55b307680739	2026-12-29 10:51:05.588076+00
24340	\\xec916c860af19ad091f9872bf57cb33963086047964643a8c3b4fdb3d103717db45076f9ef0754cc2f735ba45cd9e835293d4fb11009721f578dda64	2026-12-29 10:51:05.588076+00
24341	\\x3a330303932b6fd24374a77293c5fc475044d3b339f9c1c19b3e48cbd8ad1a900046d0525425e2dfada6c8009646d2e350f16519b68c777334b56551	2026-12-29 10:51:05.588076+00
24342	\\x3d9391b7b723c258bd58602a3b0fafb77f7716359bef85e1c8e9d9b328ab8c4a186d8ff9e57a5b21b51d246919b5df629c9519e4d15f884dd8f965de	2026-12-29 10:51:05.588076+00
24343	\\xb2f22aed88a512303625c0e7432bf3d62b508b6fb88a982853772802cb3a4c62d2544e5eb7d010df6ca3ff3c6751acb300587ca05e77b73069d3f5a2	2026-12-29 10:51:05.588076+00
24344	\\x09a2c0a75f949a38993535d8aa48203f6414d2cf6da7f13b4336ec69aa76679e935d56d854d5e396a4b42b0235493526eef996022abcedc7296d65cb	2026-12-29 10:51:05.588076+00
24345	\\x9ab0ce8807d6699631c429d8ced52a41548329c08b813d54d43064c0aa1b473f7c64cd452ca618d7f51e1b284e10743174c16aec3f32041aeb22008a	2026-12-29 10:51:05.588076+00
24346	\\x738077e91f585ce3ae265637a040ef7b8f67577f7f37f4ee41fe3430d34321312d75b474042b894ccb5198cda200eb744da8db2b40740286bd99e850	2026-12-29 10:51:05.588076+00
24347	\\xc0f65048436ea8c53cf1f9ae44cb0ca3882aa38310e7e774d19375fa0b9ed3f5aa94dba9dd7a483347804a57be551beebd4b2981f1209ff244222358	2026-12-29 10:51:05.588076+00
24348	\\x06a9d3d98dcfe1b690239a74577359dce04736385fa901172ecaaa9b7cb3b20b425b27f0f3ea67ffca3eaca1d23d1d383d472aee1437c7dca4a5159f	2026-12-29 10:51:05.588076+00
24349	\\x3b3f596bc90c14df551955cdd5287bf4cfeff8c8ff97a093508afc810a53d4e1a64e769552fe7ce3f9ef33d31face07cff9eeaeb5da9cfa4165c8306	2026-12-29 10:51:05.588076+00
24350	\\x211f46e77065b11394ce7d52c7477c208df80190847bd242520c4f65c92c712d1f9b0b3cb7c4143a9f142c117f0413130d06ca200fdd903e0816075b	2026-12-29 10:51:05.588076+00
24351	\\x0e88c9fd32a3dfcc66ed4ee84c36f22541f3728170705718fe92ad51d64a77be231cad96f36e10c2d1f5e6259834b76279b3dbed28613df552b39106	2026-12-29 10:51:05.588076+00
24352	\\x00dbb5d3625613d5cccb4f3ad4fe8a0ea98950f2a0bbce5ea62d5484e90a0b38d2e57f0b5280a124b5e84962d9cd6239b04713d96a4e6f0424c5920a	2026-12-29 10:51:05.588076+00
24353	\\x6760335aaf507515ea7fc4c101140a4d0cdea1e3da9e802005acec8a8f89f7e3d132255339557b68c41e3ffedd45e10cac14c740464bc0e8929d3a92	2026-12-29 10:51:05.588076+00
24354	\\x7cdbec61b50b109f922402bc87c68bb14ede01f55b11f050aca6bc333a61f9e6460a8545a8937522f085f4f2f5404b2ff63b5f5f5578ed9657dcc501	2026-12-29 10:51:05.588076+00
24355	\\xca6e2ec93fd8c052c5dd03d8fe4c1d02a203743353b22852ae11902c60776a3647fddfea7c68843e0399e8bee1af32171a1fa035bbe0cbd0e64be016	2026-12-29 10:51:05.588076+00
24356	\\x9d772b7b5a5126d29e48abc925ad235c6ac4dc6241915b75c903fe9958251755624b61724c7704448dfe454a2f6165a2cd5035ee86cee95c02bc3cb0	2026-12-29 10:51:05.588076+00
24357	\\xd8f7af142f273cfc1b2091c04bd0e1d3e05902f53106ef60577f45e8ba45182b83de21d22872b72b2bd11c399671d130ef8535e8323f1fc5f8dcd458	2026-12-29 10:51:05.588076+00
24358	\\x1c0b1154f5b49ce1722fa6bb66da0d982c69b2308584fa5593bc01de3727e983ad967cb0e2ed3e56a898b05c932fa513914f504c76939b62a9fef82e	2026-12-29 10:51:05.588076+00
24359	\\x45b04d7ec125bd7d9ef8627ae97d99f3c70bdc479c73f45c51c1fa6ff98596cba6ee0a573267296e2a22a068dc8c3b9a1b0d2b53f686588de4b9aced	2026-12-29 10:51:05.588076+00
\.
COPY public.movies (id, title, release_date, runtime_min, rating, genre, director, distributor, "cast", synopsis, deleted, version, natural_key, "position", company_id, details) FROM stdin;
01a2c16c-fb04-7355-bb6b-934e61e72040	Harbour Lights	\N	95	\N	\N	\N	Nordlicht	{}	\N	f	1	harbour lights||cmp_06hc2r7ltlrgjav72nn668v3us	17	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	{"localized": [{"title": "Hafenlichter", "country": "DE", "age_rating": {"label": "FSK 12", "min_age": 12}}], "external_ids": {"imdb": "tt0000000"}}
\.
COPY public.phone_codes (user_id, phone, digest, tries, created_at, expires_at) FROM stdin;
\.
COPY public.platform_version (only_row, version) FROM stdin;
t	3
\.
COPY public.refinery_schema_history (version, name, applied_on, checksum) FROM stdin;
1	init	2026-12-29T10:51:00.983575374Z	15812697704067489214
2	mail	2026-12-29T10:51:01.181411237Z	5129033730399542281
3	audit_of_regions	2026-12-29T10:51:01.251563956Z	7961266269998655856
4	person_keys	2026-12-29T10:51:01.263427585Z	16520972730875603144
5	sms	2026-12-29T10:51:01.303260504Z	3756278688742898577
6	throttle_and_phones	2026-12-29T10:51:01.322814831Z	5627683369332013746
8	guests	2026-12-29T10:51:01.363384922Z	8084153950198757829
9	languages_search_and_message_limits	2026-12-29T10:51:01.407446228Z	12952295746235608533
10	api_keys	2026-12-29T10:51:01.466426234Z	15473864283226445379
11	free_orders	2026-12-29T10:51:01.485713393Z	9217321521320150620
12	derivation_key	2026-12-29T10:51:01.49269953Z	5888134055470134744
13	known_default_rules	2026-12-29T10:51:01.51124881Z	11966657019718163166
14	login_keys	2026-12-29T10:51:01.520572959Z	12585365396058543802
16	links_for_one_order	2026-12-29T10:51:01.537803181Z	5491661747527770455
17	tickets_in_mails	2026-12-29T10:51:01.573909558Z	958651735140724294
18	guests_of_regions	2026-12-29T10:51:01.577567393Z	14967091352856479475
20	second_factors	2026-12-29T10:51:01.583286687Z	4749088163038201672
21	customer_terms	2026-12-29T10:51:01.608354402Z	12445104269134493810
22	companies	2026-12-29T10:51:01.623269478Z	7545268683777795814
23	guests_of_an_address	2026-12-29T10:51:01.683576288Z	7267325258244696497
24	details_of_films	2026-12-29T10:51:01.695771517Z	15966720137711890795
26	invitations_and_places_of_audit_lines	2026-12-29T10:51:01.719506054Z	3509230285298309944
27	shops	2026-12-29T10:51:01.760535981Z	1254420533512415286
30	brands	2026-12-29T10:51:01.77724325Z	13073917748119737467
33	posters_in_mails	2026-12-29T10:51:01.792415526Z	15220384810062726579
35	consents	2026-12-29T10:51:01.807185433Z	10596112097529684503
36	events	2026-12-29T10:51:01.820655279Z	5094309284057304992
37	webhooks	2026-12-29T10:51:01.843267793Z	5790832572057259805
38	consents_in_order	2026-12-29T10:51:01.88421437Z	12753876399929769444
\.
COPY public.revocations ("position", session_id, user_id, min_version, expires_at) FROM stdin;
7	\N	01a2c16c-e78e-7193-91b8-9095004c32f5	2	2026-12-29 11:52:10.769056+00
8	\N	01a2c16c-e888-7345-9de4-02578856add3	2	2026-12-29 11:52:10.809141+00
9	\N	01a2c16c-e911-711a-a9b4-f1edf8e0f8b7	2	2026-12-29 11:52:10.872311+00
10	\N	01a2c16c-e9d4-7193-8d2b-d13dac72cdad	2	2026-12-29 11:52:10.936624+00
11	\N	01a2c16c-eb31-7046-a46c-828688d42558	2	2026-12-29 11:52:12.304215+00
12	01a2c16c-f2b4-747e-ad74-64fbebd10ec5	\N	\N	2026-12-29 11:52:12.462967+00
13	01a2c16c-f32f-76b0-9e0e-c706b44b9001	\N	\N	2026-12-29 11:52:12.598593+00
15	\N	01a2c16c-f7f9-74e8-83dd-c950b21f746d	2	2026-12-29 11:52:13.841891+00
18	\N	01a2c16c-ebc6-7188-80af-228ad91118ae	2	2026-12-29 11:52:20.690771+00
\.
COPY public.second_factors (user_id, sealed, created_at, enabled, session_id, last_step, failures, failed_at, recovery_digests, companies) FROM stdin;
01a2c16c-f7f9-74e8-83dd-c950b21f746d	\\x00e5ab9b1aa7be1e235a35237701c86c12e316126b5055f5c5d5cbbf5055678f62fdb3af636342e28faf4f2cb8f77f8c	2026-12-29 10:51:14.085286+00	t	01a2c16c-f9a0-7749-af2e-d4835571c68d	59951382	0	\N	{"\\\\xe6da726c185809550e4439c7996c75bcdf1691181fcd89c8189655e46a673164","\\\\xb0845def023a9243e4f4ef94ec5df515b2f4d4a8c69f53e4e3daad09b46286a4","\\\\xbbc7fddcbeb38108cb099afb84f25202a35a8d3840205ae207a6299067f171f9","\\\\x017cca050be88acbe5bf543b8e5146ce90c3f082fbde0396a4a8d16ff131a99a","\\\\xb96d09b7af1fb92cf965ecd6e3646b893fd7e177b7a3b55aed0882bee7268d2f","\\\\xd7e72639843545ec3d0c1763b4dc222b1744b9db15538eaf91d188ed14cfba98","\\\\x7a3f82a2136892b633bd95318544a7f857510c49654d318aadafaa50515b54ee","\\\\xbabc34f0f720540412a359b8f0110de26072061badf4df892344864151c77732","\\\\x03dc87a142e8b16513e9ea05611363d33756d814061e1a61caffecb24814b0d9"}	{01a2c16c-f5ed-7709-abe7-15ee6323e3f7}
\.
COPY public.sessions (id, user_id, refresh_hash, device, address, created_at, last_seen_at, expires_at, ended_at, reservation_id) FROM stdin;
01a2c16c-e3bb-729a-a3a7-72ee61e161c6	01a2c16c-e237-7112-b117-8bf443b0c4bb	\\x5c37e79a591eec9c6770b3ed29228ba43cef875dc604a2c896ee55921846e7f8		127.0.0.1	2026-12-29 10:51:08.587769+00	2026-12-29 10:51:08.587769+00	2027-01-28 10:51:08.609041+00	\N	\N
01a2c16c-ed27-7139-aba6-387b3f17265b	01a2c16c-e78e-7193-91b8-9095004c32f5	\\x89dccad9d5194f562537043ca57ea33f0cfc6b449e52e71357ceeaf11dc388af		127.0.0.1	2026-12-29 10:51:11.013554+00	2026-12-29 10:51:11.013554+00	2027-01-28 10:51:11.016379+00	\N	\N
01a2c16c-edb7-75d9-8bfb-237fb1117857	01a2c16c-e888-7345-9de4-02578856add3	\\xb9956bbefa6dc2e63c16e82ebb73e4d8fd07c59c844a6ccf3cc73b7730504914		127.0.0.1	2026-12-29 10:51:11.151341+00	2026-12-29 10:51:11.151341+00	2027-01-28 10:51:11.160982+00	\N	\N
01a2c16c-ee3c-75d2-b29c-c7eecac460c3	01a2c16c-e911-711a-a9b4-f1edf8e0f8b7	\\xdca15dc1bb0146faed1ecdf56883f1afd6a4a27dad5f4dcfdfbe9a12a8e35ac9		127.0.0.1	2026-12-29 10:51:11.290478+00	2026-12-29 10:51:11.290478+00	2027-01-28 10:51:11.294273+00	\N	\N
01a2c16c-ee81-7440-aa71-73ba5b0b54f1	01a2c16c-e9d4-7193-8d2b-d13dac72cdad	\\x8762be40af8026f4128222128d6763401ef6a5056f10a80666902d0c56469062		127.0.0.1	2026-12-29 10:51:11.360287+00	2026-12-29 10:51:11.360287+00	2027-01-28 10:51:11.362511+00	\N	\N
01a2c16c-eec2-72a5-b95a-b1185af5e407	01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	\\xc9cfb3997ee518dfa20d737f08f2a0e27b575778f7be4328bbbcd5eb5064fd86		127.0.0.1	2026-12-29 10:51:11.42152+00	2026-12-29 10:51:11.42152+00	2027-01-28 10:51:11.427868+00	\N	\N
01a2c16c-ef3d-7363-8559-dd146141d81f	01a2c16c-eae6-715d-b6dd-a1503ff544fd	\\x741e93f0560df29c24cf5cb97f072d44bd698850ca4df047643b345d6bf65fb7		127.0.0.1	2026-12-29 10:51:11.546376+00	2026-12-29 10:51:11.546376+00	2027-01-28 10:51:11.550172+00	\N	\N
01a2c16c-f030-7305-b5a7-e63da208e312	01a2c16c-ec06-70e2-92c2-2ba30ca642a6	\\xcb2190c56a36e00a111e4a621782871bd4fae51e2a7dc42bb6fb40f1c3440204		127.0.0.1	2026-12-29 10:51:11.791418+00	2026-12-29 10:51:11.791418+00	2027-01-28 10:51:11.793573+00	\N	\N
01a2c16c-efae-7665-a351-5ca9bca19e2d	01a2c16c-eb31-7046-a46c-828688d42558	\\x0bbc7b4a7574eb659eced44f80bb32bff1c5d69657b6849fc097ce8df64a321a		127.0.0.1	2026-12-29 10:51:11.660608+00	2026-12-29 10:51:11.660608+00	2027-01-28 10:51:11.663567+00	2026-12-29 10:51:12.286901+00	\N
01a2c16c-f2b4-747e-ad74-64fbebd10ec5	01a2c16c-eae6-715d-b6dd-a1503ff544fd	\\xf910244a389c361156b5d5dd896a734b812050669e8f888d54ec534d1d66bc7e		127.0.0.1	2026-12-29 10:51:12.434728+00	2026-12-29 10:51:12.434728+00	2027-01-28 10:51:12.437796+00	2026-12-29 10:51:12.459251+00	\N
01a2c16c-f37e-7310-8173-2ec39c736f96	01a2c16c-f376-7317-aafd-9213c4dc8821	\\xa91a1cf22ee22d7310ff2c27031797583d3429a27f949053b9c0ca297b93279c		127.0.0.1	2026-12-29 10:51:12.626429+00	2026-12-29 10:51:12.626429+00	2027-01-28 10:51:12.638978+00	\N	\N
01a2c16c-f5e3-76ab-9868-1034e39ce2c7	01a2c16c-f3fe-7075-b71b-fca40d2bc166	\\x9b671eb8f2e210cf02f1d15d51b01814b7de384d91b1f0644c09ab4f2e7d2aa9		127.0.0.1	2026-12-29 10:51:13.247969+00	2026-12-29 10:51:13.247969+00	2027-01-28 10:51:13.25167+00	\N	\N
01a2c16c-f8e3-74bc-99c7-99c99a6c6ea6	01a2c16c-f7f9-74e8-83dd-c950b21f746d	\\xfaf03338775c6b0fdcd1b68eaaec89ecdceb679187d7c641c24dba2a95cbeaee		127.0.0.1	2026-12-29 10:51:14.002576+00	2026-12-29 10:51:14.002576+00	2027-01-28 10:51:14.022207+00	\N	\N
01a2c16c-f9a0-7749-af2e-d4835571c68d	01a2c16c-f7f9-74e8-83dd-c950b21f746d	\\x12edee2b3e75d87791306176011106bb7112fe2d0f0606e224e2aeee13c3b2ed		127.0.0.1	2026-12-29 10:51:14.206286+00	2026-12-29 10:51:14.206286+00	2027-01-28 10:51:14.210878+00	\N	\N
\.
COPY public.shops (company_id, name, colour, terms, privacy, imprint, version, logo, host, sender, reply_to, confirmed_host, confirmed_sender, "position") FROM stdin;
01a2c16c-f5ed-7709-abe7-15ee6323e3f7	Nordlicht	#0b6e4f	\N	\N	Straße 1	1	\\x89504e470d0a1a0a0000000d4948445200000001000000010802000000907753de0000000c49444154789c6369686800000314018547e3a13a0000000049454e44ae426082	\N	\N	shop@example.org	\N	\N	16
\.
COPY public.signing_keys (kid, public_key, sealed, created_at) FROM stdin;
l0U6ZsMnawMnKJf_n-CmddKEF_1srmxdqLq9y-zGOpw	\\x07534ce8c9dc64821f3d0a3cc3485576a9f241e0a48cb451e1a7c7c2dbac65af	\\xfe3cb16a6026833f6acda18047041456b17aebb4c2bc7fc0458fd569f1ac6a97f881e6608a32e856b6514e4583b4ced0cc4f85d2291ff2cdb19c3fa9933ecc336da175284509455eeb125f5f72626abae7407ed0cdb69000c9d72a09635e803c1f4cf4e0f601530400a098e93205d3	2026-12-29 10:51:05.627134+00
\.
COPY public.spent_refresh_tokens (hash, session_id) FROM stdin;
\.
COPY public.user_roles (user_id, role, region) FROM stdin;
01a2c16c-e237-7112-b117-8bf443b0c4bb	admin	
01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	customer	
01a2c16c-eae6-715d-b6dd-a1503ff544fd	customer	
01a2c16c-eb31-7046-a46c-828688d42558	customer	
01a2c16c-ec06-70e2-92c2-2ba30ca642a6	customer	
01a2c16c-e78e-7193-91b8-9095004c32f5	manager	eu
01a2c16c-e888-7345-9de4-02578856add3	employee	eu
01a2c16c-e911-711a-a9b4-f1edf8e0f8b7	operator	
01a2c16c-e9d4-7193-8d2b-d13dac72cdad	usher	eu
01a2c16c-f376-7317-aafd-9213c4dc8821	customer	
01a2c16c-f3fe-7075-b71b-fca40d2bc166	customer	
01a2c16c-f7f9-74e8-83dd-c950b21f746d	customer	
\.
COPY public.users (id, email, username, name, password_hash, email_verified, disabled, deleted_at, token_version, version, created_at, region, person_salt, phone, sms, phone_verified, guest, language, search_key, phone_verified_by_owner, email_key, username_key, person_mask, search_terms) FROM stdin;
01a2c16c-e888-7345-9de4-02578856add3	cashier@example.org	cashier	Cashier	$argon2id$v=19$m=19456,t=2,p=1$i1PkQwZ9GeJUW2SdOts/bQ$9ceHcqVQibzv6/e5JQI4vz1siJVP9MugF2QuoJwZJyA	f	f	\N	2	2	2026-12-29 10:51:09.83279+00	\N	5e759eb3-00d2-4b78-9831-f2dfc38b7a22	\N	f	f	f	\N	cashier\ncashier@example.org\nexample.org\ncashier	f	cashier@example.org	cashier	\N	{cashier,cashier@example.org}
01a2c16c-e237-7112-b117-8bf443b0c4bb	admin@example.org	admin	Admin	$argon2id$v=19$m=19456,t=2,p=1$/3MxPPZxPVBddQtW9Hg1JQ$IlqoxjaMst4l5gEJgu0AVnsnIrCX9NknIm+DHqs8zJI	f	f	\N	1	1	2026-12-29 10:51:08.222352+00	\N	73d26a33-69bb-43dc-bd2f-6376d50af207	\N	f	f	f	\N	admin\nadmin@example.org\nexample.org\nadmin	f	admin@example.org	admin	\N	{admin,admin@example.org}
01a2c16c-e911-711a-a9b4-f1edf8e0f8b7	operator@example.org	operator	Operator	$argon2id$v=19$m=19456,t=2,p=1$euu3uAd73zfSrv36eVH2Hw$t9oiUPQAzwjyrXSDBPmB3ntxFe9YL4K5R/A0dChivYw	f	f	\N	2	2	2026-12-29 10:51:09.970168+00	\N	5b6d65fe-f9a2-4e6d-ad72-570b06570432	\N	f	f	f	\N	operator\noperator@example.org\nexample.org\noperator	f	operator@example.org	operator	\N	{operator,operator@example.org}
01a2c16c-e9d4-7193-8d2b-d13dac72cdad	usher@example.org	usher	Usher	$argon2id$v=19$m=19456,t=2,p=1$60xMrCIofXYGixMv+RFIxQ$64kt898cezGdF9MR7HB05tSMSbzAuqFA6BQSU445UdU	f	f	\N	2	2	2026-12-29 10:51:10.16528+00	\N	c07fd0be-70c1-4a27-9632-1dd7b231bb8d	\N	f	f	f	\N	usher\nusher@example.org\nexample.org\nusher	f	usher@example.org	usher	\N	{usher,usher@example.org}
01a2c16c-ea6e-73bc-ac5a-dbbde6b9ae8f	ann@example.org	ann	Änn Пример	$argon2id$v=19$m=19456,t=2,p=1$+vv5LLBix9VwFEZfhDqcvA$zV2taHdx4msAqu+eesPxDzKmIDVeL8IPeUb5ku9h9hY	t	f	\N	1	3	2026-12-29 10:51:10.319722+00	eu	d39eb810-14bc-4d02-8bcb-e067a1807342	+4930123456	f	f	f	de	ann\nann@example.org\nexample.org\nann пример	f	ann@example.org	ann	\N	{#0123456,aenn,ann,ann@example.org,annпример,пример}
01a2c16c-eae6-715d-b6dd-a1503ff544fd	bob@example.org	bob	Bob	$argon2id$v=19$m=19456,t=2,p=1$22Aooyu6M3UUC/V0o1QoGQ$lI7eOXG2O9yZ3woFPgyP2Fo4OgGX2M0EL6l8VM2UPYU	f	f	\N	1	1	2026-12-29 10:51:10.439677+00	\N	5aad55a9-4fdb-4042-ba05-2d65ac699540	\N	f	f	f	\N	bob\nbob@example.org\nexample.org\nbob	f	bob@example.org	bob	\N	{bob,bob@example.org}
01a2c16c-ec06-70e2-92c2-2ba30ca642a6	forgetful@example.org	forgetful	Forgetful	$argon2id$v=19$m=19456,t=2,p=1$JwXE/9wYDDk35JLzfRrvGQ$U4CZ03GgpeEEA73T3noLCJJjDtOGgPWrQ3nG2/Zkwrw	f	f	\N	1	1	2026-12-29 10:51:10.727062+00	\N	b1ecac86-a30c-4a49-95bc-ea54ac92bad7	\N	f	f	f	\N	forgetful\nforgetful@example.org\nexample.org\nforgetful	f	forgetful@example.org	forgetful	\N	{forgetful,forgetful@example.org}
01a2c16c-e78e-7193-91b8-9095004c32f5	manager@example.org	manager	Manager	$argon2id$v=19$m=19456,t=2,p=1$oQ6WV2zFxsVb+qFTjvkXBg$PnAZHn/tV5W7j34vrRKqjJ5sxQq0jtoC1cy+QeJJ+5c	f	f	\N	2	2	2026-12-29 10:51:09.588088+00	\N	35393878-0337-4fd0-beb4-0735a08f7219	\N	f	f	f	\N	manager\nmanager@example.org\nexample.org\nmanager	f	manager@example.org	manager	\N	{manager,manager@example.org}
01a2c16c-eb31-7046-a46c-828688d42558	locked@example.org	locked	Locked	$argon2id$v=19$m=19456,t=2,p=1$REIVX7SQsNT0K9yJBQ3PSA$h0hatk1Xs4o0yog8wWIDsjNs+wvYCuS9JOVpw9/3Dsw	f	t	\N	2	2	2026-12-29 10:51:10.51351+00	\N	b0fbb542-db26-4e28-81f5-47d78db3756e	\N	f	f	f	\N	locked\nlocked@example.org\nexample.org\nlocked	f	locked@example.org	locked	\N	{locked,locked@example.org}
01a2c16c-f376-7317-aafd-9213c4dc8821	guest@example.org	guest-4dlaw6ejysyk3fsq	Gus Guest	\N	f	f	\N	1	1	2026-12-29 10:51:12.626429+00	\N	ef142f5f-ab64-4a97-a56b-2d84cbf2fad8	\N	f	f	t	\N	\N	f	\N	\N	\N	{guest,guest@example.org,gus,gusguest,gust}
01a2c16c-f3fe-7075-b71b-fca40d2bc166	patient@example.org	patient	Patient	$argon2id$v=19$m=19456,t=2,p=1$Sa9Tw7suEy5VlpnbapjhAw$oMlPnmK5ZCTq9PmY/eP74cpPcq5nJeIA8wonYNEFGlE	t	f	\N	1	2	2026-12-29 10:51:12.767734+00	\N	5178eb54-3470-4194-9dad-ade0dd0978fa	\N	f	f	f	\N	patient\npatient@example.org\nexample.org\npatient	f	patient@example.org	patient	\N	{patient,patient@example.org}
01a2c16c-f7f9-74e8-83dd-c950b21f746d	owner@example.org	owner	Owner	$argon2id$v=19$m=19456,t=2,p=1$s6g/YdKFXLouqRYpkw8c2g$xyatjn263WSLXB8QZDWLwE2Qnr2Nl3Wj95PBZOn5e1s	t	f	\N	2	4	2026-12-29 10:51:13.787506+00	\N	8c6b8b27-02e7-44cc-ae4c-c0366dd56907	\N	f	f	f	\N	owner\nowner@example.org\nexample.org\nowner	f	owner@example.org	owner	\N	{owner,owner@example.org}
01a2c16c-ebc6-7188-80af-228ad91118ae	\N	\N		\N	f	f	2026-12-29 10:51:20.674509+00	2	2	2026-12-29 10:51:10.665153+00	\N	\N	\N	f	f	f	\N	\N	f	\N	\N	\N	\N
\.
COPY public.webhook_deliveries (endpoint_id, "position", event_id, first_attempt_at, last_attempt_at, next_attempt_at, attempts, duration_ms, response_status, error, test_body) FROM stdin;
01a2c16c-fac4-76c5-89a5-1e0456c6097e	2	01a2c16d-04ef-70b6-ba1e-65636f0cad73	2026-12-29 10:51:18.024156+00	2026-12-29 10:51:18.024156+00	\N	1	13	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	3	01a2c16d-0506-79fc-9c35-bd6c7cc1d2ee	2026-12-29 10:51:18.026318+00	2026-12-29 10:51:18.026318+00	\N	1	14	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	1	01a2c16d-0470-7195-89a3-385f1d085af9	2026-12-29 10:51:18.028611+00	2026-12-29 10:51:18.028611+00	\N	1	19	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	4	01a2c16d-055b-73f4-9651-2ff1eebebabf	2026-12-29 10:51:18.029048+00	2026-12-29 10:51:18.029048+00	\N	1	16	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	5	01a2c16d-0599-74db-8422-2734c550b294	2026-12-29 10:51:18.031301+00	2026-12-29 10:51:18.031301+00	\N	1	18	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	6	01a2c16d-05b9-7b24-97ae-155297274a10	2026-12-29 10:51:18.03298+00	2026-12-29 10:51:18.03298+00	\N	1	19	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	7	01a2c16d-05b9-75be-b2b2-86f458348d9b	2026-12-29 10:51:18.033432+00	2026-12-29 10:51:18.033432+00	\N	1	19	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	8	01a2c16d-0606-76ec-b77a-e28ce772d6c1	2026-12-29 10:51:18.034901+00	2026-12-29 10:51:18.034901+00	\N	1	18	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	9	01a2c16d-0606-7e21-a802-f6fe9d563b81	2026-12-29 10:51:18.035844+00	2026-12-29 10:51:18.035844+00	\N	1	11	204	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	10	01a2c16d-0908-7703-b0a7-ca48750a5239	2026-12-29 10:51:19.01803+00	2026-12-29 10:51:19.01803+00	2026-12-29 10:51:19.769499+00	1	5	500	status	\N
\.
COPY public.webhook_endpoints (id, company_id, cinema_id, url, description, event_types, sealed, old_secrets_expire_at, disabled_reason, created_at, "position", leased_until, paused_until, failures, failing_since, last_success_at) FROM stdin;
01a2c16c-faf4-718e-96e7-c38fdbcd0bee	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	http://127.0.0.1:35895/hooks		{payment.disputed}	\\x114aec704bd8b64cd19ab74ded6f6334a2e847156a7635cc34c6dad920340593285008a3e1666bfc7461f37da3e1d801513cb1d26c349f75f769fc37a770b60f0669f4826401082490d50c0d1ac96ea91a393585ba1376fd5bc45581e48165626e61300261	\N	\N	2026-12-29 10:51:14.546883+00	38	2026-12-29 10:51:21.050806+00	\N	0	\N	\N
01a2c16c-fac4-76c5-89a5-1e0456c6097e	01a2c16c-f5ed-7709-abe7-15ee6323e3f7	\N	http://127.0.0.1:35895/hooks	Büro	{}	\\xae04207823fa83b50bffd02ad4729d1b8c9660bc248c2ad7ace8be8442d735722279693d153147576686d4de0cf899d1d2d155cf8a8f9f85f4d64a85e66d69bd30736f2ebf9f3f74152a1ee9d889675563d0aa21643a82198732a2416bad495fb3ff5485aaa44ab93ce6b0724237a46353f4753163560822f4884fb617a629de88baa42fe126f7e9539eee5c44a6138559cfa55a134d65758f19ce46d9eeacd314b0114102f37316c79621e395eec97ec138489129a68adbacaf9ab2	2026-12-30 10:51:14.527833+00	manual	2026-12-29 10:51:14.498243+00	10	2026-12-29 10:51:19.01965+00	\N	1	2026-12-29 10:51:19.01803+00	2026-12-29 10:51:18.035844+00
\.
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_hash_key UNIQUE (hash);
ALTER TABLE ONLY public.api_keys
    ADD CONSTRAINT api_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (pair);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.audit_places
    ADD CONSTRAINT audit_places_pkey PRIMARY KEY (line_id);
ALTER TABLE ONLY public.casbin_rules
    ADD CONSTRAINT casbin_rules_pkey PRIMARY KEY (ptype, v0, v1, v2, v3, v4, v5);
ALTER TABLE ONLY public.companies
    ADD CONSTRAINT companies_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.consents
    ADD CONSTRAINT consents_pkey PRIMARY KEY (user_id, company_id);
ALTER TABLE ONLY public.corrected_orders
    ADD CONSTRAINT corrected_orders_pkey PRIMARY KEY (reservation_id);
ALTER TABLE ONLY public.derivation_key
    ADD CONSTRAINT derivation_key_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_id_key UNIQUE (id);
ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.feed_head
    ADD CONSTRAINT feed_head_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.feed_wholes
    ADD CONSTRAINT feed_wholes_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.guests
    ADD CONSTRAINT guests_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_company_id_email_key_key UNIQUE (company_id, email_key);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_mail_id_key UNIQUE (mail_id);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_token_hash_key UNIQUE (token_hash);
ALTER TABLE ONLY public.known_default_rules
    ADD CONSTRAINT known_default_rules_pkey PRIMARY KEY (role, region, resource, action);
ALTER TABLE ONLY public.mail_outbox
    ADD CONSTRAINT mail_outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.mail_posters
    ADD CONSTRAINT mail_posters_pkey PRIMARY KEY (digest);
ALTER TABLE ONLY public.mail_tokens
    ADD CONSTRAINT mail_tokens_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY public.message_limits
    ADD CONSTRAINT message_limits_pkey PRIMARY KEY (subject);
ALTER TABLE ONLY public.month_keys
    ADD CONSTRAINT month_keys_pkey PRIMARY KEY (month);
ALTER TABLE ONLY public.movies
    ADD CONSTRAINT movies_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.movies
    ADD CONSTRAINT movies_position_key UNIQUE ("position");
ALTER TABLE ONLY public.phone_codes
    ADD CONSTRAINT phone_codes_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY public.platform_version
    ADD CONSTRAINT platform_version_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY public.refinery_schema_history
    ADD CONSTRAINT refinery_schema_history_pkey PRIMARY KEY (version);
ALTER TABLE ONLY public.revocations
    ADD CONSTRAINT revocations_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.second_factors
    ADD CONSTRAINT second_factors_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_refresh_hash_key UNIQUE (refresh_hash);
ALTER TABLE ONLY public.shops
    ADD CONSTRAINT shops_confirmed_host_key UNIQUE (confirmed_host);
ALTER TABLE ONLY public.shops
    ADD CONSTRAINT shops_confirmed_sender_key UNIQUE (confirmed_sender);
ALTER TABLE ONLY public.shops
    ADD CONSTRAINT shops_pkey PRIMARY KEY (company_id);
ALTER TABLE ONLY public.shops
    ADD CONSTRAINT shops_position_key UNIQUE ("position");
ALTER TABLE ONLY public.signing_keys
    ADD CONSTRAINT signing_keys_pkey PRIMARY KEY (kid);
ALTER TABLE ONLY public.spent_refresh_tokens
    ADD CONSTRAINT spent_refresh_tokens_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_pkey PRIMARY KEY (user_id, role, region);
ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.webhook_deliveries
    ADD CONSTRAINT webhook_deliveries_pkey PRIMARY KEY (endpoint_id, "position", event_id);
ALTER TABLE ONLY public.webhook_endpoints
    ADD CONSTRAINT webhook_endpoints_pkey PRIMARY KEY (id);
CREATE INDEX api_keys_by_creator ON public.api_keys USING btree (created_by);
CREATE INDEX audit_by_action ON public.audit USING btree (action, id);
CREATE INDEX audit_by_actor ON public.audit USING btree (actor, id);
CREATE INDEX audit_by_time ON public.audit USING btree (at);
CREATE INDEX audit_places_by_cinema ON public.audit_places USING btree (cinema_id, line_id);
CREATE INDEX audit_places_by_company ON public.audit_places USING btree (company_id, line_id);
CREATE INDEX company_roles_by_company ON public.company_roles USING btree (company_id, user_id);
CREATE INDEX company_roles_by_user ON public.company_roles USING btree (user_id);
CREATE INDEX consents_by_company ON public.consents USING btree (company_id, user_id) WHERE (withdrawn_at IS NULL);
CREATE INDEX corrected_orders_by_address ON public.corrected_orders USING btree (address_key);
CREATE INDEX corrected_orders_by_user ON public.corrected_orders USING btree (user_id);
CREATE INDEX events_of_company ON public.events USING btree (company_id, "position");
CREATE INDEX guests_by_check ON public.guests USING btree (check_at);
CREATE INDEX guests_by_contact ON public.guests USING btree (contact, opened_at);
CREATE INDEX guests_by_email ON public.users USING btree (lower(email)) WHERE guest;
CREATE INDEX guests_by_network ON public.guests USING btree (network, opened_at);
CREATE INDEX mail_outbox_by_user ON public.mail_outbox USING btree (user_id) WHERE (user_id IS NOT NULL);
CREATE INDEX mail_outbox_done ON public.mail_outbox USING btree (done_at) WHERE (done_at IS NOT NULL);
CREATE INDEX mail_outbox_due ON public.mail_outbox USING btree (channel, due_at) WHERE (done_at IS NULL);
CREATE INDEX mail_tokens_by_expiry ON public.mail_tokens USING btree (expires_at);
CREATE INDEX mail_tokens_by_user ON public.mail_tokens USING btree (user_id, purpose);
CREATE INDEX message_limits_by_time ON public.message_limits USING btree (next_at);
CREATE INDEX movies_by_external_id ON public.movies USING gin (((details -> 'external_ids'::text)) jsonb_path_ops) WHERE (NOT deleted);
CREATE INDEX movies_by_title ON public.movies USING btree (split_part(natural_key, '|'::text, 1)) WHERE (NOT deleted);
CREATE UNIQUE INDEX movies_natural_key ON public.movies USING btree (natural_key) WHERE (NOT deleted);
CREATE INDEX movies_of_company ON public.movies USING btree (company_id) WHERE ((company_id IS NOT NULL) AND (NOT deleted));
CREATE INDEX revocations_by_expiry ON public.revocations USING btree (expires_at);
CREATE INDEX sessions_by_expiry ON public.sessions USING btree (expires_at);
CREATE INDEX sessions_by_user ON public.sessions USING btree (user_id, id);
CREATE INDEX spent_refresh_tokens_by_session ON public.spent_refresh_tokens USING btree (session_id);
CREATE INDEX user_roles_by_role ON public.user_roles USING btree (role, region);
CREATE INDEX users_by_search_key ON public.users USING gin (search_key public.gin_trgm_ops);
CREATE INDEX users_by_search_terms ON public.users USING gin (search_terms) WHERE (search_terms IS NOT NULL);
CREATE UNIQUE INDEX users_email ON public.users USING btree (lower(email)) WHERE (NOT guest);
CREATE UNIQUE INDEX users_email_key ON public.users USING btree (email_key);
CREATE UNIQUE INDEX users_username ON public.users USING btree (lower(username));
CREATE UNIQUE INDEX users_username_key ON public.users USING btree (username_key);
CREATE INDEX users_without_login_keys ON public.users USING btree (id) WHERE (((email_key IS NULL) OR (username_key IS NULL)) AND (NOT guest) AND (deleted_at IS NULL));
CREATE INDEX users_without_search_key ON public.users USING btree (id) WHERE ((search_key IS NULL) AND (deleted_at IS NULL));
CREATE INDEX users_without_search_terms ON public.users USING btree (id) WHERE ((search_terms IS NULL) AND (deleted_at IS NULL));
CREATE INDEX webhook_deliveries_due ON public.webhook_deliveries USING btree (endpoint_id, next_attempt_at) WHERE (next_attempt_at IS NOT NULL);
CREATE INDEX webhook_deliveries_failed ON public.webhook_deliveries USING btree (endpoint_id, "position", event_id) WHERE ((next_attempt_at IS NULL) AND (error IS NOT NULL));
CREATE INDEX webhook_deliveries_tests ON public.webhook_deliveries USING btree (endpoint_id, event_id) WHERE (test_body IS NOT NULL);
CREATE INDEX webhook_endpoints_of_company ON public.webhook_endpoints USING btree (company_id);
CREATE TRIGGER audit_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.audit FOR EACH STATEMENT EXECUTE FUNCTION public.audit_is_append_only();
CREATE TRIGGER audit_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON public.audit_places FOR EACH STATEMENT EXECUTE FUNCTION public.audit_is_append_only();
CREATE TRIGGER clear_login_keys BEFORE UPDATE OF email, username ON public.users FOR EACH ROW EXECUTE FUNCTION public.clear_login_keys();
CREATE TRIGGER clear_search_terms BEFORE UPDATE OF name, email, phone, deleted_at ON public.users FOR EACH ROW EXECUTE FUNCTION public.clear_search_terms();
CREATE TRIGGER erase_company_roles AFTER UPDATE OF deleted_at ON public.users FOR EACH ROW WHEN ((new.deleted_at IS NOT NULL)) EXECUTE FUNCTION public.erase_company_roles();
CREATE TRIGGER erase_second_factor AFTER UPDATE OF deleted_at ON public.users FOR EACH ROW WHEN ((new.deleted_at IS NOT NULL)) EXECUTE FUNCTION public.erase_second_factor();
CREATE TRIGGER require_second_factor BEFORE INSERT ON public.sessions FOR EACH ROW EXECUTE FUNCTION public.require_second_factor();
ALTER TABLE ONLY public.company_roles
    ADD CONSTRAINT company_roles_company_id_fkey FOREIGN KEY (company_id) REFERENCES public.companies(id);
ALTER TABLE ONLY public.company_roles
    ADD CONSTRAINT company_roles_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.consents
    ADD CONSTRAINT consents_company_id_fkey FOREIGN KEY (company_id) REFERENCES public.companies(id);
ALTER TABLE ONLY public.consents
    ADD CONSTRAINT consents_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.corrected_orders
    ADD CONSTRAINT corrected_orders_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.guests
    ADD CONSTRAINT guests_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_company_id_fkey FOREIGN KEY (company_id) REFERENCES public.companies(id);
ALTER TABLE ONLY public.mail_outbox
    ADD CONSTRAINT mail_outbox_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.mail_tokens
    ADD CONSTRAINT mail_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.movies
    ADD CONSTRAINT movies_company_id_fkey FOREIGN KEY (company_id) REFERENCES public.companies(id);
ALTER TABLE ONLY public.phone_codes
    ADD CONSTRAINT phone_codes_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.second_factors
    ADD CONSTRAINT second_factors_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.shops
    ADD CONSTRAINT shops_company_id_fkey FOREIGN KEY (company_id) REFERENCES public.companies(id);
ALTER TABLE ONLY public.spent_refresh_tokens
    ADD CONSTRAINT spent_refresh_tokens_session_id_fkey FOREIGN KEY (session_id) REFERENCES public.sessions(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.user_roles
    ADD CONSTRAINT user_roles_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id);
ALTER TABLE ONLY public.webhook_endpoints
    ADD CONSTRAINT webhook_endpoints_company_id_fkey FOREIGN KEY (company_id) REFERENCES public.companies(id);
