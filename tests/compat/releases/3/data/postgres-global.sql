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
01a2c16a-7bda-779a-9fc6-d91db92fa7c6	kiosk	\\xbd610cd574ae83fd94bd63709b633b162dcd4043fdb61fc850d3808b1954e325	[{"role": "partner", "region": "eu"}]	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	2026-12-29 10:48:30.938506+00	\N	2026-12-29 10:48:30.997617+00	127.0.0.1	\N	[]
01a2c16a-7c82-75fe-bc2c-991d2ba5f378	revoked	\\xc0901874dd3ee5ad3a438713826ee93c647a5560e86699fda67675888acda0f0	[{"role": "partner", "region": "eu"}]	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	2026-12-29 10:48:31.104095+00	\N	2026-12-29 10:48:31.178405+00	127.0.0.1	2026-12-29 10:48:31.240445+00	[]
01a2c16a-f2c3-77dd-9ff4-f5475df6b47b	newsletter	\\x241677880425e27fbc944a3e00cc58d33329538bcad1badc950661f49167ff56	[]	01a2c16a-e912-7783-af2a-03c01554982e	2026-12-29 10:49:01.367689+00	\N	\N	\N	\N	[{"role": "newsletter", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}]
01a2c16a-f0c4-7418-8a20-30b1ce4ffd62	reader	\\xe70816c162d5607cb98ad051d2339d333d4b4ba7a7371ffaa0c809bd5019cb58	[]	01a2c16a-e912-7783-af2a-03c01554982e	2026-12-29 10:49:00.843423+00	\N	2026-12-29 10:49:09.603652+00	127.0.0.1	\N	[{"role": "reader", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}]
\.
COPY public.attempts (pair, count, last_at) FROM stdin;
\\x2a8c91d6732b54b488865f7835848d24c570d7d9e1da4ca766ac552b5f86da3f	1	2026-12-29 10:48:29.533747+00
\\xd909f0fe5414985936065c7c183cda77d57781ae7a164118698f52750a23f7ff	1	2026-12-29 10:48:29.608622+00
\.
COPY public.audit (id, at, actor, action, target, before, after, address, region) FROM stdin;
01a2c16a-4008-7254-af65-0f6d3570e1d2	2026-12-29 10:48:15.602567+00	\N	user.bootstrap	usr_06hc2qhvspo1ddvt3o1samt71k	\N	\N		
01a2c16a-53c3-7446-94d5-152813ae3e7b	2026-12-29 10:48:20.588261+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	policy.add	policy/2	\N	{"role": "usher", "action": "create", "region": "eu", "resource": "check_in"}	127.0.0.1	
01a2c16a-5492-7301-9390-d3a913e83b35	2026-12-29 10:48:20.794354+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	policy.add	policy/3	\N	{"role": "manager", "action": "block", "region": "*", "resource": "show"}	127.0.0.1	
01a2c16a-55b0-7052-9113-9634e4c3209a	2026-12-29 10:48:21.018368+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	policy.remove	policy/4	{"role": "employee", "action": "block", "region": "*", "resource": "show"}	\N	127.0.0.1	
01a2c16a-5782-7041-8167-778f6650319e	2026-12-29 10:48:21.598535+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	user.signup	usr_06hc2qinbhrj31jnrpdiueovbg	\N	\N	127.0.0.1	
01a2c16a-596b-7483-ae0d-d1634ae5bb82	2026-12-29 10:48:22.1108+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	user.signup	usr_06hc2qipadqrt8mj66u3qukat4	\N	\N	127.0.0.1	
01a2c16a-5b40-7769-8c7f-ce0e7a51344e	2026-12-29 10:48:22.569516+00	01a2c16a-5b27-7295-9dea-2f866f3385a6	user.signup	usr_06hc2qir4tp9b7fa5u36ucs5ko	\N	\N	127.0.0.1	
01a2c16a-5c6b-7186-b9ae-53dcd36a51ea	2026-12-29 10:48:22.827398+00	01a2c16a-5c23-7126-9978-2d58432acb04	user.signup	usr_06hc2qis4doid6bo5lc46amb0g	\N	\N	127.0.0.1	
01a2c16a-5dc1-746d-a665-62e4fd877a79	2026-12-29 10:48:23.218791+00	01a2c16a-5dac-7404-b962-237288c7e19c	user.signup	usr_06hc2qitlhq09eb24dp8hhv1jg	\N	\N	127.0.0.1	
01a2c16a-5f7b-76bb-bdd3-d0e5f0bc75a9	2026-12-29 10:48:23.647606+00	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	user.signup	usr_06hc2qivapprd2rahdop8fieu4	\N	\N	127.0.0.1	
01a2c16a-60bf-7374-b883-7bbfb218a55a	2026-12-29 10:48:23.989703+00	01a2c16a-60ae-7365-96ca-291c1a7efdf4	user.signup	usr_06hc2qj0lppmb5ma54e1kvntug	\N	\N	127.0.0.1	
01a2c16a-61f3-77d3-8cb5-df7a0637ca1a	2026-12-29 10:48:24.295335+00	01a2c16a-61e3-7329-a4ca-97ac38ec3352	user.signup	usr_06hc2qj1sdpij96aium3hr1ja8	\N	\N	127.0.0.1	
01a2c16a-6326-76c2-8290-fea3232b24bc	2026-12-29 10:48:24.586282+00	01a2c16a-62fa-7289-b32a-cd4d581e995b	user.signup	usr_06hc2qj2v9p8jcpapl6lg7kpbc	\N	\N	127.0.0.1	
01a2c16a-642f-727c-ab15-29bcb6f8b54c	2026-12-29 10:48:24.704482+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	user.roles	usr_06hc2qinbhrj31jnrpdiueovbg	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "manager", "region": "eu"}]}	127.0.0.1	
01a2c16a-659c-76c7-987e-b2c2230a5913	2026-12-29 10:48:25.046022+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	user.roles	usr_06hc2qipadqrt8mj66u3qukat4	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "employee", "region": "eu"}]}	127.0.0.1	
01a2c16a-66af-7349-952c-6ef2e172a804	2026-12-29 10:48:25.315278+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	user.roles	usr_06hc2qir4tp9b7fa5u36ucs5ko	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "operator"}]}	127.0.0.1	
01a2c16a-67b7-70f5-b387-2a5b64ffc25a	2026-12-29 10:48:25.646045+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	user.roles	usr_06hc2qis4doid6bo5lc46amb0g	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "usher", "region": "eu"}]}	127.0.0.1	
01a2c16a-74a5-77bb-af9b-db51b9c4d071	2026-12-29 10:48:29.078056+00	01a2c16a-5dac-7404-b962-237288c7e19c	user.verify_email	usr_06hc2qitlhq09eb24dp8hhv1jg	\N	\N	127.0.0.1	
01a2c16a-767c-76c4-ab3d-3c937b0ec0bf	2026-12-29 10:48:29.508478+00	01a2c16a-5dac-7404-b962-237288c7e19c	user.update	usr_06hc2qitlhq09eb24dp8hhv1jg	\N	{"changed": ["name", "region", "phone"]}	127.0.0.1	
01a2c16a-7974-74e2-88b6-6dd4c9279ebb	2026-12-29 10:48:30.227435+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	user.disable	usr_06hc2qj0lppmb5ma54e1kvntug	{"disabled": false}	{"disabled": true}	127.0.0.1	
01a2c16a-7b76-70a6-8dc4-55426775b4bf	2026-12-29 10:48:30.818565+00	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	session.end	ses_06hc2qjr79qs94pj8r2ugem1oc	\N	\N	127.0.0.1	
01a2c16a-7be2-7507-b9c2-79e4dcf6501e	2026-12-29 10:48:30.938506+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	api_key.create	usr_06hc2qjrr9rpl7u6r4eribt7oo	\N	{"name": "kiosk", "roles": [{"role": "partner", "region": "eu"}]}	127.0.0.1	
01a2c16a-7c86-7521-8672-6bb0f8188c74	2026-12-29 10:48:31.104095+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	api_key.create	usr_06hc2qjsg9qvtf1cj4ein9fjf0	\N	{"name": "revoked", "roles": [{"role": "partner", "region": "eu"}]}	127.0.0.1	
01a2c16a-7d1b-7403-9684-caadd4037122	2026-12-29 10:48:31.240445+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	api_key.revoke	usr_06hc2qjsg9qvtf1cj4ein9fjf0	\N	\N	127.0.0.1	
01a2c16a-7d72-752c-aacb-3065dfe79250	2026-12-29 10:48:31.322851+00	01a2c16a-7d6a-71f7-bb04-a666821006bb	user.guest	usr_06hc2qjtd9ovfeo4kpj84406nc	\N	\N	127.0.0.1	
01a2c16a-7dbc-7759-951f-cde1a9f2a817	2026-12-29 10:48:31.402568+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	movie.create	mov_06hc2qjtj1o8ta10meba21ikss	\N	{"id": "mov_06hc2qjtj1o8ta10meba21ikss", "cast": ["Ann Example", "李明"], "genre": "Драма", "title": "The Last Reel", "rating": null, "version": 1, "director": "Iris Öz", "synopsis": "A projectionist stays.", "distributor": "Nordlicht", "runtime_min": 112, "release_date": "2026-03-15"}	127.0.0.1	
01a2c16a-7e0b-77a0-a692-e36a6ca8ed5c	2026-12-29 10:48:31.476886+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	movie.update	mov_06hc2qjtj1o8ta10meba21ikss	{"id": "mov_06hc2qjtj1o8ta10meba21ikss", "cast": ["Ann Example", "李明"], "genre": "Драма", "title": "The Last Reel", "rating": null, "version": 1, "director": "Iris Öz", "synopsis": "A projectionist stays.", "distributor": "Nordlicht", "runtime_min": 112, "release_date": "2026-03-15"}	{"id": "mov_06hc2qjtj1o8ta10meba21ikss", "cast": ["Ann Example", "李明"], "genre": "Драма", "title": "The Last Reel", "rating": "PG-13", "version": 2, "director": "Iris Öz", "synopsis": "A projectionist stays.", "distributor": "Nordlicht", "runtime_min": 112, "release_date": "2026-03-15"}	127.0.0.1	
01a2c16a-7e7e-70bb-96be-c321622f3419	2026-12-29 10:48:31.590794+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	movie.import	movies	\N	{"lines": [2, 2], "created": 1, "updated": 0}	127.0.0.1	
01a2c16a-7ecc-77d5-9cdb-93ccafea5cdc	2026-12-29 10:48:31.664731+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	movie.create	mov_06hc2qjuldpmfbhta7dg9skmvo	\N	{"id": "mov_06hc2qjuldpmfbhta7dg9skmvo", "cast": [], "genre": null, "title": "The Last Reel (draft)", "rating": null, "version": 1, "director": null, "synopsis": null, "distributor": null, "runtime_min": null, "release_date": null}	127.0.0.1	
01a2c16a-7f31-7173-806d-f7eb285b9623	2026-12-29 10:48:31.765842+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	movie.delete	mov_06hc2qjuldpmfbhta7dg9skmvo	{"id": "mov_06hc2qjuldpmfbhta7dg9skmvo", "cast": [], "genre": null, "title": "The Last Reel (draft)", "rating": null, "version": 1, "director": null, "synopsis": null, "distributor": null, "runtime_min": null, "release_date": null}	\N	127.0.0.1	
01a2c16a-80c7-779a-9002-5284508673d1	2026-12-29 10:48:32.199716+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	poster.set	mov_06hc2qjtj1o8ta10meba21ikss	\N	{"poster_url": "/v1/regions/eu/posters/a1abfd410973b0111c215baa879b9edcd739e601659ba44168269767cc2e9108"}	127.0.0.1	eu
01a2c16a-816d-7fd5-ab58-6c67f402c0f0	2026-12-29 10:48:32.365106+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	cinema.create	cin_06hc2qk13dqqv6at1u2s4aqd08	\N	{"name": "Draft", "address": "Straße 1, Berlin", "version": 1, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_00000000000000000000000004"}	127.0.0.1	eu
01a2c16a-8229-709d-b367-83171c6ae81b	2026-12-29 10:48:32.553897+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	cinema.update	cin_06hc2qk13dqqv6at1u2s4aqd08	{"name": "Draft", "address": "Straße 1, Berlin", "version": 1, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_00000000000000000000000004"}	{"name": "Lichtburg", "address": "Straße 1, Berlin", "version": 2, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_00000000000000000000000004"}	127.0.0.1	eu
01a2c16a-82d0-7aec-b4bf-fb90e86ab1eb	2026-12-29 10:48:32.72098+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	hall.create	hal_06hc2qk2hhpqt8vf9hs5e3ad08	\N	{"name": "Saal", "layout": {"rows": 3, "seats": 24, "version": 1}, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08"}	127.0.0.1	eu
01a2c16a-e003-7706-8527-d1ca0ecd5247	2026-12-29 10:48:56.504373+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	invitation.create	inv_06hc2qmvptri3f60uhhapl67vg	\N	{"roles": [{"role": "owner"}]}	127.0.0.1	
01a2c16a-8391-7cac-a988-c3b6a51ec342	2026-12-29 10:48:32.91369+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	hall.create	hal_06hc2qk3d5q75bokfscp0iqd08	\N	{"name": "Studio", "layout": {"rows": 2, "seats": 6, "version": 1}, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08"}	127.0.0.1	eu
01a2c16a-84b6-74eb-8201-97b138c3abda	2026-12-29 10:48:33.206544+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2qk429r5h1j6nidc37qd08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}], "hall_id": "hal_06hc2qk2hhpqt8vf9hs5e3ad08", "currency": "EUR", "movie_id": "mov_06hc2qjtj1o8ta10meba21ikss", "re_entry": false, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08", "hold_secs": 1, "starts_at": "2026-12-30T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16a-a7fa-7df4-b20c-211935785c05	2026-12-29 10:48:42.234011+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2ql63lq2le4ae6us2lad08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}], "hall_id": "hal_06hc2qk2hhpqt8vf9hs5e3ad08", "currency": "EUR", "movie_id": "mov_06hc2qjtj1o8ta10meba21ikss", "re_entry": false, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08", "hold_secs": 3600, "starts_at": "2026-12-31T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": 8}	127.0.0.1	eu
01a2c16a-a901-7d19-9535-37539cd85564	2026-12-29 10:48:42.497508+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2ql861qm30oeh902d8qd08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}], "hall_id": "hal_06hc2qk3d5q75bokfscp0iqd08", "currency": "EUR", "movie_id": "mov_06hc2qjtj1o8ta10meba21ikss", "re_entry": false, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08", "hold_secs": 3600, "starts_at": "2026-12-31T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": true, "max_seats_per_customer": 2}	127.0.0.1	eu
01a2c16a-a93c-7179-8161-b4c71174db18	2026-12-29 10:48:42.556067+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.block	shw_06hc2ql63lq2le4ae6us2lad08	{"status": "free"}	{"seats": ["C7", "C8"], "reason": "broken armrest", "status": "blocked"}	127.0.0.1	eu
01a2c16a-a973-7b99-aae4-88c4c7a433fe	2026-12-29 10:48:42.611077+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.unblock	shw_06hc2ql63lq2le4ae6us2lad08	{"status": "blocked"}	{"seats": ["C7"], "status": "free"}	127.0.0.1	eu
01a2c16a-b037-7386-a4bb-463bc3eae35e	2026-12-29 10:48:44.34307+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.refund	pay_06hc2qlfqqmi1csj06hc2ql63lq2le4ae6us2lad08	{"refunded": {"amount": 0, "currency": "EUR"}}	{"amount": {"amount": 1250, "currency": "EUR"}, "refund_id": "ref_06hc2qlg5i2lp91d06hc2ql63lq2le4ae6us2lad08", "frees_seats": true}	127.0.0.1	eu
01a2c16a-b213-79c5-9a17-2afb1ef2f2f0	2026-12-29 10:48:44.81949+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qlhsf9o4ptp06hc2ql63lq2le4ae6us2lad08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2qlhcqnepbvl06hc2ql63lq2le4ae6us2lad08"}	127.0.0.1	eu
01a2c16a-b42a-7778-8329-b86d974920d5	2026-12-29 10:48:45.354162+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qljt2ddnkt106hc2ql63lq2le4ae6us2lad08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2qljgvj79v3g06hc2ql63lq2le4ae6us2lad08"}	127.0.0.1	eu
01a2c16a-b617-7678-b2d2-182dad3ba2ea	2026-12-29 10:48:45.847194+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2qlkmhppj4o8mh39n1ad08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}], "hall_id": "hal_06hc2qk3d5q75bokfscp0iqd08", "currency": "EUR", "movie_id": "mov_06hc2qjtj1o8ta10meba21ikss", "re_entry": false, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08", "hold_secs": 3600, "starts_at": "2027-01-01T10:00:00Z", "on_sale_at": "2026-12-29T09:00:00Z", "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16a-b6ff-7637-b01e-cfa2046b41d0	2026-12-29 10:48:46.079635+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.reschedule	shw_06hc2qlkmhppj4o8mh39n1ad08	{"starts_at": "2027-01-01T10:00:00Z"}	{"starts_at": "2027-01-01T14:00:00Z"}	127.0.0.1	eu
01a2c16a-b79f-7a60-81ab-96a03c6a92c9	2026-12-29 10:48:46.239783+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.cancel	shw_06hc2qlkmhppj4o8mh39n1ad08	{"status": "scheduled"}	{"reason": "the projector failed", "status": "canceled"}	127.0.0.1	eu
01a2c16a-b8d6-72db-98cb-82d273ced41d	2026-12-29 10:48:46.550789+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	hall.layout	hal_06hc2qk2hhpqt8vf9hs5e3ad08	{"rows": 3, "seats": 24, "version": 1}	{"rows": 2, "seats": 12, "version": 2}	127.0.0.1	eu
01a2c16a-b9ed-7435-9191-d04a85d37a85	2026-12-29 10:48:46.82924+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	price_card.update	cin_06hc2qk13dqqv6at1u2s4aqd08	{"rules": [], "terms": {"fees": [], "items": [], "categories": [], "ticket_tax_ppm": 0, "prices_exclude_tax": false}, "version": 0, "currency": "EUR"}	{"rules": [{"name": "Gala", "times": {"from": "17:00", "until": "06:00"}, "prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}], "formats": ["imax"], "weekdays": [5, 6]}, {"name": "Regular", "prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}]}], "terms": {"fees": [{"per": "order", "code": "booking", "label": "Booking", "amount": {"amount": 100, "currency": "EUR"}, "tax_ppm": 190000, "channels": ["online"], "refundable": false}], "items": [{"code": "popcorn", "label": "Popcorn", "price": {"amount": 550, "currency": "EUR"}, "tax_ppm": 70000}], "seller": {"name": "Kino GmbH", "tax_id": "DE123456789", "address": "Straße 1, Berlin"}, "categories": [{"code": "child", "label": "Child", "proof": "under 12", "max_per_order": 3}], "ticket_tax_ppm": 70000, "prices_exclude_tax": false}, "version": 1, "currency": "EUR"}	127.0.0.1	eu
01a2c16a-bc30-70ab-b00a-5ba243ee1acf	2026-12-29 10:48:47.40864+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	till.update	cin_06hc2qk13dqqv6at1u2s4aqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16a-bbb1-730d-bc3b-4140ab347f47	2026-12-29 10:48:47.281643+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2qlqohpc3d223qo5o82d08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1250, "category": "adult", "seat_type": "vip"}, {"amount": 800, "category": "child", "seat_type": "vip"}], "hall_id": "hal_06hc2qk2hhpqt8vf9hs5e3ad08", "currency": "EUR", "movie_id": "mov_06hc2qjtj1o8ta10meba21ikss", "re_entry": true, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08", "hold_secs": 3600, "starts_at": "2027-01-02T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 2, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16a-bd37-7650-b435-2d1b58bbf3b8	2026-12-29 10:48:47.671673+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	shift.open	sft_06hc2qlsq5qbr6ku1u2s4aqd08	\N	{"id": "sft_06hc2qlsq5qbr6ku1u2s4aqd08", "cashier": "usr_06hc2qipadqrt8mj66u3qukat4", "counted": null, "expected": null, "rounding": null, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08", "closed_at": null, "closed_by": null, "opened_at": "2026-12-29T10:48:47.64122Z", "difference": null, "opening_float": {"amount": 5000, "currency": "EUR"}}	127.0.0.1	eu
01a2c16a-be63-7475-9abf-8a191832d510	2026-12-29 10:48:47.971217+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	gift_code.issue	gft_06hc2qlu0eviqlefu6hc2qk13dqqv6at1u2s4aqd08	\N	{"worth": {"gift_card": {"amount": 5000, "paid_with": "invoice"}}, "currency": "EUR", "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08"}	127.0.0.1	eu
01a2c16a-bef5-717b-8e54-6783fe511985	2026-12-29 10:48:48.11795+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	gift_code.issue	gft_06hc2qlulbf3e7q6u6hc2qk13dqqv6at1u2s4aqd08	\N	{"worth": {"voucher": {"uses": 2, "discount": {"type": "percent", "value": 20}, "valid_from": null, "valid_until": "2027-01-06T18:00:00Z"}}, "currency": "EUR", "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08"}	127.0.0.1	eu
01a2c16a-bfb1-70f0-819c-8b4f6aa75cba	2026-12-29 10:48:48.305615+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	gift_code.issue	gft_06hc2qlvcg7up541u6hc2qk13dqqv6at1u2s4aqd08	\N	{"worth": {"voucher": {"uses": 2, "discount": {"type": "percent", "value": 20}, "valid_from": null, "valid_until": "2027-01-06T18:00:00Z"}}, "currency": "EUR", "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08"}	127.0.0.1	eu
01a2c16a-bfe8-7fc5-9d22-3513b8f6b691	2026-12-29 10:48:48.360131+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	gift_code.block	gft_06hc2qlvcg7up541u6hc2qk13dqqv6at1u2s4aqd08	\N	\N	127.0.0.1	eu
01a2c16a-c110-7af9-9eb8-6f41274d72a0	2026-12-29 10:48:48.656299+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	reservation.hand_out	rsv_06hc2qm024ig25nr06hc2qlqohpc3d223qo5o82d08	\N	{"handed_out_at": "2026-12-29T10:48:48.656299Z"}	127.0.0.1	eu
01a2c16a-c538-75e7-bbbe-a9cc3531bfa1	2026-12-29 10:48:49.720834+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qm552ush1nr06hc2qlqohpc3d223qo5o82d08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2qm4rr9u8fag06hc2qlqohpc3d223qo5o82d08"}	127.0.0.1	eu
01a2c16a-c563-7bd0-b987-d976c1b7d05a	2026-12-29 10:48:49.763131+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	show.block	shw_06hc2qlqohpc3d223qo5o82d08	{"status": "free"}	{"seats": ["A5"], "reason": "wet", "status": "blocked"}	127.0.0.1	eu
01a2c16a-c563-7eee-92c0-5dfd23704e09	2026-12-29 10:48:49.763131+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	reservation.move	rsv_06hc2qm4rr9u8fag06hc2qlqohpc3d223qo5o82d08	{"seats": ["A5"]}	{"seats": ["A6"], "reason": "wet"}	127.0.0.1	eu
01a2c16a-c5e4-765d-93fc-13d15a93a014	2026-12-29 10:48:49.89234+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	reservation.confirm	rsv_06hc2qm4rr9u8fag06hc2qlqohpc3d223qo5o82d08	\N	{"address_corrected": true}	127.0.0.1	eu
01a2c16a-de3b-72b3-bb52-44c4ac8fcec0	2026-12-29 10:48:56.103661+00	01a2c16a-d733-7045-a566-f9821c2598d5	user.verify_email	usr_06hc2qmn6do4b9b6v611o9coqk	\N	\N	127.0.0.1	
01a2c16a-e96f-718e-ad6c-7739c20de71f	2026-12-29 10:48:58.905314+00	01a2c16a-e912-7783-af2a-03c01554982e	user.signup	usr_06hc2qn929ro7bpa0f01al4o5o	\N	\N	127.0.0.1	
01a2c16a-e985-70d9-ab41-86d6a79a11ed	2026-12-29 10:48:58.905314+00	01a2c16a-e912-7783-af2a-03c01554982e	invitation.accept	inv_06hc2qmvptri3f60uhhapl67vg	\N	{"roles": [{"role": "owner"}], "invited_by": "usr_06hc2qhvspo1ddvt3o1samt71k"}	127.0.0.1	
01a2c16a-e9aa-774d-8dcb-de14561d55c9	2026-12-29 10:48:58.905314+00	01a2c16a-e912-7783-af2a-03c01554982e	team.join	usr_06hc2qn929ro7bpa0f01al4o5o	{"roles": []}	{"roles": [{"role": "owner"}]}	127.0.0.1	
01a2c16a-e9b5-71c9-82d2-8610343795b3	2026-12-29 10:48:58.905314+00	01a2c16a-e912-7783-af2a-03c01554982e	user.roles	usr_06hc2qn929ro7bpa0f01al4o5o	{"roles": [{"role": "customer"}]}	{"roles": [{"role": "customer"}, {"role": "owner", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}]}	127.0.0.1	
01a2c16a-ed67-75d1-b949-a2a869ffba9d	2026-12-29 10:48:59.970653+00	01a2c16a-e912-7783-af2a-03c01554982e	user.second_factor_enable	usr_06hc2qn929ro7bpa0f01al4o5o	\N	\N	127.0.0.1	
01a2c16a-f0cd-7659-aaa2-7cd7d532a07e	2026-12-29 10:49:00.843423+00	01a2c16a-e912-7783-af2a-03c01554982e	api_key.create	usr_06hc2qngohq1h2h062ossjvtc8	\N	{"name": "reader", "roles": [{"role": "reader", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}]}	127.0.0.1	
01a2c16a-f755-76c7-83fa-55b6fb580f26	2026-12-29 10:49:02.549721+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	hall.create	hal_06hc2qnn6hotv76hdsgrpuqd08	\N	{"name": "Studio", "layout": {"rows": 2, "seats": 6, "version": 1}, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08"}	127.0.0.1	eu
01a2c16b-0164-7d3b-9733-dda295c013dd	2026-12-29 10:49:05.124978+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16b-01cb-73ec-8280-b587c94966ee	2026-12-29 10:49:05.22753+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16b-038f-7cd0-86d5-19f43604462e	2026-12-29 10:49:05.679003+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16a-c7a2-76ee-a3ff-413aff8913e9	2026-12-29 10:48:50.33842+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	shift.close	sft_06hc2qlsq5qbr6ku1u2s4aqd08	\N	{"id": "sft_06hc2qlsq5qbr6ku1u2s4aqd08", "cashier": "usr_06hc2qipadqrt8mj66u3qukat4", "counted": {"amount": 6200, "currency": "EUR"}, "expected": {"amount": 6250, "currency": "EUR"}, "rounding": {"amount": 0, "currency": "EUR"}, "cinema_id": "cin_06hc2qk13dqqv6at1u2s4aqd08", "closed_at": "2026-12-29T10:48:50.17525Z", "closed_by": "usr_06hc2qipadqrt8mj66u3qukat4", "opened_at": "2026-12-29T10:48:47.64122Z", "difference": {"amount": -50, "currency": "EUR"}, "opening_float": {"amount": 5000, "currency": "EUR"}}	127.0.0.1	eu
01a2c16a-c8ad-74ff-915f-3abb9b26c6c2	2026-12-29 10:48:50.605728+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	till.update	cin_06hc2qk13dqqv6at1u2s4aqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16a-cae3-7112-aa64-8804cfd05719	2026-12-29 10:48:51.17131+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.refund	pay_06hc2qmaj1fb3poo06hc2ql63lq2le4ae6us2lad08	{"refunded": {"amount": 0, "currency": "EUR"}}	{"amount": {"amount": 500, "currency": "EUR"}, "refund_id": "ref_06hc2qmarusonu9s06hc2ql63lq2le4ae6us2lad08", "frees_seats": false}	127.0.0.1	eu
01a2c16a-cb8c-7306-9855-1f199fb46178	2026-12-29 10:48:51.340985+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.refund_manually	pay_06hc2qmaj1fb3poo06hc2ql63lq2le4ae6us2lad08	\N	{"amount": {"amount": 200, "currency": "EUR"}, "reason": "in cash"}	127.0.0.1	eu
01a2c16a-d74d-7721-a78d-e71003c5989f	2026-12-29 10:48:54.327249+00	01a2c16a-d733-7045-a566-f9821c2598d5	user.signup	usr_06hc2qmn6do4b9b6v611o9coqk	\N	\N	127.0.0.1	
01a2c16a-df60-7688-8436-b0478be4bf2b	2026-12-29 10:48:56.402789+00	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	company.create	cmp_06hc2qmvatqr76idvtlbvc1hsk	\N	{"name": "Nordlicht", "changed": ["name", "legal_name", "tax_number"], "requires_second_factor": false}	127.0.0.1	
01a2c16a-f2ca-73dd-abe0-10e2679dd262	2026-12-29 10:49:01.367689+00	01a2c16a-e912-7783-af2a-03c01554982e	api_key.create	usr_06hc2qniodrtr7vkul3lrtlkfc	\N	{"name": "newsletter", "roles": [{"role": "newsletter", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}]}	127.0.0.1	
01a2c16a-f31d-77f3-817a-237ad4775b64	2026-12-29 10:49:01.427934+00	01a2c16a-e912-7783-af2a-03c01554982e	company.shop	cmp_06hc2qmvatqr76idvtlbvc1hsk	{"host": null, "name": null, "colour": null, "changed": ["logo", "reply_to", "imprint"]}	{"host": null, "name": "Nordlicht", "colour": "#0b6e4f", "changed": ["logo", "reply_to", "imprint"], "confirmed": false}	127.0.0.1	
01a2c16a-f460-7364-995c-9900b8f71115	2026-12-29 10:49:01.774483+00	01a2c16a-e912-7783-af2a-03c01554982e	webhook.create	whk_06hc2qnkahq69adopcf2ug6l84	\N	{"host": "127.0.0.1", "enabled": true, "event_types": []}	127.0.0.1	
01a2c16a-f497-732c-bdcc-76b1968f4970	2026-12-29 10:49:01.829201+00	01a2c16a-e912-7783-af2a-03c01554982e	webhook.rotate_secret	whk_06hc2qnkahq69adopcf2ug6l84	\N	{"host": "127.0.0.1", "enabled": true, "event_types": []}	127.0.0.1	
01a2c16a-f4c7-76bd-8d9e-ca0509084427	2026-12-29 10:49:01.883914+00	01a2c16a-e912-7783-af2a-03c01554982e	webhook.create	whk_06hc2qnkntqh991bdvdrc0pvk0	\N	{"host": "127.0.0.1", "enabled": true, "event_types": ["payment.disputed"]}	127.0.0.1	
01a2c16a-f5bd-7b0d-9907-44ffca3c7113	2026-12-29 10:49:02.14105+00	01a2c16a-e912-7783-af2a-03c01554982e	cinema.create	cin_06hc2qnlfpr6p4nj5j331iqd08	\N	{"name": "Draft", "address": "Straße 1, Berlin", "version": 1, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}	127.0.0.1	eu
01a2c16a-f65e-7c06-be27-47474de1696f	2026-12-29 10:49:02.30219+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	cinema.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"name": "Draft", "address": "Straße 1, Berlin", "version": 1, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}	{"name": "Roxy", "address": "Straße 1, Berlin", "version": 2, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}	127.0.0.1	eu
01a2c16a-f6db-7826-a9e1-7c16ec8439bd	2026-12-29 10:49:02.427357+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	hall.create	hal_06hc2qnmm5rnr98mi9iike2d08	\N	{"name": "Saal", "layout": {"rows": 3, "seats": 24, "version": 1}, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08"}	127.0.0.1	eu
01a2c16b-0033-7890-aa8c-00ad17b9c25a	2026-12-29 10:49:04.819424+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16b-02dd-7835-a863-f4d3fa414f99	2026-12-29 10:49:05.501304+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16b-0434-7a28-9d6f-b08222ab7a05	2026-12-29 10:49:05.844302+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16a-eebc-700c-8e4d-5257ba828943	2026-12-29 10:49:00.301633+00	01a2c16a-e912-7783-af2a-03c01554982e	user.second_factor_recover	usr_06hc2qn929ro7bpa0f01al4o5o	\N	\N	127.0.0.1	
01a2c16a-f4ff-765d-94d0-092ac9eac980	2026-12-29 10:49:01.934244+00	01a2c16a-e912-7783-af2a-03c01554982e	movie.create	mov_06hc2qnktdqn18rekd04b2l4ls	\N	{"id": "mov_06hc2qnktdqn18rekd04b2l4ls", "cast": [], "genre": null, "title": "Harbour Lights", "rating": null, "version": 1, "director": null, "synopsis": null, "localized": [{"title": "Hafenlichter", "country": "DE", "age_rating": {"label": "FSK 12", "min_age": 12}}], "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk", "distributor": "Nordlicht", "runtime_min": 95, "external_ids": {"imdb": "tt0000000"}, "release_date": null}	127.0.0.1	
01a2c16a-f825-741a-ad2d-2c360d3d3e6e	2026-12-29 10:49:02.676305+00	01a2c16a-e912-7783-af2a-03c01554982e	invitation.create	inv_06hc2qnnstr394p5u9tat91420	\N	{"roles": [{"role": "employee", "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08"}]}	127.0.0.1	
01a2c16b-024d-7237-98ca-5043d485beb5	2026-12-29 10:49:05.357882+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16b-00cc-772b-bd71-d26880128bbf	2026-12-29 10:49:04.972689+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16b-04bf-749a-8d7c-643a7281e0ac	2026-12-29 10:49:05.98393+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16b-0597-7b8c-8830-6cbfa4886bcb	2026-12-29 10:49:06.199783+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16b-0697-7d41-92a9-e6e267c47c50	2026-12-29 10:49:06.455669+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16b-073c-7562-897d-b77542aafa49	2026-12-29 10:49:06.620223+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16b-07c4-7a7a-aba0-67ec87cd2811	2026-12-29 10:49:06.756663+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16b-089c-77d0-921c-70dec4a33985	2026-12-29 10:49:06.972979+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16b-092a-7012-a229-5e76598b1a78	2026-12-29 10:49:07.1143+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "on"}	{"cash": "shifts"}	127.0.0.1	eu
01a2c16b-0985-76de-b9c0-07fc45b95216	2026-12-29 10:49:07.205476+00	01a2c16a-e912-7783-af2a-03c01554982e	till.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"cash": "shifts"}	{"cash": "on"}	127.0.0.1	eu
01a2c16b-09ee-7749-9632-c9307ba69736	2026-12-29 10:49:07.310723+00	01a2c16a-e912-7783-af2a-03c01554982e	cinema.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"name": "Roxy", "address": "Straße 1, Berlin", "version": 2, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk"}	{"name": "Roxy", "address": "Straße 1, 10115 Berlin", "country": "DE", "version": 3, "currency": "EUR", "latitude": 52.5, "longitude": 13.4, "time_zone": "Europe/Berlin", "company_id": "cmp_06hc2qmvatqr76idvtlbvc1hsk", "show_defaults": {"advertising_min": 15}, "postal_address": {"city": "Berlin", "street": "Straße 1", "postal_code": "10115"}, "week_starts_on": 4}	127.0.0.1	eu
01a2c16b-0a87-732e-b2d9-4155d177b998	2026-12-29 10:49:07.463191+00	01a2c16a-e912-7783-af2a-03c01554982e	hall.update	hal_06hc2qnmm5rnr98mi9iike2d08	{"name": "Saal", "retired": false, "attributes": [], "cleaning_min": 20, "free_seating": false}	{"name": "Saal", "retired": false, "attributes": ["atmos"], "cleaning_min": 20, "free_seating": false}	127.0.0.1	eu
01a2c16b-0b23-7dbe-a7c6-f361a847774b	2026-12-29 10:49:07.619898+00	01a2c16a-e912-7783-af2a-03c01554982e	price_card.update	cin_06hc2qnlfpr6p4nj5j331iqd08	{"rules": [], "terms": {"fees": [], "items": [], "categories": [], "ticket_tax_ppm": 0, "prices_exclude_tax": false}, "version": 0, "currency": "EUR"}	{"rules": [{"name": "Live", "prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}], "attributes": ["live"]}, {"name": "Regular", "prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}]}], "terms": {"fees": [], "items": [{"code": "popcorn", "label": "Popcorn", "price": {"amount": 549, "currency": "EUR"}, "tax_ppm": 70000}, {"code": "cola", "label": "Cola", "price": {"amount": 300, "currency": "EUR"}, "tax_ppm": 190000}], "categories": [{"code": "child", "label": "Child", "channels": ["counter"]}], "refund_tiers": [{"percent": 80, "fee_per_ticket": {"amount": 50, "currency": "EUR"}, "until_secs_before_start": 3600}], "ticket_taxes": [{"label": "State", "tax_ppm": 50000}, {"label": "City", "tax_ppm": 20000}], "cash_rounding": 5, "pay_at_counter": {"online": true, "release_min": 30, "quota_percent": 50}, "ticket_tax_ppm": 70000, "prices_exclude_tax": false}, "version": 1, "currency": "EUR", "tax_changes": [{"fees": [], "items": [], "tax_ppm": 100000, "tickets": true, "first_day": "2027-01-03"}]}	127.0.0.1	eu
01a2c16b-0c48-7b6e-ac82-f89bf2add73a	2026-12-29 10:49:07.912646+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2qobq9r196bd34d0diid08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}], "details": {"cleaning_min": 20, "interval_min": 10, "sale_ends_min": {"counter": 30}, "audio_language": "en", "advertising_min": 15, "subtitle_language": "de"}, "hall_id": "hal_06hc2qnmm5rnr98mi9iike2d08", "currency": "EUR", "movie_id": "mov_06hc2qnktdqn18rekd04b2l4ls", "re_entry": false, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "hold_secs": 3600, "starts_at": "2026-12-29T13:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16b-0cdb-7f5b-9010-f669d9aee6a8	2026-12-29 10:49:08.059799+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2qocdlo9n5kskjkulbqd08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}], "details": {"attributes": ["live"], "cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2qnn6hotv76hdsgrpuqd08", "currency": "EUR", "movie_id": "mov_06hc2qnktdqn18rekd04b2l4ls", "re_entry": false, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "hold_secs": 3600, "starts_at": "2026-12-29T13:00:00Z", "on_sale_at": null, "free_seating": true, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16b-0d08-7b73-bbce-1a3bdf909c56	2026-12-29 10:49:08.104752+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	show.delay	shw_06hc2qocdlo9n5kskjkulbqd08	{"delay_min": 0}	{"delay_min": 10}	127.0.0.1	eu
01a2c16b-0d9f-70bc-b1d3-179a81ce1695	2026-12-29 10:49:08.255336+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2qod7to5r6edjo22bsqd08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}], "details": {"visibility": "draft", "cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2qnmm5rnr98mi9iike2d08", "currency": "EUR", "movie_id": "mov_06hc2qnktdqn18rekd04b2l4ls", "re_entry": false, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "hold_secs": 3600, "starts_at": "2027-01-04T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16b-2681-7833-ae6a-bbb5a38d5240	2026-12-29 10:49:14.625253+00	\N	device.enrol	dev_06hc2qp4ftqsbe17kp6kk0qgv0	\N	{"job": "till", "name": "till"}	127.0.0.1	eu
01a2c16b-0f1b-7571-97a2-2ad47902e137	2026-12-29 10:49:08.635353+00	01a2c16a-e912-7783-af2a-03c01554982e	return_schedule.create	rts_06hc2qoev9pm30891qdiv8f88k	\N	{"weekdays": [1], "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "distributor": "Nordlicht", "recipients_at": ["example.org"]}	127.0.0.1	eu
01a2c16b-0e30-71dd-90ff-a2278196690d	2026-12-29 10:49:08.400906+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2qodntrkj0grlhdnp4id08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}], "details": {"visibility": "private", "cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2qnn6hotv76hdsgrpuqd08", "currency": "EUR", "movie_id": "mov_06hc2qnktdqn18rekd04b2l4ls", "re_entry": false, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "hold_secs": 3600, "starts_at": "2026-12-30T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16b-0e7a-7700-8560-203d5f937322	2026-12-29 10:49:08.474817+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qoeea3c1uah06hc2qodntrkj0grlhdnp4id08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2qoe9kv2r9r006hc2qodntrkj0grlhdnp4id08"}	127.0.0.1	eu
01a2c16b-0eb7-7006-9fdc-589248c8f418	2026-12-29 10:49:08.535802+00	01a2c16a-e912-7783-af2a-03c01554982e	show.reschedule	shw_06hc2qodntrkj0grlhdnp4id08	{"starts_at": "2026-12-30T10:00:00Z"}	{"starts_at": "2026-12-30T11:00:00Z"}	127.0.0.1	eu
01a2c16b-0eb7-7352-90fe-438abbed09c3	2026-12-29 10:49:08.535802+00	01a2c16a-e912-7783-af2a-03c01554982e	reservation.reseat	rsv_06hc2qoe9kv2r9r006hc2qodntrkj0grlhdnp4id08	{"seats": ["1-1"]}	{"seats": ["B1"]}	127.0.0.1	eu
01a2c16b-0eb7-73f0-a74e-7d85be8c3f41	2026-12-29 10:49:08.535802+00	01a2c16a-e912-7783-af2a-03c01554982e	show.hall	shw_06hc2qodntrkj0grlhdnp4id08	{"hall_id": "hal_06hc2qnn6hotv76hdsgrpuqd08", "hall_name": "Studio", "free_seating": false, "layout_version": 1}	{"hall_id": "hal_06hc2qnmm5rnr98mi9iike2d08", "hall_name": "Saal", "free_seating": false, "layout_version": 1}	127.0.0.1	eu
01a2c16b-0eb7-7639-8295-967f3c1d516b	2026-12-29 10:49:08.535802+00	01a2c16a-e912-7783-af2a-03c01554982e	show.card_prices	shw_06hc2qodntrkj0grlhdnp4id08	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}]}	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}]}	127.0.0.1	eu
01a2c16b-261c-7e16-b5e5-32bc3aef1bc9	2026-12-29 10:49:14.524369+00	01a2c16a-e912-7783-af2a-03c01554982e	device.add	dev_06hc2qp5vdq6l88nstkq3sdjoo	\N	{"job": "till", "name": "new"}	127.0.0.1	eu
01a2c16b-27f3-751a-a8e1-5cd859e4bbe8	2026-12-29 10:49:14.99525+00	01a2c16a-e912-7783-af2a-03c01554982e	device.revoke	dev_06hc2qp5f1rad49va1bussrk1s	{"job": "door", "name": "lost"}	\N	127.0.0.1	eu
01a2c16b-2ad0-773b-868e-1092686fc46f	2026-12-29 10:49:15.728691+00	01a2c16a-e912-7783-af2a-03c01554982e	shift.correct	sft_06hc2qp9ohs4pe055j331iqd08	{"id": "sft_06hc2qp9ohs4pe055j331iqd08", "cashier": "usr_06hc2qipadqrt8mj66u3qukat4", "counted": null, "expected": null, "rounding": null, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "closed_at": null, "closed_by": null, "opened_at": "2026-12-29T10:49:15.487236Z", "difference": null, "opening_float": {"amount": 500, "currency": "EUR"}}	{"id": "sft_06hc2qp9ohs4pe055j331iqd08", "cashier": "usr_06hc2qipadqrt8mj66u3qukat4", "counted": null, "expected": null, "rounding": null, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "closed_at": null, "closed_by": null, "opened_at": "2026-12-29T10:49:15.487236Z", "difference": null, "opening_float": {"amount": 5000, "currency": "EUR"}}	127.0.0.1	eu
01a2c16b-3451-7656-bb61-05d242656443	2026-12-29 10:49:18.104437+00	01a2c16a-61e3-7329-a4ca-97ac38ec3352	user.delete	usr_06hc2qj1sdpij96aium3hr1ja8	\N	\N	127.0.0.1	
01a2c16b-3129-7d5d-9428-9b51c0d4e021	2026-12-29 10:49:17.353805+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qph4pa5jrc106hc2qobq9r196bd34d0diid08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2qpgjceie66606hc2qobq9r196bd34d0diid08"}	127.0.0.1	eu
01a2c16b-31b5-7276-8fd6-b989a3c22cab	2026-12-29 10:49:17.493624+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.refund_manually	pay_06hc2qph4pa5jrc106hc2qobq9r196bd34d0diid08	\N	{"cash": {"amount": 950, "currency": "EUR"}, "amount": {"amount": 950, "currency": "EUR"}, "reason": "collected"}	127.0.0.1	eu
01a2c16b-31e7-74e2-9938-78125e3b2f7c	2026-12-29 10:49:17.543419+00	01a2c16a-e912-7783-af2a-03c01554982e	payment.reverse_handout	pay_06hc2qph4pa5jrc106hc2qobq9r196bd34d0diid08	\N	{"cash": {"amount": 950, "currency": "EUR"}, "amount": {"amount": 950, "currency": "EUR"}, "refund_id": null}	127.0.0.1	eu
01a2c16b-3233-7dba-9c15-3183241a1eee	2026-12-29 10:49:17.619188+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qpi57cdplq606hc2qobq9r196bd34d0diid08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2qpi0bj9b6kj06hc2qobq9r196bd34d0diid08"}	127.0.0.1	eu
01a2c16b-32ab-7b8c-a697-a6816aa9d0b3	2026-12-29 10:49:17.739771+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.refund	pay_06hc2qpi57cdplq606hc2qobq9r196bd34d0diid08	{"refunded": {"amount": 0, "currency": "EUR"}}	{"lines": [{"seat": "B5", "amount": {"amount": 1250, "currency": "EUR"}}], "amount": {"amount": 1250, "currency": "EUR"}, "refund_id": "ref_06hc2qpikmi0mnq606hc2qobq9r196bd34d0diid08", "frees_seats": false}	127.0.0.1	eu
01a2c16b-16b5-74a0-8bee-2cbe54e59045	2026-12-29 10:49:10.570624+00	01a2c16a-e912-7783-af2a-03c01554982e	webhook.update	whk_06hc2qnkahq69adopcf2ug6l84	{"host": "127.0.0.1", "enabled": true, "event_types": []}	{"host": "127.0.0.1", "enabled": false, "event_types": []}	127.0.0.1	
01a2c16b-24a2-717b-bc77-a164fc625bd8	2026-12-29 10:49:14.146736+00	01a2c16a-e912-7783-af2a-03c01554982e	device.add	dev_06hc2qp4ftqsbe17kp6kk0qgv0	\N	{"job": "till", "name": "till"}	127.0.0.1	eu
01a2c16b-26ee-7b60-91e3-09f6f91e7c9c	2026-12-29 10:49:14.734733+00	\N	device.enrol	dev_06hc2qp4spr7bah2tvg5f7pg5c	\N	{"job": "door", "name": "door"}	127.0.0.1	eu
01a2c16b-2c95-7c7c-997e-e1e5fb373095	2026-12-29 10:49:16.181107+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	cinema.mark_item	cin_06hc2qnlfpr6p4nj5j331iqd08	\N	{"item": "cola", "sold_out": true}	127.0.0.1	eu
01a2c16b-2e08-7095-9a07-a24bf4bc1fc6	2026-12-29 10:49:16.552452+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.terminal	pay_06hc2qpdd2rfbh0o06hc2qobq9r196bd34d0diid08	\N	{"amount": {"amount": 2000, "currency": "EUR"}, "reservation_id": "rsv_06hc2qpdd30p3dnq06hc2qobq9r196bd34d0diid08"}	127.0.0.1	eu
01a2c16b-2e08-70da-b225-de54c6a66d99	2026-12-29 10:49:16.552452+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qpdd2rfbh0p06hc2qobq9r196bd34d0diid08	\N	{"amount": {"amount": 500, "currency": "EUR"}, "reservation_id": "rsv_06hc2qpdd30p3dnq06hc2qobq9r196bd34d0diid08"}	127.0.0.1	eu
01a2c16b-2e17-7eaa-b5be-0559f3e0361f	2026-12-29 10:49:16.567266+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qpdd2rfbh0s06hc2qocdlo9n5kskjkulbqd08	\N	{"amount": {"amount": 1250, "currency": "EUR"}, "reservation_id": "rsv_06hc2qpdd21phni606hc2qocdlo9n5kskjkulbqd08"}	127.0.0.1	eu
01a2c16b-2e1c-7165-bd85-f610876f0a1b	2026-12-29 10:49:16.572679+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	payment.cash	pay_06hc2qpdd2rfbh0u06hbu66002349edod9526sid08	\N	{"amount": {"amount": 1098, "currency": "EUR"}, "reservation_id": "rsv_06hc2qpdd0a429pl06hbu66002349edod9526sid08"}	127.0.0.1	eu
01a2c16b-2e23-7837-8604-a449e696bacc	2026-12-29 10:49:16.57964+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	gift_code.issue	gft_06hc2qpdd3fvupr7u6hc2qnlfpr6p4nj5j331iqd08	\N	{"worth": {"gift_card": {"amount": 2500, "paid_with": "cash"}}, "currency": "EUR", "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08"}	127.0.0.1	eu
01a2c16b-2f10-7c20-94c7-2c59cbf185a1	2026-12-29 10:49:16.816661+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	reservation.cancel_items	rsv_06hc2qpdd0a429pl06hbu66002349edod9526sid08	\N	{"items": [{"code": "popcorn", "quantity": 1}], "lines": [{"item": "popcorn", "amount": {"amount": 549, "currency": "EUR"}}]}	127.0.0.1	eu
01a2c16b-1372-7407-879f-bbe9a23c9321	2026-12-29 10:49:09.746122+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.details	shw_06hc2qobq9r196bd34d0diid08	{"format": "2d", "details": {"cleaning_min": 20, "interval_min": 10, "sale_ends_min": {"counter": 30}, "audio_language": "en", "advertising_min": 15, "subtitle_language": "de"}}	{"format": "2d", "details": {"note": "With an introduction", "cleaning_min": 20, "interval_min": 10, "sale_ends_min": {"counter": 30}, "audio_language": "en", "advertising_min": 15, "subtitle_language": "de"}}	127.0.0.1	eu
01a2c16b-21df-702f-92d1-9ba913cc2b31	2026-12-29 10:49:13.439995+00	01a2c16a-e912-7783-af2a-03c01554982e	show.create	shw_06hc2qp1jtq8daatb7q023ad08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}, {"amount": 1550, "category": "adult", "seat_type": "premium"}, {"amount": 900, "category": "adult", "seat_type": "accessible"}, {"amount": 0, "category": "adult", "seat_type": "companion"}], "details": {"cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2qnmm5rnr98mi9iike2d08", "currency": "EUR", "movie_id": "mov_06hc2qnktdqn18rekd04b2l4ls", "re_entry": false, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "hold_secs": 3600, "starts_at": "2027-01-02T19:15:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16b-225b-7d7c-b1c2-a782d586faaf	2026-12-29 10:49:13.563043+00	01a2c16a-e912-7783-af2a-03c01554982e	gift_code.import	gft_06hc2qp2b9renk9ru6hc2qnlfpr6p4nj5j331iqd08	\N	{"balance": {"amount": 3000, "currency": "EUR"}, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08"}	127.0.0.1	eu
01a2c16b-22a7-74ff-bdb2-6fa38b9c63fd	2026-12-29 10:49:13.639958+00	01a2c16a-e912-7783-af2a-03c01554982e	reservation.import	rsv_06hc2qp2ku52a57l06hc2qp1jtq8daatb7q023ad08	\N	{"tickets": 1}	127.0.0.1	eu
01a2c16b-2318-798e-a655-db008c7f579a	2026-12-29 10:49:13.752671+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.create	shw_06hc2qp2ohq2n2urh4p7j6id08	\N	{"prices": [{"amount": 1250, "category": "adult", "seat_type": "standard"}, {"amount": 800, "category": "child", "seat_type": "standard"}], "details": {"cleaning_min": 20, "advertising_min": 15}, "hall_id": "hal_06hc2qnn6hotv76hdsgrpuqd08", "currency": "EUR", "movie_id": "mov_06hc2qnktdqn18rekd04b2l4ls", "re_entry": false, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "hold_secs": 3600, "starts_at": "2026-12-31T10:00:00Z", "on_sale_at": null, "refund_tiers": [{"percent": 100, "until_secs_before_start": 7200}], "layout_version": 1, "single_gap_rule": false, "max_seats_per_customer": null}	127.0.0.1	eu
01a2c16b-259d-78cd-9161-1c6109fc3ea3	2026-12-29 10:49:14.397225+00	01a2c16a-e912-7783-af2a-03c01554982e	device.add	dev_06hc2qp5f1rad49va1bussrk1s	\N	{"job": "door", "name": "lost"}	127.0.0.1	eu
01a2c16b-2bdf-7f75-87d4-68a7722aa3f7	2026-12-29 10:49:15.999728+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	shift.put_in	sft_06hc2qp9ohs4pe055j331iqd08	\N	{"note": "Münzen", "amount": {"amount": 2000, "currency": "EUR"}}	127.0.0.1	eu
01a2c16b-2359-704d-aea3-3ccaa915e0a3	2026-12-29 10:49:13.817234+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.block	shw_06hc2qp2ohq2n2urh4p7j6id08	{"status": "free"}	{"seats": ["1-1", "1-2", "1-3", "2-1", "2-2", "2-3"], "reason": "press", "status": "blocked"}	127.0.0.1	eu
01a2c16b-2418-7480-b6d3-6d858167fa5f	2026-12-29 10:49:14.00863+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.unblock	shw_06hc2qp2ohq2n2urh4p7j6id08	{"status": "blocked"}	{"seats": ["1-1", "1-2"], "status": "free"}	127.0.0.1	eu
01a2c16b-245d-715c-83f8-8c9e3dc6fe05	2026-12-29 10:49:14.077004+00	01a2c16a-575c-7731-8677-de5b2f3b1f5c	show.waiting_list	shw_06hc2qp2ohq2n2urh4p7j6id08	{"paused": false}	{"paused": true}	127.0.0.1	eu
01a2c16b-2515-7fb0-8b06-616dd19048b6	2026-12-29 10:49:14.261524+00	01a2c16a-e912-7783-af2a-03c01554982e	device.add	dev_06hc2qp4spr7bah2tvg5f7pg5c	\N	{"job": "door", "name": "door"}	127.0.0.1	eu
01a2c16b-28f1-7f5c-a49f-36aa47ed1365	2026-12-29 10:49:15.249196+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	pin.set	usr_06hc2qipadqrt8mj66u3qukat4	\N	\N	127.0.0.1	eu
01a2c16b-276b-760a-9972-a201cca22683	2026-12-29 10:49:14.859266+00	\N	device.enrol	dev_06hc2qp5f1rad49va1bussrk1s	\N	{"job": "door", "name": "lost"}	127.0.0.1	eu
01a2c16b-295c-7ad8-98b5-8a3267e0acf3	2026-12-29 10:49:15.35665+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	device.sign_in	dev_06hc2qp4ftqsbe17kp6kk0qgv0	\N	{"device": "till"}	127.0.0.1	eu
01a2c16b-29fc-77ff-8d4a-b854741e674f	2026-12-29 10:49:15.516088+00	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	shift.open	sft_06hc2qp9ohs4pe055j331iqd08	\N	{"id": "sft_06hc2qp9ohs4pe055j331iqd08", "cashier": "usr_06hc2qipadqrt8mj66u3qukat4", "counted": null, "expected": null, "rounding": null, "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08", "closed_at": null, "closed_by": null, "opened_at": "2026-12-29T10:49:15.487236Z", "difference": null, "opening_float": {"amount": 500, "currency": "EUR"}}	127.0.0.1	eu
\.
COPY public.audit_places (line_id, company_id, cinema_id, about) FROM stdin;
01a2c16a-816d-7fd5-ab58-6c67f402c0f0	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Draft", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-8229-709d-b367-83171c6ae81b	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-82d0-7aec-b4bf-fb90e86ab1eb	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-8391-7cac-a988-c3b6a51ec342	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"hall": "Studio", "cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-84b6-74eb-8201-97b138c3abda	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2026-12-30T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-a7fa-7df4-b20c-211935785c05	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-a901-7d19-9535-37539cd85564	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Studio", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-a93c-7179-8161-b4c71174db18	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-a973-7b99-aae4-88c4c7a433fe	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-b037-7386-a4bb-463bc3eae35e	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "N2FFUKXJ", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-b213-79c5-9a17-2afb1ef2f2f0	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "7WUUA2RV", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-b42a-7778-8329-b86d974920d5	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "5E9U6CJH", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-b617-7678-b2d2-182dad3ba2ea	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Studio", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2027-01-01T14:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-b6ff-7637-b01e-cfa2046b41d0	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Studio", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2027-01-01T14:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-b79f-7a60-81ab-96a03c6a92c9	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Studio", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2027-01-01T14:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-b8d6-72db-98cb-82d273ced41d	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-b9ed-7435-9191-d04a85d37a85	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-bc30-70ab-b00a-5ba243ee1acf	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-bbb1-730d-bc3b-4140ab347f47	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2027-01-02T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-bd37-7650-b435-2d1b58bbf3b8	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-be63-7475-9abf-8a191832d510	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-bef5-717b-8e54-6783fe511985	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-bfb1-70f0-819c-8b4f6aa75cba	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-bfe8-7fc5-9d22-3513b8f6b691	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-c110-7af9-9eb8-6f41274d72a0	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "5GJ8K3EW", "starts_at": "2027-01-02T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-c538-75e7-bbbe-a9cc3531bfa1	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "TR36HLQG", "starts_at": "2027-01-02T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-c563-7bd0-b987-d976c1b7d05a	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "starts_at": "2027-01-02T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-c563-7eee-92c0-5dfd23704e09	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "TR36HLQG", "starts_at": "2027-01-02T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-c5e4-765d-93fc-13d15a93a014	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "TR36HLQG", "starts_at": "2027-01-02T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-c7a2-76ee-a3ff-413aff8913e9	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-c8ad-74ff-915f-3abb9b26c6c2	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"cinema": "Lichtburg", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-cae3-7112-aa64-8804cfd05719	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "N855VDJ2", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-cb8c-7306-9855-1f199fb46178	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	{"film": "The Last Reel", "hall": "Saal", "cinema": "Lichtburg", "currency": "EUR", "reference": "N855VDJ2", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16a-df60-7688-8436-b0478be4bf2b	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-e003-7706-8527-d1ca0ecd5247	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-e9aa-774d-8dcb-de14561d55c9	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-f0cd-7659-aaa2-7cd7d532a07e	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-f2ca-73dd-abe0-10e2679dd262	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-f31d-77f3-817a-237ad4775b64	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-f460-7364-995c-9900b8f71115	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-f497-732c-bdcc-76b1968f4970	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-f4c7-76bd-8d9e-ca0509084427	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-f4ff-765d-94d0-092ac9eac980	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16a-f5bd-7b0d-9907-44ffca3c7113	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Draft", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-f65e-7c06-be27-47474de1696f	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-f6db-7826-a9e1-7c16ec8439bd	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"hall": "Saal", "cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-f755-76c7-83fa-55b6fb580f26	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"hall": "Studio", "cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-038f-7cd0-86d5-19f43604462e	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16a-f825-741a-ad2d-2c360d3d3e6e	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16b-024d-7237-98ca-5043d485beb5	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0033-7890-aa8c-00ad17b9c25a	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-00cc-772b-bd71-d26880128bbf	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0164-7d3b-9733-dda295c013dd	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0597-7b8c-8830-6cbfa4886bcb	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-01cb-73ec-8280-b587c94966ee	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-02dd-7835-a863-f4d3fa414f99	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0434-7a28-9d6f-b08222ab7a05	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-04bf-749a-8d7c-643a7281e0ac	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0697-7d41-92a9-e6e267c47c50	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-073c-7562-897d-b77542aafa49	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-07c4-7a7a-aba0-67ec87cd2811	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-089c-77d0-921c-70dec4a33985	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-092a-7012-a229-5e76598b1a78	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0985-76de-b9c0-07fc45b95216	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-09ee-7749-9632-c9307ba69736	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0a87-732e-b2d9-4155d177b998	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"hall": "Saal", "cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0b23-7dbe-a7c6-f361a847774b	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0c48-7b6e-ac82-f89bf2add73a	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0cdb-7f5b-9010-f669d9aee6a8	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0d08-7b73-bbce-1a3bdf909c56	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0d9f-70bc-b1d3-179a81ce1695	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2027-01-04T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0f1b-7571-97a2-2ad47902e137	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-0e30-71dd-90ff-a2278196690d	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0e7a-7700-8560-203d5f937322	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "35YV2LN6", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0eb7-7006-9fdc-589248c8f418	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0eb7-7352-90fe-438abbed09c3	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "35YV2LN6", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0eb7-73f0-a74e-7d85be8c3f41	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-0eb7-7639-8295-967f3c1d516b	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-30T11:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-16b5-74a0-8bee-2cbe54e59045	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	\N
01a2c16b-1372-7407-879f-bbe9a23c9321	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-21df-702f-92d1-9ba913cc2b31	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "starts_at": "2027-01-02T19:15:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-225b-7d7c-b1c2-a782d586faaf	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-22a7-74ff-bdb2-6fa38b9c63fd	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "63JNHU4G", "starts_at": "2027-01-02T19:15:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-2318-798e-a655-db008c7f579a	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-24a2-717b-bc77-a164fc625bd8	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-2359-704d-aea3-3ccaa915e0a3	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-2418-7480-b6d3-6d858167fa5f	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-245d-715c-83f8-8c9e3dc6fe05	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "starts_at": "2026-12-31T10:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-2515-7fb0-8b06-616dd19048b6	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-259d-78cd-9161-1c6109fc3ea3	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-261c-7e16-b5e5-32bc3aef1bc9	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-2681-7833-ae6a-bbb5a38d5240	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-26ee-7b60-91e3-09f6f91e7c9c	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-276b-760a-9972-a201cca22683	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-27f3-751a-a8e1-5cd859e4bbe8	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-28f1-7f5c-a49f-36aa47ed1365	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-295c-7ad8-98b5-8a3267e0acf3	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-29fc-77ff-8d4a-b854741e674f	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-2ad0-773b-868e-1092686fc46f	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-2bdf-7f75-87d4-68a7722aa3f7	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-2c95-7c7c-997e-e1e5fb373095	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-2e08-7095-9a07-a24bf4bc1fc6	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "M95H9FX4", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-2e08-70da-b225-de54c6a66d99	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "M95H9FX4", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-2e17-7eaa-b5be-0559f3e0361f	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Studio", "cinema": "Roxy", "currency": "EUR", "reference": "HXQ4XTBW", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-2e1c-7165-bd85-f610876f0a1b	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "reference": "G85SSBND", "starts_at": "2026-12-29T05:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-2e23-7837-8604-a449e696bacc	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "time_zone": "Europe/Berlin"}
01a2c16b-2f10-7c20-94c7-2c59cbf185a1	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"cinema": "Roxy", "currency": "EUR", "reference": "G85SSBND", "starts_at": "2026-12-29T05:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-3129-7d5d-9428-9b51c0d4e021	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "G6TM63SS", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-31b5-7276-8fd6-b989a3c22cab	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "G6TM63SS", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-31e7-74e2-9938-78125e3b2f7c	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "G6TM63SS", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-3233-7dba-9c15-3183241a1eee	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "6DUG2FUM", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
01a2c16b-32ab-7b8c-a697-a6816aa9d0b3	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	{"film": "Harbour Lights", "hall": "Saal", "cinema": "Roxy", "currency": "EUR", "reference": "6DUG2FUM", "starts_at": "2026-12-29T13:00:00+00:00", "time_zone": "Europe/Berlin"}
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
00000000-0000-0000-0000-000000000001	First company	\N	\N	\N	\N	f	1	2026-12-29 10:48:12.784768+00
01a2c16a-df57-75b3-9a4d-ff6abfb031e5	Nordlicht	Nordlicht Kinos GmbH	\N	DE987654321	\N	f	1	2026-12-29 10:48:56.402789+00
\.
COPY public.company_roles (user_id, company_id, role, cinema_id) FROM stdin;
01a2c16a-e912-7783-af2a-03c01554982e	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	owner	\N
\.
COPY public.consents (user_id, company_id, given_at, withdrawn_at) FROM stdin;
01a2c16a-5dac-7404-b962-237288c7e19c	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	2026-12-29 10:49:01.561482+00	\N
01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	2026-12-29 10:49:01.692708+00	2026-12-29 10:49:01.743387+00
\.
COPY public.corrected_orders (reservation_id, user_id, address, address_key) FROM stdin;
\.
COPY public.derivation_key (is_only_row, sealed) FROM stdin;
t	\\x2aa458b68fa4975600f47307cde2d00f80c709a35b15d984a9f6a5c5b1d056d2637e7469e2a801b001a1238e23a0be2443bda68b8676b790ac7925d1
\.
COPY public.events ("position", stored_at, id, company_id, cinema_id, type, body) FROM stdin;
1	2026-12-29 10:48:33.81976+00	01a2c16a-84b6-75ce-b206-a85e615c9e3f	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.created	{"id":"evt_06hc2qk4mpqstcg6l1f62n4u7s","type":"show.created","timestamp":"2026-12-29T10:48:33.206544Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qk429r5h1j6nidc37qd08","sequence":1000000,"movie_id":"mov_06hc2qjtj1o8ta10meba21ikss","hall_id":"hal_06hc2qk2hhpqt8vf9hs5e3ad08","title":"The Last Reel","starts_at":"2026-12-30T10:00:00Z","visibility":"public"}}
2	2026-12-29 10:48:43.195809+00	01a2c16a-a7fa-7b0c-8656-1ea067c78ac7	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.created	{"id":"evt_06hc2ql7v9tgp1im3qg6fhsaos","type":"show.created","timestamp":"2026-12-29T10:48:42.234011Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":1000000,"movie_id":"mov_06hc2qjtj1o8ta10meba21ikss","hall_id":"hal_06hc2qk2hhpqt8vf9hs5e3ad08","title":"The Last Reel","starts_at":"2026-12-31T10:00:00Z","visibility":"public"}}
3	2026-12-29 10:48:43.195809+00	01a2c16a-a901-7473-ba81-626cf76789bc	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.created	{"id":"evt_06hc2ql905q77ek1c9mfeps9ng","type":"show.created","timestamp":"2026-12-29T10:48:42.497508Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql861qm30oeh902d8qd08","sequence":1000000,"movie_id":"mov_06hc2qjtj1o8ta10meba21ikss","hall_id":"hal_06hc2qk3d5q75bokfscp0iqd08","title":"The Last Reel","starts_at":"2026-12-31T10:00:00Z","visibility":"public"}}
4	2026-12-29 10:48:44.486201+00	01a2c16a-aa8d-7612-afa5-d83761d4400d	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qlahlr15bt5r0rm3l201k","type":"payment.succeeded","timestamp":"2026-12-29T10:48:42.893719Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":6000000,"payment_id":"pay_06hc2qla946kv7ri06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qla17j313ct06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":2050,"currency":"EUR"}}}
5	2026-12-29 10:48:44.486201+00	01a2c16a-aa8d-7b78-88d1-b1e8dec2b466	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qlahltnh26hm7kdtglkco","type":"order.confirmed","timestamp":"2026-12-29T10:48:42.893719Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":6000001,"reservation_id":"rsv_06hc2qla17j313ct06hc2ql63lq2le4ae6us2lad08","reference":"44S6ML35","goods":"tickets","channel":"online","total":{"amount":2050,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qlahmn0uinu06hc2ql63lq2le4ae6us2lad08","seat":"B1"},{"id":"tkt_06hc2qlahmn0uinv06hc2ql63lq2le4ae6us2lad08","seat":"B2"}]}}
6	2026-12-29 10:48:44.486201+00	01a2c16a-ac0a-762e-b275-c3adeaa47134	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	admission.recorded	{"id":"evt_06hc2qlc19r2tcjloemul93h6g","type":"admission.recorded","timestamp":"2026-12-29T10:48:43.274588Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":7000000,"ticket_id":"tkt_06hc2qlahmn0uinu06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qla17j313ct06hc2ql63lq2le4ae6us2lad08","purpose":"entry","scanned_at":"2026-12-29T10:48:43.274588Z","forced":false}}
7	2026-12-29 10:48:44.486201+00	01a2c16a-aca1-7907-ab9a-c9e375e8bb17	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qlck5sgfasqp7hnbq5r2s","type":"payment.succeeded","timestamp":"2026-12-29T10:48:43.425935Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":10000000,"payment_id":"pay_06hc2qlcegqatprh06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qlc8tsatgna06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":900,"currency":"EUR"}}}
8	2026-12-29 10:48:44.486201+00	01a2c16a-aca1-76ab-b65e-3cf6ea30a49d	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qlck5randiu7jrekc54jk","type":"order.confirmed","timestamp":"2026-12-29T10:48:43.425935Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":10000001,"reservation_id":"rsv_06hc2qlc8tsatgna06hc2ql63lq2le4ae6us2lad08","reference":"UBPX9EST","goods":"tickets","channel":"online","total":{"amount":900,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qlck4cfhcgt06hc2ql63lq2le4ae6us2lad08","seat":"A1"},{"id":"tkt_06hc2qlck4cfhcgu06hc2ql63lq2le4ae6us2lad08","seat":"A2"}]}}
9	2026-12-29 10:48:44.486201+00	01a2c16a-ad77-7087-ba19-69484d76fc1c	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.failed	{"id":"evt_06hc2qldeto8fegpd544qtns3g","type":"payment.failed","timestamp":"2026-12-29T10:48:43.639741Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":14000000,"payment_id":"pay_06hc2qldalb81lsm06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qlctv3lshs206hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1550,"currency":"EUR"}}}
10	2026-12-29 10:48:44.486201+00	01a2c16a-ae4d-7aaa-860a-a9c65b632dc4	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qle9ltal1gal735mopdog","type":"payment.succeeded","timestamp":"2026-12-29T10:48:43.853938Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":19000000,"payment_id":"pay_06hc2qle6puvv62206hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qldv4netdjv06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":2500,"currency":"EUR"}}}
11	2026-12-29 10:48:44.486201+00	01a2c16a-ae4d-7908-a338-0bb69e86fdab	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qle9lsgh8po1er9t1ntlc","type":"order.confirmed","timestamp":"2026-12-29T10:48:43.853938Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":19000001,"reservation_id":"rsv_06hc2qldv4netdjv06hc2ql63lq2le4ae6us2lad08","reference":"FJNW86RH","goods":"tickets","channel":"online","total":{"amount":2500,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qle9mb2kp5406hc2ql63lq2le4ae6us2lad08","seat":"B3"},{"id":"tkt_06hc2qle9mb2kp5506hc2ql63lq2le4ae6us2lad08","seat":"B4"}]}}
12	2026-12-29 10:48:44.486201+00	01a2c16a-ae98-72ba-87cc-264c75ca7cb1	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.changed	{"id":"evt_06hc2qlej1pbl1uc4p67bijsm4","type":"order.changed","timestamp":"2026-12-29T10:48:43.928844Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":20000000,"reservation_id":"rsv_06hc2qldv4netdjv06hc2ql63lq2le4ae6us2lad08","reference":"FJNW86RH","cause":"seats_canceled"}}
13	2026-12-29 10:48:44.486201+00	01a2c16a-ae98-716b-816c-30fc206bfe57	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.started	{"id":"evt_06hc2qlej1omn0bc63u20qvuas","type":"refund.started","timestamp":"2026-12-29T10:48:43.928844Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":20000001,"refund_id":"ref_06hc2qleionc66qc06hc2ql63lq2le4ae6us2lad08","payment_id":"pay_06hc2qle6puvv62206hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qldv4netdjv06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
14	2026-12-29 10:48:45.8161+00	01a2c16a-aed7-7972-a7c1-95e5a10d10bf	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.succeeded	{"id":"evt_06hc2qleqtsn59u1iniq238gns","type":"refund.succeeded","timestamp":"2026-12-29T10:48:43.991273Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":21000000,"refund_id":"ref_06hc2qleionc66qc06hc2ql63lq2le4ae6us2lad08","payment_id":"pay_06hc2qle6puvv62206hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qldv4netdjv06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
15	2026-12-29 10:48:45.8161+00	01a2c16a-aff1-7338-a919-1114227e42d7	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qlfu5pjha8p24a24vi2qs","type":"payment.succeeded","timestamp":"2026-12-29T10:48:44.273515Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":24000000,"payment_id":"pay_06hc2qlfqqmi1csj06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qlfirds6omg06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
16	2026-12-29 10:48:45.8161+00	01a2c16a-aff1-7e2d-808b-c95e9090df10	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qlfu5v2r04bp5f9146v20","type":"order.confirmed","timestamp":"2026-12-29T10:48:44.273515Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":24000001,"reservation_id":"rsv_06hc2qlfirds6omg06hc2ql63lq2le4ae6us2lad08","reference":"N2FFUKXJ","goods":"tickets","channel":"online","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qlfu7n5k76j06hc2ql63lq2le4ae6us2lad08","seat":"B5"}]}}
17	2026-12-29 10:48:45.8161+00	01a2c16a-b037-7908-ae87-f707519f0bd4	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.canceled	{"id":"evt_06hc2qlg6tsghbk7us3l37obqg","type":"order.canceled","timestamp":"2026-12-29T10:48:44.34307Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":25000000,"reservation_id":"rsv_06hc2qlfirds6omg06hc2ql63lq2le4ae6us2lad08","reference":"N2FFUKXJ","cause":"refunded"}}
18	2026-12-29 10:48:45.8161+00	01a2c16a-b037-7865-b389-6c7585f1952d	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.started	{"id":"evt_06hc2qlg6ts6bcs9dhqobscl5k","type":"refund.started","timestamp":"2026-12-29T10:48:44.34307Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":25000001,"refund_id":"ref_06hc2qlg5i2lp91d06hc2ql63lq2le4ae6us2lad08","payment_id":"pay_06hc2qlfqqmi1csj06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qlfirds6omg06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
19	2026-12-29 10:48:45.8161+00	01a2c16a-b05e-70fd-8b95-c62667516b8e	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.succeeded	{"id":"evt_06hc2qlgbpofr2slooj6ekbbho","type":"refund.succeeded","timestamp":"2026-12-29T10:48:44.382594Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":26000000,"refund_id":"ref_06hc2qlg5i2lp91d06hc2ql63lq2le4ae6us2lad08","payment_id":"pay_06hc2qlfqqmi1csj06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qlfirds6omg06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
20	2026-12-29 10:48:45.8161+00	01a2c16a-b213-7cc7-a566-83e9f5470c33	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qli2ducf9b6gfkvahoc6c","type":"payment.succeeded","timestamp":"2026-12-29T10:48:44.81949Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":28000000,"payment_id":"pay_06hc2qlhsf9o4ptp06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qlhcqnepbvl06hc2ql63lq2le4ae6us2lad08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
21	2026-12-29 10:48:45.8161+00	01a2c16a-b213-7b4f-8a82-cfa8e4ae6e5b	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qli2dtkv2k2puke9bjebc","type":"order.confirmed","timestamp":"2026-12-29T10:48:44.81949Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":28000001,"reservation_id":"rsv_06hc2qlhcqnepbvl06hc2ql63lq2le4ae6us2lad08","reference":"7WUUA2RV","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qli2cfl9hui06hc2ql63lq2le4ae6us2lad08","seat":"B6"}]}}
22	2026-12-29 10:48:45.8161+00	01a2c16a-b342-7a89-9b8e-e145b2fe5a97	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qlj89t8j6ses52r5viqis","type":"payment.succeeded","timestamp":"2026-12-29T10:48:45.122085Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql861qm30oeh902d8qd08","sequence":4000000,"payment_id":"pay_06hc2qlip0jam6df06hc2ql861qm30oeh902d8qd08","reservation_id":"rsv_06hc2qlicjrjcpn206hc2ql861qm30oeh902d8qd08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
23	2026-12-29 10:48:45.8161+00	01a2c16a-b342-7d54-b539-2b4cd26e6171	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qlj89ul9d9p5d6d4rj1e4","type":"order.confirmed","timestamp":"2026-12-29T10:48:45.122085Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql861qm30oeh902d8qd08","sequence":4000001,"reservation_id":"rsv_06hc2qlicjrjcpn206hc2ql861qm30oeh902d8qd08","reference":"MCB8MV5E","goods":"tickets","channel":"online","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qlj8brsn9rh06hc2ql861qm30oeh902d8qd08","seat":"1-1"}]}}
24	2026-12-29 10:48:46.954047+00	01a2c16a-b42a-79b1-9d84-98984f3f2caa	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qlk59sr37c4j2c4ufpcl8","type":"payment.succeeded","timestamp":"2026-12-29T10:48:45.354162Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":30000000,"payment_id":"pay_06hc2qljt2ddnkt106hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qljgvj79v3g06hc2ql63lq2le4ae6us2lad08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
25	2026-12-29 10:48:46.954047+00	01a2c16a-b42a-70b1-b2ea-3bec41eec789	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qlk59ob3cna7fm43rm7h4","type":"order.confirmed","timestamp":"2026-12-29T10:48:45.354162Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":30000001,"reservation_id":"rsv_06hc2qljgvj79v3g06hc2ql63lq2le4ae6us2lad08","reference":"5E9U6CJH","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qlk5bmkcg9406hc2ql63lq2le4ae6us2lad08","seat":"A5"}]}}
26	2026-12-29 10:48:46.954047+00	01a2c16a-b617-7ced-9ae1-3fe5275bbde7	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.created	{"id":"evt_06hc2qlm2tuer6n17viiemttss","type":"show.created","timestamp":"2026-12-29T10:48:45.847194Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlkmhppj4o8mh39n1ad08","sequence":1000000,"movie_id":"mov_06hc2qjtj1o8ta10meba21ikss","hall_id":"hal_06hc2qk3d5q75bokfscp0iqd08","title":"The Last Reel","starts_at":"2027-01-01T10:00:00Z","visibility":"public"}}
27	2026-12-29 10:48:46.954047+00	01a2c16a-b6b3-73fe-88a4-2c7503a99340	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qlmmdpvt2545hqg7acj80","type":"payment.succeeded","timestamp":"2026-12-29T10:48:46.003519Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlkmhppj4o8mh39n1ad08","sequence":4000000,"payment_id":"pay_06hc2qlmg9mg3ipf06hc2qlkmhppj4o8mh39n1ad08","reservation_id":"rsv_06hc2qlm814ckkh906hc2qlkmhppj4o8mh39n1ad08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
28	2026-12-29 10:48:46.954047+00	01a2c16a-b6b3-7220-8837-fa10c87738d7	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qlmmdp2121nv88cgtpoqs","type":"order.confirmed","timestamp":"2026-12-29T10:48:46.003519Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlkmhppj4o8mh39n1ad08","sequence":4000001,"reservation_id":"rsv_06hc2qlm814ckkh906hc2qlkmhppj4o8mh39n1ad08","reference":"LHCXP7WB","goods":"tickets","channel":"online","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qlmmd1pq7or06hc2qlkmhppj4o8mh39n1ad08","seat":"2-1"}]}}
29	2026-12-29 10:48:46.954047+00	01a2c16a-b6ff-747c-ae78-e34de19c0834	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.changed	{"id":"evt_06hc2qlmvtq7pbjosd6u37086g","type":"show.changed","timestamp":"2026-12-29T10:48:46.079635Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlkmhppj4o8mh39n1ad08","sequence":5000000,"changes":["start"],"starts_at":"2027-01-01T14:00:00Z"}}
30	2026-12-29 10:48:46.954047+00	01a2c16a-b79f-77cf-8b13-8ab1023b7084	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.canceled	{"id":"evt_06hc2qlnjtrsv2ojhaog4erggg","type":"show.canceled","timestamp":"2026-12-29T10:48:46.239783Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlkmhppj4o8mh39n1ad08","sequence":6000000}}
31	2026-12-29 10:48:46.954047+00	01a2c16a-b7b4-7e6a-89e7-5f3d688c45a6	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.canceled	{"id":"evt_06hc2qlnmhv6l2f7bsumh325ko","type":"order.canceled","timestamp":"2026-12-29T10:48:46.260352Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlkmhppj4o8mh39n1ad08","sequence":7000000,"reservation_id":"rsv_06hc2qlm814ckkh906hc2qlkmhppj4o8mh39n1ad08","reference":"LHCXP7WB","cause":"show_canceled"}}
32	2026-12-29 10:48:46.954047+00	01a2c16a-b7b4-73c7-bdf2-dd9299137f08	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.started	{"id":"evt_06hc2qlnmhpsfffirm99i4rv10","type":"refund.started","timestamp":"2026-12-29T10:48:46.260352Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlkmhppj4o8mh39n1ad08","sequence":7000001,"refund_id":"ref_06hc2qlnmhuhkgo006hc2qlkmhppj4o8mh39n1ad08","payment_id":"pay_06hc2qlmg9mg3ipf06hc2qlkmhppj4o8mh39n1ad08","reservation_id":"rsv_06hc2qlm814ckkh906hc2qlkmhppj4o8mh39n1ad08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
33	2026-12-29 10:48:46.954047+00	01a2c16a-b812-7fe1-9e9e-2d6c63442b5b	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.succeeded	{"id":"evt_06hc2qlo29vu37ku5lm66h1bbc","type":"refund.succeeded","timestamp":"2026-12-29T10:48:46.354445Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlkmhppj4o8mh39n1ad08","sequence":8000000,"refund_id":"ref_06hc2qlnmhuhkgo006hc2qlkmhppj4o8mh39n1ad08","payment_id":"pay_06hc2qlmg9mg3ipf06hc2qlkmhppj4o8mh39n1ad08","reservation_id":"rsv_06hc2qlm814ckkh906hc2qlkmhppj4o8mh39n1ad08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
34	2026-12-29 10:48:48.13772+00	01a2c16a-bb48-7e77-a1a4-2a2781d9a715	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.changed	{"id":"evt_06hc2qlr91v7f8d458jo3md72k","type":"show.changed","timestamp":"2026-12-29T10:48:47.176986Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":31000000,"changes":["prices"]}}
35	2026-12-29 10:48:48.13772+00	01a2c16a-bb47-7a2e-987b-8651e4f46915	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.changed	{"id":"evt_06hc2qlr8tt2t63rgp8u9t392k","type":"show.changed","timestamp":"2026-12-29T10:48:47.175851Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql861qm30oeh902d8qd08","sequence":5000000,"changes":["prices"]}}
36	2026-12-29 10:48:48.13772+00	01a2c16a-bbb2-708e-992f-3f2bc654054d	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.changed	{"id":"evt_06hc2qlrm9o8t69f7slscl059k","type":"show.changed","timestamp":"2026-12-29T10:48:47.28242Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qk429r5h1j6nidc37qd08","sequence":5000000,"changes":["prices"]}}
37	2026-12-29 10:48:48.13772+00	01a2c16a-bbb1-7ff5-b243-aa8485d321fe	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	show.created	{"id":"evt_06hc2qlrm5vvbci3la28bkp1vo","type":"show.created","timestamp":"2026-12-29T10:48:47.281643Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":1000000,"movie_id":"mov_06hc2qjtj1o8ta10meba21ikss","hall_id":"hal_06hc2qk2hhpqt8vf9hs5e3ad08","title":"The Last Reel","starts_at":"2027-01-02T10:00:00Z","visibility":"public"}}
38	2026-12-29 10:48:49.306156+00	01a2c16a-c0f2-73b4-aae5-374a4c0af651	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qm0u9pr9an56t54o2nma4","type":"payment.succeeded","timestamp":"2026-12-29T10:48:48.626519Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":7000000,"payment_id":"pay_06hc2qm0qstsua9f06hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm024ig25nr06hc2qlqohpc3d223qo5o82d08","method":"gift_card","amount":{"amount":2200,"currency":"EUR"}}}
39	2026-12-29 10:48:49.306156+00	01a2c16a-c0f2-7623-9ce9-77b2d293f4fc	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qm0u9r27779eupd54vkvg","type":"order.confirmed","timestamp":"2026-12-29T10:48:48.626519Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":7000001,"reservation_id":"rsv_06hc2qm024ig25nr06hc2qlqohpc3d223qo5o82d08","reference":"5GJ8K3EW","goods":"tickets","channel":"online","total":{"amount":2200,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qm0ub32ea8m06hc2qlqohpc3d223qo5o82d08","seat":"A1"}]}}
40	2026-12-29 10:48:50.437126+00	01a2c16a-c1d2-785b-8662-b99fe4146635	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	admission.recorded	{"id":"evt_06hc2qm1q9s5n1j2n6fu85366k","type":"admission.recorded","timestamp":"2026-12-29T10:48:48.850997Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":9000000,"ticket_id":"tkt_06hc2qm0ub32ea8m06hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm024ig25nr06hc2qlqohpc3d223qo5o82d08","purpose":"entry","scanned_at":"2026-12-29T10:48:48.850997Z","forced":false}}
41	2026-12-29 10:48:50.437126+00	01a2c16a-c1f5-7707-a658-69461366a7ad	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	admission.recorded	{"id":"evt_06hc2qm1ulrgf9iod5316pl7lk","type":"admission.recorded","timestamp":"2026-12-29T10:48:48.885799Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":10000000,"ticket_id":"tkt_06hc2qm0ub32ea8m06hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm024ig25nr06hc2qlqohpc3d223qo5o82d08","purpose":"exit","scanned_at":"2026-12-29T10:48:48.885799Z","forced":false}}
42	2026-12-29 10:48:50.437126+00	01a2c16a-c2b5-7f41-af40-b9b8460af014	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qm2mlvk3bq0n6s4c2ng2g","type":"payment.succeeded","timestamp":"2026-12-29T10:48:49.077497Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":13000000,"payment_id":"pay_06hc2qm2h2hq97kj06hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm27fqqsavm06hc2qlqohpc3d223qo5o82d08","method":"card","amount":{"amount":1350,"currency":"EUR"}}}
43	2026-12-29 10:48:50.437126+00	01a2c16a-c2b5-7ec0-893c-ee4184267dbd	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qm2mlvc129stp0o89jtnk","type":"order.confirmed","timestamp":"2026-12-29T10:48:49.077497Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":13000001,"reservation_id":"rsv_06hc2qm27fqqsavm06hc2qlqohpc3d223qo5o82d08","reference":"RGUHRGUT","goods":"tickets","channel":"online","total":{"amount":1350,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qm2mk869e9n06hc2qlqohpc3d223qo5o82d08","seat":"A2"}]}}
44	2026-12-29 10:48:50.437126+00	01a2c16a-c394-75d9-819a-80d71b6474d3	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qm3ihqtj0cqg3bhmp3kqc","type":"payment.succeeded","timestamp":"2026-12-29T10:48:49.300818Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":16000000,"payment_id":"pay_06hc2qm3esn2gcia06hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm32n9j9gao06hc2qlqohpc3d223qo5o82d08","method":"card","amount":{"amount":100,"currency":"EUR"}}}
45	2026-12-29 10:48:50.437126+00	01a2c16a-c39f-700a-87e7-a0dfa354bdff	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.canceled	{"id":"evt_06hc2qm3jto0l1v7k3fq6l5tvs","type":"order.canceled","timestamp":"2026-12-29T10:48:49.311886Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":17000000,"reservation_id":"rsv_06hc2qm27fqqsavm06hc2qlqohpc3d223qo5o82d08","reference":"RGUHRGUT","cause":"exchanged","replaced_by":"rsv_06hc2qm32n9j9gao06hc2qlqohpc3d223qo5o82d08"}}
46	2026-12-29 10:48:50.437126+00	01a2c16a-c3a8-778b-9f7e-a0558eb992e5	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qm3l1ron7ruk1aotecisk","type":"payment.succeeded","timestamp":"2026-12-29T10:48:49.320704Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":18000000,"payment_id":"pay_06hc2qm32n9j9gao06hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm32n9j9gao06hc2qlqohpc3d223qo5o82d08","method":"exchange","amount":{"amount":1250,"currency":"EUR"}}}
47	2026-12-29 10:48:50.437126+00	01a2c16a-c3a8-7dda-b7c5-137b686c3fe0	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qm3l1utldu52dtmgr1vs0","type":"order.confirmed","timestamp":"2026-12-29T10:48:49.320704Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":18000001,"reservation_id":"rsv_06hc2qm32n9j9gao06hc2qlqohpc3d223qo5o82d08","reference":"SGDGK4A3","goods":"tickets","channel":"online","total":{"amount":1350,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qm3l2m6m04906hc2qlqohpc3d223qo5o82d08","seat":"B1"}],"replaces":"rsv_06hc2qm27fqqsavm06hc2qlqohpc3d223qo5o82d08"}}
48	2026-12-29 10:48:50.437126+00	01a2c16a-c41a-7fca-a806-0a253c7d39c6	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qm439vsla0618ijov9poo","type":"payment.succeeded","timestamp":"2026-12-29T10:48:49.434405Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":21000000,"payment_id":"pay_06hc2qm3vlk70e1706hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm3pj3rmu1906hc2qlqohpc3d223qo5o82d08","method":"card","amount":{"amount":1350,"currency":"EUR"}}}
49	2026-12-29 10:48:50.437126+00	01a2c16a-c41a-7526-9046-48299a0aa0c3	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qm439qid42690kpk2l0oc","type":"order.confirmed","timestamp":"2026-12-29T10:48:49.434405Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":21000001,"reservation_id":"rsv_06hc2qm3pj3rmu1906hc2qlqohpc3d223qo5o82d08","reference":"J89PAWM8","goods":"tickets","channel":"online","total":{"amount":1350,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qm43bibc3c206hc2qlqohpc3d223qo5o82d08","seat":"A3"}]}}
50	2026-12-29 10:48:50.437126+00	01a2c16a-c4b1-7962-918c-90a5c37b841d	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qm4m5sm54cci2is6us43k","type":"payment.succeeded","timestamp":"2026-12-29T10:48:49.58504Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":24000000,"payment_id":"pay_06hc2qm4i2c9sse906hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm4d3e0vko206hc2qlqohpc3d223qo5o82d08","method":"card","amount":{"amount":1250,"currency":"EUR"}}}
51	2026-12-29 10:48:50.437126+00	01a2c16a-c4b1-7d7b-8424-2ac040fa5dff	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qm4m5unn1145b041uitvs","type":"order.confirmed","timestamp":"2026-12-29T10:48:49.58504Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":24000001,"reservation_id":"rsv_06hc2qm4d3e0vko206hc2qlqohpc3d223qo5o82d08","reference":"HMJERNNN","goods":"tickets","channel":"partner","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qm4m45k7ucj06hc2qlqohpc3d223qo5o82d08","seat":"A4"}]}}
52	2026-12-29 10:48:50.437126+00	01a2c16a-c538-7482-9b61-d6f8db71028b	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qm571q856r1qrsdms82hc","type":"payment.succeeded","timestamp":"2026-12-29T10:48:49.720834Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":26000000,"payment_id":"pay_06hc2qm552ush1nr06hc2qlqohpc3d223qo5o82d08","reservation_id":"rsv_06hc2qm4rr9u8fag06hc2qlqohpc3d223qo5o82d08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
53	2026-12-29 10:48:50.437126+00	01a2c16a-c538-7851-93d0-6d49a9774057	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qm571s534ugdl4qitq0as","type":"order.confirmed","timestamp":"2026-12-29T10:48:49.720834Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":26000001,"reservation_id":"rsv_06hc2qm4rr9u8fag06hc2qlqohpc3d223qo5o82d08","reference":"TR36HLQG","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qm570p6r64606hc2qlqohpc3d223qo5o82d08","seat":"A5"}]}}
54	2026-12-29 10:48:50.437126+00	01a2c16a-c563-75e6-a3bc-ca18959d0f68	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.changed	{"id":"evt_06hc2qm5cdqud8tsp8c9b78fd0","type":"order.changed","timestamp":"2026-12-29T10:48:49.763131Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2qlqohpc3d223qo5o82d08","sequence":27000000,"reservation_id":"rsv_06hc2qm4rr9u8fag06hc2qlqohpc3d223qo5o82d08","reference":"TR36HLQG","cause":"seats_moved"}}
59	2026-12-29 10:48:52.624145+00	01a2c16a-cac2-72be-89ad-e2582b499cf2	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qmao9pbt2dds9c2micsu8","type":"payment.succeeded","timestamp":"2026-12-29T10:48:51.138098Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":40000000,"payment_id":"pay_06hc2qmaj1fb3poo06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qma7l50fda606hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1350,"currency":"EUR"}}}
60	2026-12-29 10:48:52.624145+00	01a2c16a-cac2-7aa3-8141-891dc9126f78	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qmao9ta70a1h4esi4jff0","type":"order.confirmed","timestamp":"2026-12-29T10:48:51.138098Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":40000001,"reservation_id":"rsv_06hc2qma7l50fda606hc2ql63lq2le4ae6us2lad08","reference":"N855VDJ2","goods":"tickets","channel":"online","total":{"amount":1350,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qmaob85ibii06hc2ql63lq2le4ae6us2lad08","seat":"A7"}]}}
61	2026-12-29 10:48:52.624145+00	01a2c16a-cae3-76bc-900a-beba250105c4	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.started	{"id":"evt_06hc2qmasdrbp40anqt2a085og","type":"refund.started","timestamp":"2026-12-29T10:48:51.17131Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":41000000,"refund_id":"ref_06hc2qmarusonu9s06hc2ql63lq2le4ae6us2lad08","payment_id":"pay_06hc2qmaj1fb3poo06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qma7l50fda606hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":500,"currency":"EUR"}}}
62	2026-12-29 10:48:52.624145+00	01a2c16a-cb14-7f92-8a73-ee8d60e1b631	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.owed	{"id":"evt_06hc2qmb2hvp52jjtq6m1odm64","type":"refund.owed","timestamp":"2026-12-29T10:48:51.220221Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":42000000,"refund_id":"ref_06hc2qmarusonu9s06hc2ql63lq2le4ae6us2lad08","payment_id":"pay_06hc2qmaj1fb3poo06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qma7l50fda606hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":500,"currency":"EUR"}}}
63	2026-12-29 10:48:52.624145+00	01a2c16a-cb8c-7e49-9213-434ab2eb4f11	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	refund.succeeded	{"id":"evt_06hc2qmbhhv4j4gj8d5b5qqf24","type":"refund.succeeded","timestamp":"2026-12-29T10:48:51.340985Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":43000000,"refund_id":null,"payment_id":"pay_06hc2qmaj1fb3poo06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qma7l50fda606hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":200,"currency":"EUR"}}}
64	2026-12-29 10:48:54.735777+00	01a2c16a-d5eb-7422-a3de-b13c57e33536	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.disputed	{"id":"evt_06hc2qmltdq258uum4u5fopl6o","type":"payment.disputed","timestamp":"2026-12-29T10:48:53.99518Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":44000000,"payment_id":"pay_06hc2qm9rb87or1806hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qm9m43ftnur06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1350,"currency":"EUR"},"dispute":"open"}}
55	2026-12-29 10:48:51.5576+00	01a2c16a-c964-7100-aa8b-264e55b48f9a	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qm9chog1akb4p75bd4fj8","type":"payment.succeeded","timestamp":"2026-12-29T10:48:50.788887Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":34000000,"payment_id":"pay_06hc2qm99atmlios06hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qm92qtsj0jd06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1650,"currency":"EUR"}}}
56	2026-12-29 10:48:51.5576+00	01a2c16a-c964-70a4-8501-37fa008e586a	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qm9choa91816vt013iod8","type":"order.confirmed","timestamp":"2026-12-29T10:48:50.788887Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":34000001,"reservation_id":"rsv_06hc2qm92qtsj0jd06hc2ql63lq2le4ae6us2lad08","reference":"S9SCU8PR","goods":"tickets","channel":"online","total":{"amount":1650,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qm9cg6el46e06hc2ql63lq2le4ae6us2lad08","seat":"C3"}]}}
57	2026-12-29 10:48:51.5576+00	01a2c16a-ca04-7f6e-9097-2a4c9a7e8500	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	payment.succeeded	{"id":"evt_06hc2qma0hvmt44n5969kvk500","type":"payment.succeeded","timestamp":"2026-12-29T10:48:50.948106Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":37000000,"payment_id":"pay_06hc2qm9rb87or1806hc2ql63lq2le4ae6us2lad08","reservation_id":"rsv_06hc2qm9m43ftnur06hc2ql63lq2le4ae6us2lad08","method":"card","amount":{"amount":1350,"currency":"EUR"}}}
58	2026-12-29 10:48:51.5576+00	01a2c16a-ca04-795d-b568-037da1624b30	00000000-0000-0000-0000-000000000001	01a2c16a-811b-75af-995d-0f85c22b4d02	order.confirmed	{"id":"evt_06hc2qma0hslrdb80duq2oib60","type":"order.confirmed","timestamp":"2026-12-29T10:48:50.948106Z","company_id":"cmp_00000000000000000000000004","cinema_id":"cin_06hc2qk13dqqv6at1u2s4aqd08","data":{"show_id":"shw_06hc2ql63lq2le4ae6us2lad08","sequence":37000001,"reservation_id":"rsv_06hc2qm9m43ftnur06hc2ql63lq2le4ae6us2lad08","reference":"NRGCDSA6","goods":"tickets","channel":"online","total":{"amount":1350,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qma0g4v4jj406hc2ql63lq2le4ae6us2lad08","seat":"A6"}]}}
65	2026-12-29 10:49:08.920281+00	01a2c16b-0c48-7f8f-804b-b5462aa00025	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.created	{"id":"evt_06hc2qoc91vov02bml32l8004k","type":"show.created","timestamp":"2026-12-29T10:49:07.912646Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":1000000,"movie_id":"mov_06hc2qnktdqn18rekd04b2l4ls","hall_id":"hal_06hc2qnmm5rnr98mi9iike2d08","title":"Hafenlichter","starts_at":"2026-12-29T13:00:00Z","visibility":"public"}}
66	2026-12-29 10:49:08.920281+00	01a2c16b-0cdb-7d47-8fd7-40f228cf7083	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.created	{"id":"evt_06hc2qocrdukf3un83p2hjrggc","type":"show.created","timestamp":"2026-12-29T10:49:08.059799Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qocdlo9n5kskjkulbqd08","sequence":1000000,"movie_id":"mov_06hc2qnktdqn18rekd04b2l4ls","hall_id":"hal_06hc2qnn6hotv76hdsgrpuqd08","title":"Hafenlichter","starts_at":"2026-12-29T13:00:00Z","visibility":"public"}}
67	2026-12-29 10:49:08.920281+00	01a2c16b-0d08-78b1-9eaf-409289a02d2b	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.changed	{"id":"evt_06hc2qod11sb37lf8298j81d5c","type":"show.changed","timestamp":"2026-12-29T10:49:08.104752Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qocdlo9n5kskjkulbqd08","sequence":2000000,"changes":["delay"]}}
68	2026-12-29 10:49:08.920281+00	01a2c16b-0d9f-7671-bbf0-c1107143a426	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.created	{"id":"evt_06hc2qodjtr73evgo4872gt44o","type":"show.created","timestamp":"2026-12-29T10:49:08.255336Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qod7to5r6edjo22bsqd08","sequence":1000000,"movie_id":"mov_06hc2qnktdqn18rekd04b2l4ls","hall_id":"hal_06hc2qnmm5rnr98mi9iike2d08","title":"Hafenlichter","starts_at":"2027-01-04T10:00:00Z","visibility":"draft"}}
69	2026-12-29 10:49:08.920281+00	01a2c16b-0e30-79f9-8941-1b1a868494a9	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.created	{"id":"evt_06hc2qoe61svj2a13cd8d14kl4","type":"show.created","timestamp":"2026-12-29T10:49:08.400906Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qodntrkj0grlhdnp4id08","sequence":1000000,"movie_id":"mov_06hc2qnktdqn18rekd04b2l4ls","hall_id":"hal_06hc2qnn6hotv76hdsgrpuqd08","title":"Hafenlichter","starts_at":"2026-12-30T10:00:00Z","visibility":"private"}}
70	2026-12-29 10:49:08.920281+00	01a2c16b-0e7a-77f9-9e42-0cc2279d9455	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	payment.succeeded	{"id":"evt_06hc2qoef9rvj7i21j12f7ckak","type":"payment.succeeded","timestamp":"2026-12-29T10:49:08.474817Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qodntrkj0grlhdnp4id08","sequence":3000000,"payment_id":"pay_06hc2qoeea3c1uah06hc2qodntrkj0grlhdnp4id08","reservation_id":"rsv_06hc2qoe9kv2r9r006hc2qodntrkj0grlhdnp4id08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
71	2026-12-29 10:49:08.920281+00	01a2c16b-0e7a-7365-af54-b9d0f1e0c6f0	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.confirmed	{"id":"evt_06hc2qoef9pmbbqkn78f3o66u0","type":"order.confirmed","timestamp":"2026-12-29T10:49:08.474817Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qodntrkj0grlhdnp4id08","sequence":3000001,"reservation_id":"rsv_06hc2qoe9kv2r9r006hc2qodntrkj0grlhdnp4id08","reference":"35YV2LN6","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qoefbt92rip06hc2qodntrkj0grlhdnp4id08","seat":"1-1"}]}}
72	2026-12-29 10:49:08.920281+00	01a2c16b-0eb7-706d-bcfa-2f11809d2de9	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.changed	{"id":"evt_06hc2qoemto6rf7q5s8o179dt4","type":"show.changed","timestamp":"2026-12-29T10:49:08.535802Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qodntrkj0grlhdnp4id08","sequence":4000000,"changes":["start","hall","prices"],"starts_at":"2026-12-30T11:00:00Z"}}
73	2026-12-29 10:49:08.920281+00	01a2c16b-0eb7-7528-b425-fb4d9c5fab12	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.changed	{"id":"evt_06hc2qoemtqihd15vd6pontb28","type":"order.changed","timestamp":"2026-12-29T10:49:08.535802Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qodntrkj0grlhdnp4id08","sequence":4000001,"reservation_id":"rsv_06hc2qoe9kv2r9r006hc2qodntrkj0grlhdnp4id08","reference":"35YV2LN6","cause":"hall_changed"}}
74	2026-12-29 10:49:09.955411+00	01a2c16b-1372-7504-a552-d6ad56f23cc9	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.changed	{"id":"evt_06hc2qoje9qg99aiqqmldshsp4","type":"show.changed","timestamp":"2026-12-29T10:49:09.746122Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":2000000,"changes":["details"]}}
75	2026-12-29 10:49:12.047723+00	01a2c16b-1861-7bb0-be93-9f37d7c10860	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	payment.succeeded	{"id":"evt_06hc2qooc5tr1fkjjsrtfg88c0","type":"payment.succeeded","timestamp":"2026-12-29T10:49:11.009957Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":null,"sequence":5000000,"payment_id":"pay_06hc2qoo8022oclq06hbu66002349edod9526sid08","reservation_id":"rsv_06hc2qonhqlno8qp06hbu66002349edod9526sid08","method":"card","amount":{"amount":2500,"currency":"EUR"}}}
76	2026-12-29 10:49:12.047723+00	01a2c16b-1861-7b7f-a549-f02f7a7b2ae4	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.confirmed	{"id":"evt_06hc2qooc5tnv9a9u0nnkupasg","type":"order.confirmed","timestamp":"2026-12-29T10:49:11.009957Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":null,"sequence":5000001,"reservation_id":"rsv_06hc2qonhqlno8qp06hbu66002349edod9526sid08","reference":"7JB32U72","goods":"gift_card","channel":"online","total":{"amount":2500,"currency":"EUR"},"tickets":[]}}
77	2026-12-29 10:49:14.137806+00	01a2c16b-21df-7d10-a648-6d5491caae21	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.created	{"id":"evt_06hc2qp1rtuh19i8dla93ile44","type":"show.created","timestamp":"2026-12-29T10:49:13.439995Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qp1jtq8daatb7q023ad08","sequence":1000000,"movie_id":"mov_06hc2qnktdqn18rekd04b2l4ls","hall_id":"hal_06hc2qnmm5rnr98mi9iike2d08","title":"Hafenlichter","starts_at":"2027-01-02T19:15:00Z","visibility":"public"}}
78	2026-12-29 10:49:14.137806+00	01a2c16b-22a7-724e-b1bf-b9169aa6792b	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.confirmed	{"id":"evt_06hc2qp2ktp4tcdvn4b9l9jp5c","type":"order.confirmed","timestamp":"2026-12-29T10:49:13.639958Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qp1jtq8daatb7q023ad08","sequence":2000000,"reservation_id":"rsv_06hc2qp2ku52a57l06hc2qp1jtq8daatb7q023ad08","reference":"63JNHU4G","goods":"tickets","channel":null,"total":{"amount":0,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qp2ks3t9kl106hc2qp1jtq8daatb7q023ad08","seat":"B1"}]}}
79	2026-12-29 10:49:14.137806+00	01a2c16b-2318-7cbf-adab-58778ce9866e	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	show.created	{"id":"evt_06hc2qp331ubvbdbb1ropqc6do","type":"show.created","timestamp":"2026-12-29T10:49:13.752671Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qp2ohq2n2urh4p7j6id08","sequence":1000000,"movie_id":"mov_06hc2qnktdqn18rekd04b2l4ls","hall_id":"hal_06hc2qnn6hotv76hdsgrpuqd08","title":"Hafenlichter","starts_at":"2026-12-31T10:00:00Z","visibility":"public"}}
80	2026-12-29 10:49:17.235987+00	01a2c16b-2e1c-7200-bc29-17154b6e08d6	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	payment.succeeded	{"id":"evt_06hc2qpe3hp01f192sakmrg8qo","type":"payment.succeeded","timestamp":"2026-12-29T10:49:16.572679Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":null,"sequence":12000000,"payment_id":"pay_06hc2qpdd2rfbh0u06hbu66002349edod9526sid08","reservation_id":"rsv_06hc2qpdd0a429pl06hbu66002349edod9526sid08","method":"cash","amount":{"amount":1100,"currency":"EUR"}}}
81	2026-12-29 10:49:17.235987+00	01a2c16b-2e1c-741b-85db-0f5520c7c825	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.confirmed	{"id":"evt_06hc2qpe3hq1n1er1tai1hu84k","type":"order.confirmed","timestamp":"2026-12-29T10:49:16.572679Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":null,"sequence":12000001,"reservation_id":"rsv_06hc2qpdd0a429pl06hbu66002349edod9526sid08","reference":"G85SSBND","goods":"food","channel":"counter","total":{"amount":1100,"currency":"EUR"},"tickets":[]}}
82	2026-12-29 10:49:17.235987+00	01a2c16b-2e08-70f1-891c-d825abc83f1c	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	payment.succeeded	{"id":"evt_06hc2qpe11of328sr0iqni1v3g","type":"payment.succeeded","timestamp":"2026-12-29T10:49:16.552452Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":4000000,"payment_id":"pay_06hc2qpdd2rfbh0o06hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpdd30p3dnq06hc2qobq9r196bd34d0diid08","method":"terminal","amount":{"amount":2000,"currency":"EUR"}}}
83	2026-12-29 10:49:17.235987+00	01a2c16b-2e08-7e2d-b1e8-3be9758119fa	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	payment.succeeded	{"id":"evt_06hc2qpe11v2rcf87fknb08pv8","type":"payment.succeeded","timestamp":"2026-12-29T10:49:16.552452Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":4000001,"payment_id":"pay_06hc2qpdd2rfbh0p06hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpdd30p3dnq06hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":500,"currency":"EUR"}}}
84	2026-12-29 10:49:17.235987+00	01a2c16b-2e08-7818-9fb0-f4793e39789e	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.confirmed	{"id":"evt_06hc2qpe11s1h7tguhsjsebojo","type":"order.confirmed","timestamp":"2026-12-29T10:49:16.552452Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":4000002,"reservation_id":"rsv_06hc2qpdd30p3dnq06hc2qobq9r196bd34d0diid08","reference":"M95H9FX4","goods":"tickets","channel":"counter","total":{"amount":2500,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qpe12rfbh0q06hc2qobq9r196bd34d0diid08","seat":"B1"},{"id":"tkt_06hc2qpe12rfbh0r06hc2qobq9r196bd34d0diid08","seat":"B2"}]}}
85	2026-12-29 10:49:17.235987+00	01a2c16b-2e17-799e-975e-ed95000f358d	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	payment.succeeded	{"id":"evt_06hc2qpe2tspt5qutmag03plhk","type":"payment.succeeded","timestamp":"2026-12-29T10:49:16.567266Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qocdlo9n5kskjkulbqd08","sequence":4000000,"payment_id":"pay_06hc2qpdd2rfbh0s06hc2qocdlo9n5kskjkulbqd08","reservation_id":"rsv_06hc2qpdd21phni606hc2qocdlo9n5kskjkulbqd08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
86	2026-12-29 10:49:17.235987+00	01a2c16b-2e17-7480-a870-2746f3989cce	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.confirmed	{"id":"evt_06hc2qpe2tq81a3g4t3f764spo","type":"order.confirmed","timestamp":"2026-12-29T10:49:16.567266Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qocdlo9n5kskjkulbqd08","sequence":4000001,"reservation_id":"rsv_06hc2qpdd21phni606hc2qocdlo9n5kskjkulbqd08","reference":"HXQ4XTBW","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qpe2urfbh0t06hc2qocdlo9n5kskjkulbqd08","seat":"#1"}]}}
87	2026-12-29 10:49:17.235987+00	01a2c16b-2f10-7003-bbad-1bc89e8352b2	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.changed	{"id":"evt_06hc2qpf21o07etd3f49t0qim8","type":"order.changed","timestamp":"2026-12-29T10:49:16.816661Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":null,"sequence":14000000,"reservation_id":"rsv_06hc2qpdd0a429pl06hbu66002349edod9526sid08","reference":"G85SSBND","cause":"items_canceled"}}
88	2026-12-29 10:49:17.235987+00	01a2c16b-2f10-723a-9a15-56e56bee5be5	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	refund.started	{"id":"evt_06hc2qpf21p3l6glarimnrirsk","type":"refund.started","timestamp":"2026-12-29T10:49:16.816661Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":null,"sequence":14000001,"refund_id":"ref_06hc2qpf21caeu2j06hbu66002349edod9526sid08","payment_id":"pay_06hc2qpdd2rfbh0u06hbu66002349edod9526sid08","reservation_id":"rsv_06hc2qpdd0a429pl06hbu66002349edod9526sid08","method":"cash","amount":{"amount":549,"currency":"EUR"}}}
89	2026-12-29 10:49:17.235987+00	01a2c16b-2f19-773a-bda0-77b1dbcec862	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	refund.succeeded	{"id":"evt_06hc2qpf35rjlfd0euotnjm8c8","type":"refund.succeeded","timestamp":"2026-12-29T10:49:16.825913Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":null,"sequence":15000000,"refund_id":"ref_06hc2qpf21caeu2j06hbu66002349edod9526sid08","payment_id":"pay_06hc2qpdd2rfbh0u06hbu66002349edod9526sid08","reservation_id":"rsv_06hc2qpdd0a429pl06hbu66002349edod9526sid08","method":"cash","amount":{"amount":549,"currency":"EUR"}}}
90	2026-12-29 10:49:18.323706+00	01a2c16b-3074-7302-b943-2a729db01150	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.reserved	{"id":"evt_06hc2qpgehpg5ea359p9rc0ha0","type":"order.reserved","timestamp":"2026-12-29T10:49:17.172123Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":6000000,"reservation_id":"rsv_06hc2qpgau4v3ock06hc2qobq9r196bd34d0diid08","reference":"K4UY9MBX","cause":"pay_at_counter"}}
91	2026-12-29 10:49:18.323706+00	01a2c16b-3129-7760-be84-7503587af24b	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	payment.succeeded	{"id":"evt_06hc2qph55rm1fk4ek1lguni9c","type":"payment.succeeded","timestamp":"2026-12-29T10:49:17.353805Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":8000000,"payment_id":"pay_06hc2qph4pa5jrc106hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpgjceie66606hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
92	2026-12-29 10:49:18.323706+00	01a2c16b-3129-70c1-ac9f-5fd0cb173fc4	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.confirmed	{"id":"evt_06hc2qph55oc3b4vbv8cm5pvog","type":"order.confirmed","timestamp":"2026-12-29T10:49:17.353805Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":8000001,"reservation_id":"rsv_06hc2qpgjceie66606hc2qobq9r196bd34d0diid08","reference":"G6TM63SS","goods":"tickets","channel":"online","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qph54fturgs06hc2qobq9r196bd34d0diid08","seat":"B4"}]}}
93	2026-12-29 10:49:18.323706+00	01a2c16b-314e-73ad-86dd-7b1a5de26992	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.canceled	{"id":"evt_06hc2qph9ppqr1mtfcd5roj9i8","type":"order.canceled","timestamp":"2026-12-29T10:49:17.390431Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":9000000,"reservation_id":"rsv_06hc2qpgjceie66606hc2qobq9r196bd34d0diid08","reference":"G6TM63SS","cause":"seats_canceled"}}
94	2026-12-29 10:49:18.323706+00	01a2c16b-314e-79e7-9d0e-34f832f28409	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	refund.started	{"id":"evt_06hc2qph9psuf78e6js35sk414","type":"refund.started","timestamp":"2026-12-29T10:49:17.390431Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":9000001,"refund_id":"ref_06hc2qph9dse082o06hc2qobq9r196bd34d0diid08","payment_id":"pay_06hc2qph4pa5jrc106hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpgjceie66606hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":950,"currency":"EUR"}}}
95	2026-12-29 10:49:18.323706+00	01a2c16b-314e-7886-b255-7d7751452fbd	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	refund.owed	{"id":"evt_06hc2qph9ps8dcilflrl2h9fnk","type":"refund.owed","timestamp":"2026-12-29T10:49:17.390431Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":9000002,"refund_id":"ref_06hc2qph9dse082o06hc2qobq9r196bd34d0diid08","payment_id":"pay_06hc2qph4pa5jrc106hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpgjceie66606hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":950,"currency":"EUR"}}}
96	2026-12-29 10:49:18.323706+00	01a2c16b-31b5-70e1-99fc-7e0f76dc5016	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	refund.succeeded	{"id":"evt_06hc2qphmloe36fsfo7ndn2g2o","type":"refund.succeeded","timestamp":"2026-12-29T10:49:17.493624Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":10000000,"refund_id":null,"payment_id":"pay_06hc2qph4pa5jrc106hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpgjceie66606hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":950,"currency":"EUR"}}}
97	2026-12-29 10:49:18.323706+00	01a2c16b-31e7-70b3-91e6-072d2d8ecc84	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	refund.owed	{"id":"evt_06hc2qphstob74f60smir3mcgg","type":"refund.owed","timestamp":"2026-12-29T10:49:17.543419Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":11000000,"refund_id":null,"payment_id":"pay_06hc2qph4pa5jrc106hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpgjceie66606hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":950,"currency":"EUR"}}}
98	2026-12-29 10:49:18.323706+00	01a2c16b-3233-71d7-ba96-282b2b3f1442	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	payment.succeeded	{"id":"evt_06hc2qpi6dotfekm50limfok88","type":"payment.succeeded","timestamp":"2026-12-29T10:49:17.619188Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":13000000,"payment_id":"pay_06hc2qpi57cdplq606hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpi0bj9b6kj06hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
99	2026-12-29 10:49:18.323706+00	01a2c16b-3233-79fc-87a0-ec09cacb1d62	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	order.confirmed	{"id":"evt_06hc2qpi6dsvp1t0tg4sliotc8","type":"order.confirmed","timestamp":"2026-12-29T10:49:17.619188Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":13000001,"reservation_id":"rsv_06hc2qpi0bj9b6kj06hc2qobq9r196bd34d0diid08","reference":"6DUG2FUM","goods":"tickets","channel":"counter","total":{"amount":1250,"currency":"EUR"},"tickets":[{"id":"tkt_06hc2qpi6c79ec2506hc2qobq9r196bd34d0diid08","seat":"B5"}]}}
100	2026-12-29 10:49:18.323706+00	01a2c16b-328a-7076-bdef-431d1cd5c6be	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	admission.recorded	{"id":"evt_06hc2qpih9o7dfff8cehple6no","type":"admission.recorded","timestamp":"2026-12-29T10:49:17.70699Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":14000000,"ticket_id":"tkt_06hc2qpi6c79ec2506hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpi0bj9b6kj06hc2qobq9r196bd34d0diid08","purpose":"entry","scanned_at":"2026-12-29T10:49:17.70699Z","forced":false}}
101	2026-12-29 10:49:18.323706+00	01a2c16b-32ab-7fcb-9a34-a1d0a211c9b5	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	refund.started	{"id":"evt_06hc2qpildvsn6hkk78a44e9mk","type":"refund.started","timestamp":"2026-12-29T10:49:17.739771Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":15000000,"refund_id":"ref_06hc2qpikmi0mnq606hc2qobq9r196bd34d0diid08","payment_id":"pay_06hc2qpi57cdplq606hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpi0bj9b6kj06hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
102	2026-12-29 10:49:18.323706+00	01a2c16b-32b0-7d4f-ad10-24c3d222b5f1	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	01a2c16a-f57e-766c-92f3-2cc630cb4d02	refund.succeeded	{"id":"evt_06hc2qpim1ukvb8g4j1t48llu4","type":"refund.succeeded","timestamp":"2026-12-29T10:49:17.744784Z","company_id":"cmp_06hc2qmvatqr76idvtlbvc1hsk","cinema_id":"cin_06hc2qnlfpr6p4nj5j331iqd08","data":{"show_id":"shw_06hc2qobq9r196bd34d0diid08","sequence":16000000,"refund_id":"ref_06hc2qpikmi0mnq606hc2qobq9r196bd34d0diid08","payment_id":"pay_06hc2qpi57cdplq606hc2qobq9r196bd34d0diid08","reservation_id":"rsv_06hc2qpi0bj9b6kj06hc2qobq9r196bd34d0diid08","method":"cash","amount":{"amount":1250,"currency":"EUR"}}}
\.
COPY public.feed_head (only_row, "position") FROM stdin;
t	23
\.
COPY public.feed_wholes (name, version, "position") FROM stdin;
month_keys	1	2
keys	1	3
policy	4	6
companies	2	19
\.
COPY public.guests (user_id, network, contact, opened_at, check_at, access_hash) FROM stdin;
01a2c16a-7d6a-71f7-bb04-a666821006bb	\\x9403be169975fecab1f4ebffd16eb166bdd658d8b8b8d46f629f441a0f570104	\\xceed6dd62dccb31c4c53a8136545e7b372920028931be270f91a3d00efff7d44	2026-12-29 10:48:31.322851+00	2027-01-28 10:48:31.322851+00	\N
\.
COPY public.invitations (id, company_id, email, email_key, roles, language, invited_by, mail_id, token_hash, sent_at, expires_at) FROM stdin;
01a2c16a-f7e7-7634-9325-f27aaea42410	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	invited@example.org	invited@example.org	[{"role": "employee", "cinema_id": "cin_06hc2qnlfpr6p4nj5j331iqd08"}]	\N	01a2c16a-e912-7783-af2a-03c01554982e	01a2c16a-f81b-7218-a43b-b4a54d348c2d	\\x8d7e46850f1af1a7529b70e3d7364868f17487d4655a0881ed2f6921b8cc5dc1	2026-12-29 10:49:02.676305+00	2027-01-05 10:49:02.676305+00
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
01a2c16a-5790-76ab-a250-de8058b66f16	verify	01a2c16a-575c-7731-8677-de5b2f3b1f5c	\N	2026-12-29 10:48:21.598535+00	2026-12-29 10:49:21.72111+00	1	2026-12-29 10:48:21.916411+00	sent	mail	\N	\N	\N	\N	\N
a51679aa-fe78-9f41-82df-75b06c750b30	letter	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:49:13.124566+00	2026-12-29 10:50:13.191227+00	1	2026-12-29 10:49:13.244779+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-5971-758e-82bb-315309612a27	verify	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	\N	2026-12-29 10:48:22.1108+00	2026-12-29 10:49:22.169658+00	1	2026-12-29 10:48:22.287096+00	sent	mail	\N	\N	\N	\N	\N
01a2c16b-2418-7f08-b4da-de1dbecbfc99	seats_offered	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:49:14.950458+00	2026-12-29 10:50:14.967933+00	1	2026-12-29 10:49:14.997456+00	sent	mail	\N	de	\N	\N	\N
01a2c16a-5b60-717b-bfc8-c681c43e2717	verify	01a2c16a-5b27-7295-9dea-2f866f3385a6	\N	2026-12-29 10:48:22.569516+00	2026-12-29 10:49:22.663975+00	1	2026-12-29 10:48:22.725155+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-5c73-730f-8982-dc25261a6d78	verify	01a2c16a-5c23-7126-9978-2d58432acb04	\N	2026-12-29 10:48:22.827398+00	2026-12-29 10:49:22.939097+00	1	2026-12-29 10:48:23.093197+00	sent	mail	\N	\N	\N	\N	\N
01a2c16b-3074-7695-9882-ed4e2fa572d0	seats_kept	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:49:18.066837+00	2026-12-29 10:50:18.074779+00	1	2026-12-29 10:49:18.266895+00	sent	order	\N	de	\N	\N	\N
01a2c16a-5dc6-71e2-a8a5-f4bc57f876e8	verify	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:23.218791+00	2026-12-29 10:49:23.287072+00	1	2026-12-29 10:48:23.382893+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-5f8b-76f6-8663-c8f77d63e241	verify	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:23.647606+00	2026-12-29 10:49:23.734408+00	1	2026-12-29 10:48:23.840037+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-60c5-7292-bc36-6b2fc047a894	verify	01a2c16a-60ae-7365-96ca-291c1a7efdf4	\N	2026-12-29 10:48:23.989703+00	2026-12-29 10:49:24.036979+00	1	2026-12-29 10:48:24.123299+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-6332-7745-9538-0431584d7fce	verify	01a2c16a-62fa-7289-b32a-cd4d581e995b	\N	2026-12-29 10:48:24.586282+00	2026-12-29 10:49:24.667421+00	1	2026-12-29 10:48:24.818644+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-7666-77ca-8751-b3c40b8ef099	phone_code	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:29.508478+00	2026-12-29 10:49:29.582471+00	1	2026-12-29 10:48:29.622977+00	sent	sms	\N	\N	\N	\N	\N
01a2c16a-76ca-76bc-8b78-d5de1af4b8c9	reset	\N	\N	2026-12-29 10:48:29.643847+00	2026-12-29 10:49:29.649017+00	1	2026-12-29 10:48:29.717315+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-aa8d-7c96-a7c6-5f2f4fe8fbd0	order_confirmed	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:45.36701+00	2026-12-29 10:49:45.383692+00	1	2026-12-29 10:48:46.281842+00	sent	order	\N	de	\N	\N	\N
57be23b0-5166-19fd-e13d-fcda54f12909	letter	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:49:13.175795+00	2026-12-29 10:50:13.191227+00	1	2026-12-29 10:49:13.244779+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-aca1-7bb7-8100-2bfb97f6258d	order_confirmed	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:45.529355+00	2026-12-29 10:49:45.553325+00	1	2026-12-29 10:48:47.338784+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-ae4d-7a2d-b929-86d2a303c51e	order_confirmed	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:45.529355+00	2026-12-29 10:49:47.373814+00	1	2026-12-29 10:48:48.312031+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-ae98-7736-ab19-c40b6b78df04	order_canceled	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:45.529355+00	2026-12-29 10:49:48.344944+00	1	2026-12-29 10:48:48.384679+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-b037-7074-920a-afe099ddca63	order_refunded	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:45.529355+00	2026-12-29 10:49:47.519044+00	1	2026-12-29 10:48:48.654594+00	sent	order	\N	de	\N	\N	\N
01a2c16a-aff1-7560-ba07-1b1957f59d2f	order_confirmed	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:45.529355+00	2026-12-29 10:49:47.519044+00	1	2026-12-29 10:48:48.654594+00	sent	order	\N	de	\N	\N	\N
01a2c16b-3129-7698-992c-dd6dd88d1c42	order_confirmed	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:49:18.066837+00	2026-12-29 10:50:18.074779+00	1	2026-12-29 10:49:18.266895+00	sent	order	\N	de	\N	\N	\N
01a2c16b-314e-7b0b-9319-774550087d43	order_canceled	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:49:18.066837+00	2026-12-29 10:50:18.074779+00	1	2026-12-29 10:49:18.266895+00	sent	order	\N	de	\N	\N	\N
01a2c16b-31b5-790e-b843-ebab99fda62b	order_refunded	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:49:18.066837+00	2026-12-29 10:50:18.074779+00	1	2026-12-29 10:49:18.266895+00	sent	order	\N	de	\N	\N	\N
01a2c16b-31e7-7fe1-925b-63e1f971283c	refund_owed	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:49:18.066837+00	2026-12-29 10:50:18.074779+00	1	2026-12-29 10:49:18.266895+00	sent	order	\N	de	\N	\N	\N
01a2c16a-b213-7428-81ca-45ae6ab8adad	order_confirmed	\N	\N	2026-12-29 10:48:45.71094+00	2026-12-29 10:49:45.72936+00	1	2026-12-29 10:48:47.494717+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-b342-7f99-818a-72ae48fb4dfd	order_confirmed	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:45.71094+00	2026-12-29 10:49:47.668496+00	1	2026-12-29 10:48:49.370197+00	sent	order	\N	de	\N	\N	\N
01a2c16a-b6ff-7472-aac4-247b34c4b15c	show_rescheduled	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:46.934308+00	2026-12-29 10:49:47.844742+00	1	2026-12-29 10:48:49.611061+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-b7b4-7198-a222-97927e97e422	show_canceled	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:46.934308+00	2026-12-29 10:49:49.638076+00	1	2026-12-29 10:48:49.671126+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-b6b3-74be-b875-56a40787681f	order_confirmed	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:46.934308+00	2026-12-29 10:49:46.955343+00	1	2026-12-29 10:48:47.822525+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-c0f2-781d-a776-2b0202f0c043	order_confirmed	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:49.109274+00	2026-12-29 10:49:49.133498+00	1	2026-12-29 10:48:50.004359+00	sent	order	\N	de	\N	\N	\N
01a2c16a-c2b5-7591-a0d7-a124a129c69c	order_confirmed	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:50.198812+00	2026-12-29 10:49:50.204624+00	1	2026-12-29 10:48:50.791002+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-c3a8-77b5-9227-23e5bb5ac166	tickets_exchanged	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:50.198812+00	2026-12-29 10:49:50.800291+00	1	2026-12-29 10:48:51.499663+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-c5e4-75a0-9bdd-4db4fb794ff4	order_confirmed	\N	\N	2026-12-29 10:48:50.198812+00	2026-12-29 10:49:51.018307+00	1	2026-12-29 10:48:51.316866+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-c41a-7f94-b9ff-62a8d2d0c46b	order_confirmed	01a2c16a-7d6a-71f7-bb04-a666821006bb	\N	2026-12-29 10:48:50.198812+00	2026-12-29 10:49:50.800291+00	1	2026-12-29 10:48:51.499663+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-cae3-7262-a0af-e90287a84aa8	order_refunded	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:52.42646+00	2026-12-29 10:49:52.442036+00	1	2026-12-29 10:48:52.602994+00	sent	order	\N	de	\N	\N	\N
01a2c16a-cb14-7dc4-a07a-f60cedf65859	refund_owed	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:52.42646+00	2026-12-29 10:49:52.442036+00	1	2026-12-29 10:48:52.602994+00	sent	order	\N	de	\N	\N	\N
01a2c16a-cb8c-7a0c-a8f6-742c95d5e42f	order_refunded	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:52.42646+00	2026-12-29 10:49:52.442036+00	1	2026-12-29 10:48:52.602994+00	sent	order	\N	de	\N	\N	\N
01a2c16a-ca04-7bf2-9b26-fb542b15f4a1	order_confirmed	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\N	2026-12-29 10:48:51.367513+00	2026-12-29 10:49:51.702583+00	1	2026-12-29 10:48:51.881605+00	sent	order	\N	\N	\N	\N	\N
01a2c16a-cac2-7e6b-b313-bc2e7ccab228	order_confirmed	01a2c16a-5dac-7404-b962-237288c7e19c	\N	2026-12-29 10:48:52.42646+00	2026-12-29 10:49:52.442036+00	1	2026-12-29 10:48:52.602994+00	sent	order	\N	de	\N	\N	\N
01a2c16a-d754-76e7-991e-7eac83dd1e68	verify	01a2c16a-d733-7045-a566-f9821c2598d5	\N	2026-12-29 10:48:54.327249+00	2026-12-29 10:49:54.396823+00	1	2026-12-29 10:48:54.479275+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-dff2-7716-bd27-fe1369e22564	invitation	\N	\N	2026-12-29 10:48:56.504373+00	2026-12-29 10:49:56.598677+00	1	2026-12-29 10:48:56.619321+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-ed6b-71cc-87f7-8b1e2935e78f	second_factor_changed	01a2c16a-e912-7783-af2a-03c01554982e	\N	2026-12-29 10:48:59.970653+00	2026-12-29 10:50:00.029097+00	1	2026-12-29 10:49:00.071791+00	sent	mail	\N	\N	\N	\N	\N
01a2c16a-f81b-7218-a43b-b4a54d348c2d	invitation	\N	\N	2026-12-29 10:49:02.676305+00	2026-12-29 10:50:02.774593+00	1	2026-12-29 10:49:02.802205+00	sent	mail	\N	\N	\N	\N	\N
\.
COPY public.mail_posters (digest, jpeg, used_at) FROM stdin;
2761ec3d990dd2701dab61c0ab8d1b4c948e5cfe33e3db153cb3c6b9a0b917c7	\\xffd8ffe000104a46494600010200000100010000ffc0001108012c00c803011100021101031101ffdb00430006040506050406060506070706080a100a0a09090a140e0f0c1017141818171416161a1d251f1a1b231c1616202c20232627292a29191f2d302d283025282928ffdb0043010707070a080a130a0a13281a161a2828282828282828282828282828282828282828282828282828282828282828282828282828282828282828282828282828ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a002800a00fffd9	2026-12-29 10:48:45.360296+00
\.
COPY public.mail_tokens (hash, user_id, purpose, address, created_at, expires_at, used_at, reservation_id) FROM stdin;
\\xec62192ffea34fc643829764d8d1fd73c616b2b5126ec70812e91c5384380f16	01a2c16a-575c-7731-8677-de5b2f3b1f5c	verify	manager@example.org	2026-12-29 10:48:21.733979+00	2026-12-30 10:48:21.733979+00	\N	\N
\\xe0b2910acf9fb27038128757d4216467a5d10812903f11f98dcbb7e898e09cb6	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	verify	cashier@example.org	2026-12-29 10:48:22.204616+00	2026-12-30 10:48:22.204616+00	\N	\N
\\xbd84d9fe8cd456ef27ad4ae0a62068977a5aa213704d10f3b44d749a0136d823	01a2c16a-5b27-7295-9dea-2f866f3385a6	verify	operator@example.org	2026-12-29 10:48:22.687513+00	2026-12-30 10:48:22.687513+00	\N	\N
\\x7e0071a2da1e8beb56400371bf2bb9e3bc1384f393dea41397a6e2a283fe5222	01a2c16a-5c23-7126-9978-2d58432acb04	verify	usher@example.org	2026-12-29 10:48:22.953069+00	2026-12-30 10:48:22.953069+00	\N	\N
\\xa02dd544c88a3f95d7adfcc6ad1f97c4999e2bd50edfe9a6ecc7d55c03b7ec2d	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	verify	bob@example.org	2026-12-29 10:48:23.759504+00	2026-12-30 10:48:23.759504+00	\N	\N
\\x1cc8a3518ed9988dd8d30c600e9fd3e88a437681829d2940016fa642e1ea06a0	01a2c16a-60ae-7365-96ca-291c1a7efdf4	verify	locked@example.org	2026-12-29 10:48:24.062664+00	2026-12-30 10:48:24.062664+00	\N	\N
\\x34306cc13b27443fbee9d57f91e57ac8fdd7ad5fae383bd66d0b6705ddf734e7	01a2c16a-62fa-7289-b32a-cd4d581e995b	verify	forgetful@example.org	2026-12-29 10:48:24.703686+00	2026-12-30 10:48:24.703686+00	\N	\N
\\xd979cfa86fc86373d345e6e3a2d4e6ace42b4b44dad3a37a7f29cbc8c103907e	01a2c16a-5dac-7404-b962-237288c7e19c	verify	ann@example.org	2026-12-29 10:48:23.311348+00	2026-12-30 10:48:23.311348+00	2026-12-29 10:48:29.078056+00	\N
\\xe36350fe0ef49c1e5e1930d1dd022c4971d31034db22f8054acd701d8c52a205	01a2c16a-62fa-7289-b32a-cd4d581e995b	reset	forgetful@example.org	2026-12-29 10:48:29.659542+00	2026-12-29 11:18:29.659542+00	\N	\N
\\xa1e15d7bd117e06cfe44ce1f26f6bab8ebf7c8c6a2c3e57b724ca8cae3715c83	01a2c16a-7d6a-71f7-bb04-a666821006bb	tickets	guest@example.org	2026-12-29 10:48:51.018558+00	2028-02-02 10:48:51.018558+00	\N	rsv_06hc2qm3pj3rmu1906hc2qlqohpc3d223qo5o82d08
\\x264e9a455401a3ccd404743c08aaf5e3e156e2f4be705408d1a9d171cae5223b	01a2c16a-d733-7045-a566-f9821c2598d5	verify	patient@example.org	2026-12-29 10:48:54.402158+00	2026-12-30 10:48:54.402158+00	2026-12-29 10:48:56.103661+00	\N
\.
COPY public.message_limits (subject, next_at) FROM stdin;
\\x2b808135d829fb7698191fd1597b8bc6cec2d8931443b629d9d847e2b9452321	2026-12-29 10:58:21.646317+00
\\x33b114e8fa0ce3ffa740646f723fba852b8ce149b1bb31c909c4a4da997600d2	2026-12-29 10:58:22.124568+00
\\x9df0d61be97ad3d166f89cebd59a8db1bbf5bbb4e6605128686e6ab5504b3e68	2026-12-29 10:58:22.62398+00
\\x8bae37fbb092fd3e719f1582bda8acea6f597202a9fd6bd99886f01e85365ba8	2026-12-29 10:58:22.899207+00
\\x188314eea813e37a74581ccdf793b3db3daf8edad6c7a74ef72441f5d138543a	2026-12-29 10:58:23.234873+00
\\x279ff90f6b58407843a66d327725181e350886db5ef994c766711a5a0ebb6554	2026-12-29 10:58:23.683485+00
\\x0ec788f7cddf974276cd0ba681dbb0a3e8d2a1ba5bec91d5ba01f6b8090e60f2	2026-12-29 10:58:24.005038+00
\\x3259ee32bc91c4cd5e3b96cf2e90837745437d0100701e1f075ada5203ba966a	2026-12-29 10:58:24.310556+00
\\x2048cc4852a071d8ea05407324275b812bb0570397c243bbbdfe02b6a3f4a85b	2026-12-29 10:58:24.61583+00
\\xcc54427742423cfa75d7a51a9675578904f1fe7a99e58350e11b47224524a43e	2026-12-29 11:48:29.535399+00
\\x5272f572c9c2c98f3ac05fe7161aedad16637eaef88f54ba01bf3915858af4de	2026-12-29 10:58:29.540323+00
\\x7f42d758b03af407e2d05313551c4ff5314ff3428ef417ebcb5c1fb207398072	2026-12-29 11:48:29.54113+00
\\x24828f1be9326bf96c9e4bd2649b648fb536868e2a171c46a09d205cfaf0d7df	2026-12-29 10:58:29.642407+00
\\x6e1e2e79f0fff1198433a197ec6a2c5fbfc91904d2eb7376654c1bfe492e49da	2026-12-29 10:49:49.852143+00
\\x6015f6eb1c9b63a70ca0dd8af0d3971511a09313b2f6741dc07b7f6a868043d5	2026-12-29 10:58:49.869297+00
\\x495dfefd936e12fd12268583eecca0a0730b7b78d495d7f0bc061397abacf9bf	2026-12-29 10:58:54.354983+00
\\x37162207f5161304a4645824bb90f619827e55d46432939886e84e8854a5bd6a	2026-12-29 10:53:56.560572+00
\\xe8b8e4cd2188a91fd7e1e34c16cfca6176b8f8561b6abdfe88eeae1b5a2614ff	2026-12-29 11:48:56.562358+00
\\xa01e35850d95a66e0e51df04719568f00a4a0840790ca25d1d793629bc1f4bf5	2026-12-29 10:54:02.734181+00
\\xa20ccae5a85cc3fb6f3629bbe81bb90ae64cfc233e961c658f48720b065a4f4a	2026-12-29 10:52:56.561336+00
\\xb890861d816037e2d35441f4070d46eb101f64b65db9793ff93bbc953edcb06c	2026-12-29 11:49:02.747555+00
\\x9fb794a059aef25b66d61c589bf39380ca3a1e2d6cb88a7cc163f3ddaaf78ffd	2026-12-29 11:49:13.138384+00
\.
COPY public.month_keys (month, sealed, created_at) FROM stdin;
24320	\\x931e142d8206b7c9178341193c9eb1c6dda9dbb7bd472c7adb994e1c7c7b0a68ce4603fdf1e05946a1e86e1dfbf934a5ca56c5ed8907584fa85f7039	2026-12-29 10:48:15.241528+00
24321	\\xc1c9f7a81bf787ad98fb7629bb4c07ffac1c2ceb72ca566e4a3509ceb0b812185536808f48bf3ea502c71f231014fb9faffadcc11fbcbef0706ed70f	2026-12-29 10:48:15.241528+00
24322	\\x1559b971a5bea324a198a2f1061ee657503921c5b017ae7844d26882d526c1d81d8e26d0da5391c05f9934cd576dcdda2f48dda42c859e6994d480d6	2026-12-29 10:48:15.241528+00
24323	\\xa20c33d446ffb1b2ace1b8ee3a71e00425c3981296b8fbb55b47f47aad79029c35d2c151ca5a0a42a61f9d09243085ebfc8d264125633b6ab82ae45f	2026-12-29 10:48:15.241528+00
24324	\\x2ac8b121a3420166e914c392bd528cbbba606a8f1b233df9ba251c97609c916c62b25e915b44dd5466cc8b046e3dcc6be3e0de61b4db44b6dabd6e4c	2026-12-29 10:48:15.241528+00
24325	\\x4e800f5a46ca1ae8bc72e801a9b2578f27afd4d2d3cc854ac0f0538b3a3226db5306255be7f1685326642f02cc44bde267bedb5b256b3f9ec6405e96	2026-12-29 10:48:15.241528+00
24326	\\x25b2619318500695090be91d8cd250f14d283b2ad6b905050cc8b10d43ed2253cdb1e763e0f894355e34516e9d8a7753619a1abda45ae6cf0467103e	2026-12-29 10:48:15.241528+00
24327	\\x551a2b21b4d81bc1f4776c4068f09f296e6bee9d32054efc69d4699f3d7cabd73ea1c1586e8386fa3addf2b3823a9d7775c362f94a957011e7b70c8d	2026-12-29 10:48:15.241528+00
24328	\\xfab7f9e568a4dd43df956f60ffa9327059c0cf93d5604d6b3e1ab4d1e9e22b7798a3454c2d6aa4fe743e8ae8dbf4dbd5239357bfe536aefcc6013681	2026-12-29 10:48:15.241528+00
24329	\\xbe85ef3669b3679b000a258af071e384ac887488b6057597172a9c8b240e090fe7838b0b099bf5c696a0d7168f269044f306baf3a62ccc28fe56465f	2026-12-29 10:48:15.241528+00
24330	\\x76375e3b50765935476073e1e81a990eb6069bf43e6a8e44f2dca435b00aecc88e0724a85ef890e1363af7383a8665fc11e6f4696f2934bad0382a1a	2026-12-29 10:48:15.241528+00
24331	\\xabe9938d54f7e891a927e38dec4784e0a405b4637f1a548964a3ca48cbfb34afe050045aed0cb09e09f1c3fad68265d3af75176ba754c81308762985	2026-12-29 10:48:15.241528+00
24332	\\x9154fc1082ca575abf1e2f25fdace7803b4e4cfec8b8b6382b6e891c57b51eb8f47eac6f1087ec344460eb72096106bac405c27284683d01b923fcd7	2026-12-29 10:48:15.241528+00
24333	\\x772042a8d9d360cfcaca28cf48c8e15f77d9f75b1d25809b7f8024cbc13906ebde85bd6a683540ede8fba94dd371c2a4d17b3dd9a7c20ec0865d1531	2026-12-29 10:48:15.241528+00
24334	\\xab010058b814da7457757f5e3b473550d11d0bfcdab83ed312cee5ad56e2e496cf0413ac8934278e849a4a79cc842e0669922943bba560632f379ff9	2026-12-29 10:48:15.241528+00
24335	\\xbfa8ed4ce004ff1a17bcadff8c8f112bb387704f00aa3f4be42ddeb5c620e0a0c85c57e7cb7dca77e38531a3b1cd157a4579963ca65aa1af7b3afc77	2026-12-29 10:48:15.241528+00
24336	\\xcca2224aa0187317cd821eafdd7f5435c889336bb2df78ee3669efa2a514c5a0294b49681d65e71b0d79d782ba311464048072749c46a5656acc9992	2026-12-29 10:48:15.241528+00
24337	\\x65008fb8bbda4c5a1d2aedb4a6179fd66cb4cbee7dc24c888c43a38cb353bed98c3057d5832ab6d867a7ea00e25f94fb97c1f7f68a8aa4fad6d007b9	2026-12-29 10:48:15.241528+00
24338	\\x7a1a76a06de7f7e2e17c8b4da88070cb47f58be84e21ae71f371394d95f6e3fa0503e78188be8203919791c27cef5de2b33b7c54144921786ddbfcba	2026-12-29 10:48:15.241528+00
24339	\\xcfe5494a2bba6fdcaf8362fdba40fee81644748ce5584fab7c9bcf0f43fd0b9ad6d4cee407a9e1927e95de6066e522c7aa858d7af4f0546ac74371d7	2026-12-29 10:48:15.241528+00
24340	\\x470900243a852cf0171ae34766e8bd0b0f4454734e9d27b8e3634f7a4871c8d4bd1715dd37afb436c8c7b4fec273540b78ab8c560f22a5c8e12c4d9d	2026-12-29 10:48:15.241528+00
24341	\\x66404a022565c02853e606e012855245918d585fe2c411672b37df9bb8b4c69ad32fca98927f19b20d3c5aa227b2448963c56d2b352a77bcf2e96554	2026-12-29 10:48:15.241528+00
24342	\\xbcb7ffda36309ad19b4cb154e2c74d5c3753dacb0b66e5a98ccd88d5bb86a368618851dab6fd29b37ae6dc6a1f725b9e324ce4db1a14773dc1857ea7	2026-12-29 10:48:15.241528+00
24343	\\x3cef4f8517cdc60b0708ff6ae20becc685b936e649c8e37a3cdad4f9cff8cae52cf42938d0f886b324367ec8ace796fa623986cde042d47a23544eb1	2026-12-29 10:48:15.241528+00
24344	\\xf1dec9b930e778f83677aa30d8d3e690e5ddac0e482406a429650c547f7597e7404d100cbdd9d066ccea095b307cf5925f62153fd761bac499b496ce	2026-12-29 10:48:15.241528+00
24345	\\xaf0289d4cdd8debca6d6442be81e98b634518ff191d35c04b33a7626ad24e5b478ec28779f7013c6fd9ee77771de81f16165f84cece06f62c91095ac	2026-12-29 10:48:15.241528+00
24346	\\x46c8aaf4765c9883d3601dbd3585eaa764919d9f7a09ad9b6acc480e0b419212c9f91a18b641aab54d071fa35c62bf60065300c485b8ed8569b6cc0f	2026-12-29 10:48:15.241528+00
24347	\\xdb74a6b3b7cf5bb87230f597ea652de3249df6212eeaca710a7089428a152bc0f885b65950baaef31f9400d275098525398f5b89efff7787ec32174f	2026-12-29 10:48:15.241528+00
24348	\\x25d0dedfe05a68f5c79224edcdf11f6a978ddd266b7f3c27743ade3f2603995678a23669238669ef4f2da75d4c6537af124b55f38a6b65be6221b4d1	2026-12-29 10:48:15.241528+00
24349	\\xc3c422157e0c7e6f1cedb34de9d218e541b5f31222197be97bf153f6a2dad24bc142e727630f3b5fdba1a78b15b15d8fcfcf2b414d4d19dd8217ccd0	2026-12-29 10:48:15.241528+00
24350	\\x31b30d88c39e075d0c60b722a4b988b418e85467a7a91ad6a4cf542c81af0e8a0aa70e7c570f24321d6882423f8c59ea7e25b4387a9e560b8ca9d080	2026-12-29 10:48:15.241528+00
24351	\\xe220726c534acf78868be0cc402f4ba548a12aecc183a17f5da5373e9726a3053ba1532e9c3ec7f0def6176dd59898b6d09c5508289dea6c914bc57e	2026-12-29 10:48:15.241528+00
24352	\\xbf9e58fbfd58982ea09ca4b69f2000ad4f553a0ed283bbcc101826a00414dbd3aa47b8c2a95640cf282073d80c6ef86064dd9702b3fb8c7b39dad32f	2026-12-29 10:48:15.241528+00
24353	\\xbe7773a28bb6733e3a2a9dd78fd210ee2faa7a034cb57d6e51e4a5dbf284da65e40727d47535aa0535be980701d9f8844148827a82408851754cbb88	2026-12-29 10:48:15.241528+00
24354	\\x2b2582402625d0cc254807d8aa78e84c7a74d786aa5bd7ea47a37cf525779a6f19ebfd0a2deb6374a6cd01082a8baf0ae9ebe02050772df415e657bc	2026-12-29 10:48:15.241528+00
24355	\\x04237f046e89df49e5ace57f6f69e6878bdd8532b1d163981d4b776f43e8b2d74312eb0b61cea57466b3a5611c06b46bc7009d5dd35c7d9e44d4663c	2026-12-29 10:48:15.241528+00
24356	\\x4fab714d48789c0ea90dc19cdd8ea8cb5290f9ee4c027ba63928ef89a63574d5fab9552598e5a8ab2a33f03b4b2f48b5ddf84457a0826f780421f7c1	2026-12-29 10:48:15.241528+00
24357	\\xdfa7b4ea5ad245c8085c5d45cb98bad50da09bc8673372ecfeb9c35b7b339d49b034bd6f222138c6a82034b96c32c95147568d46170f3c91f109b63e	2026-12-29 10:48:15.241528+00
24358	\\xc2b6887a29ebaf8f07de527d5580493f9bf99619654851598cd60cda6d0f0fc417a2ebc00b5209aa07ccce0b0f964d6f94b7295039c37f1189e38ae0	2026-12-29 10:48:15.241528+00
24359	\\x1b85c1c55586b40a0894147c0fb2d9a44c2e7eea90033c5b2bfddd46a3349a7f3fb9b98d1b0bac9054689b56df6f5d9b95331ff39b3f7a1b9cfaa4e6	2026-12-29 10:48:15.241528+00
\.
COPY public.movies (id, title, release_date, runtime_min, rating, genre, director, distributor, "cast", synopsis, deleted, version, natural_key, "position", company_id, details) FROM stdin;
01a2c16a-7d98-708e-a820-b396a10654e7	The Last Reel	2026-03-15	112	PG-13	Драма	Iris Öz	Nordlicht	{"Ann Example",李明}	A projectionist stays.	f	2	the last reel|2026-03-15	15	\N	{}
01a2c16a-7e74-7094-b9ca-06a500d20a64	The Last Reel Returns	2026-04-01	95	\N	\N	\N	\N	{}	\N	f	1	the last reel returns|2026-04-01	16	\N	{}
01a2c16a-7eab-7367-ae3d-51db04f296fe	The Last Reel (draft)	\N	\N	\N	\N	\N	\N	{}	\N	t	2	the last reel draft|	18	\N	{}
01a2c16a-f4eb-7570-a36e-a340458aa4af	Harbour Lights	\N	95	\N	\N	\N	Nordlicht	{}	\N	f	1	harbour lights||cmp_06hc2qmvatqr76idvtlbvc1hsk	22	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	{"localized": [{"title": "Hafenlichter", "country": "DE", "age_rating": {"label": "FSK 12", "min_age": 12}}], "external_ids": {"imdb": "tt0000000"}}
\.
COPY public.phone_codes (user_id, phone, digest, tries, created_at, expires_at) FROM stdin;
01a2c16a-5dac-7404-b962-237288c7e19c	+4930123456	\\x6f7dec5bdb951ce4ce384638594573874cba1800e141ad5e8b07c5adf22061f3	0	2026-12-29 10:48:29.603292+00	2026-12-29 10:58:29.603292+00
\.
COPY public.platform_version (only_row, version) FROM stdin;
t	3
\.
COPY public.refinery_schema_history (version, name, applied_on, checksum) FROM stdin;
1	init	2026-12-29T10:48:12.10121695Z	15812697704067489214
2	mail	2026-12-29T10:48:12.362524652Z	5129033730399542281
3	audit_of_regions	2026-12-29T10:48:12.428892399Z	7961266269998655856
4	person_keys	2026-12-29T10:48:12.432985874Z	16520972730875603144
5	sms	2026-12-29T10:48:12.467524761Z	3756278688742898577
6	throttle_and_phones	2026-12-29T10:48:12.47922793Z	5627683369332013746
8	guests	2026-12-29T10:48:12.501023938Z	8084153950198757829
9	languages_search_and_message_limits	2026-12-29T10:48:12.539289997Z	12952295746235608533
10	api_keys	2026-12-29T10:48:12.593643042Z	15473864283226445379
11	free_orders	2026-12-29T10:48:12.611634173Z	9217321521320150620
12	derivation_key	2026-12-29T10:48:12.614592163Z	5888134055470134744
13	known_default_rules	2026-12-29T10:48:12.626497535Z	11966657019718163166
14	login_keys	2026-12-29T10:48:12.640292906Z	12585365396058543802
16	links_for_one_order	2026-12-29T10:48:12.666675548Z	5491661747527770455
17	tickets_in_mails	2026-12-29T10:48:12.684860668Z	958651735140724294
18	guests_of_regions	2026-12-29T10:48:12.687626965Z	14967091352856479475
20	second_factors	2026-12-29T10:48:12.70316366Z	4749088163038201672
21	customer_terms	2026-12-29T10:48:12.746381306Z	12445104269134493810
22	companies	2026-12-29T10:48:12.784546925Z	7545268683777795814
23	guests_of_an_address	2026-12-29T10:48:12.887289483Z	7267325258244696497
24	details_of_films	2026-12-29T10:48:12.904588541Z	15966720137711890795
26	invitations_and_places_of_audit_lines	2026-12-29T10:48:12.944322183Z	3509230285298309944
27	shops	2026-12-29T10:48:13.035029493Z	1254420533512415286
30	brands	2026-12-29T10:48:13.069571589Z	13073917748119737467
33	posters_in_mails	2026-12-29T10:48:13.109096821Z	15220384810062726579
35	consents	2026-12-29T10:48:13.13994856Z	10596112097529684503
36	events	2026-12-29T10:48:13.164001182Z	5094309284057304992
37	webhooks	2026-12-29T10:48:13.214713881Z	5790832572057259805
38	consents_in_order	2026-12-29T10:48:13.303767094Z	12753876399929769444
\.
COPY public.revocations ("position", session_id, user_id, min_version, expires_at) FROM stdin;
7	\N	01a2c16a-575c-7731-8677-de5b2f3b1f5c	2	2026-12-29 10:59:24.848719+00
8	\N	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	2	2026-12-29 10:59:25.224181+00
9	\N	01a2c16a-5b27-7295-9dea-2f866f3385a6	2	2026-12-29 10:59:25.502109+00
10	\N	01a2c16a-5c23-7126-9978-2d58432acb04	2	2026-12-29 10:59:25.768757+00
11	\N	01a2c16a-60ae-7365-96ca-291c1a7efdf4	2	2026-12-29 10:59:30.312734+00
12	01a2c16a-7b3a-75c4-9333-46c5e83ac1c3	\N	\N	2026-12-29 10:59:30.824582+00
13	01a2c16a-7c82-75fe-bc2c-991d2ba5f378	\N	\N	2026-12-29 10:59:31.261106+00
20	\N	01a2c16a-e912-7783-af2a-03c01554982e	2	2026-12-29 10:59:59.056239+00
23	\N	01a2c16a-61e3-7329-a4ca-97ac38ec3352	2	2026-12-29 11:00:18.159574+00
\.
COPY public.second_factors (user_id, sealed, created_at, enabled, session_id, last_step, failures, failed_at, recovery_digests, companies) FROM stdin;
01a2c16a-e912-7783-af2a-03c01554982e	\\xe99d8fa65df5b47cc2b5c45aa206920d3c32dd5b8bc31512a63b758280609c7c8a7234bc81a1d82cee7480daa2d42af9	2026-12-29 10:48:59.892105+00	t	01a2c16a-eea4-74d6-9195-7b239d4f669d	59951377	0	\N	{"\\\\xff583c5de57d534abfc870e6437c04e683b6ae8752c560277933f392726a17cb","\\\\x3ab71de751d92c0b3fe6bb620686734b4e1b44994535080d200c4e5ae0fb7b8c","\\\\x1f69e17864b0d03bbe1065f97fa565748e551287a579f6d155d116bdf40b1ff8","\\\\xe44d03ddee4c7d771cd7b548ed9c433bbfc952a67af102fd2967736f268df289","\\\\xd04e51689daaf8d52a6781ffcb3c242863f21a30f1c439048d48677a084ac3b5","\\\\xf8cc01a9e09f9a6537a6271618fa708c3e20f5e1a1955992f95878006576606b","\\\\x5d0a75a905fcac19275ee0fae919e1f18c53078771ef7ead1940a35577adce77","\\\\xa4a37d0eb6f25fa1f0fe68f956ba7402ec59271e8c50223939cae57b88181fc1","\\\\xb3994faca2fa19bf5d16e1141461c71d6cf73c7eac7eaa81a32968f67227f311"}	{01a2c16a-df57-75b3-9a4d-ff6abfb031e5}
\.
COPY public.sessions (id, user_id, refresh_hash, device, address, created_at, last_seen_at, expires_at, ended_at, reservation_id) FROM stdin;
01a2c16a-52ce-70e2-80f9-25989a79b8bb	01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	\\x6c3e2f1fe2e7661cd6057df4503e9f60dcd507b72e341696238217e357e9e4fa		127.0.0.1	2026-12-29 10:48:20.413266+00	2026-12-29 10:48:20.413266+00	2027-01-28 10:48:20.437128+00	\N	\N
01a2c16a-69c3-7179-a44f-cb55a0615425	01a2c16a-575c-7731-8677-de5b2f3b1f5c	\\x27700f74851f9ba94a0fa0ab96ef3d1bcccec1bbe5c36b7cea3e6c4ef2aef76f		127.0.0.1	2026-12-29 10:48:26.262592+00	2026-12-29 10:48:26.262592+00	2027-01-28 10:48:26.316433+00	\N	\N
01a2c16a-6b1c-7052-b4e1-607c53455ca0	01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	\\x452d16aa4dcefb7a14b1e9ce895211fbefca4ac0ed37148bcc670891df9b452c		127.0.0.1	2026-12-29 10:48:26.645535+00	2026-12-29 10:48:26.645535+00	2027-01-28 10:48:26.671162+00	\N	\N
01a2c16a-6cec-71d6-9760-7a295ab79d9b	01a2c16a-5b27-7295-9dea-2f866f3385a6	\\x7956ea1612ebe00f6e09069c6a94ea97665c46fde518951b75640920ca413063		127.0.0.1	2026-12-29 10:48:27.100868+00	2026-12-29 10:48:27.100868+00	2027-01-28 10:48:27.119234+00	\N	\N
01a2c16a-6e80-70ac-9701-9c7cadea8a3c	01a2c16a-5c23-7126-9978-2d58432acb04	\\xfd8a03fcfa316231f88bf224e27fad169efaf47548a66a1674f8675fde650b7d		127.0.0.1	2026-12-29 10:48:27.490414+00	2026-12-29 10:48:27.490414+00	2027-01-28 10:48:27.552131+00	\N	\N
01a2c16a-6ffb-73d5-8f9f-7fda3cec6196	01a2c16a-5dac-7404-b962-237288c7e19c	\\x6e124da9308fe12333ff927cbb6fa2e68d6024f1e0f6d9e1c55d248d26514988		127.0.0.1	2026-12-29 10:48:27.891785+00	2026-12-29 10:48:27.891785+00	2027-01-28 10:48:27.901278+00	\N	\N
01a2c16a-70c6-70d1-9868-8c943f157f04	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\\x460bd0d9c4b256f19af127c3ae43e677407c1f4df872d0db63e5cd48be3e47a9		127.0.0.1	2026-12-29 10:48:28.094939+00	2026-12-29 10:48:28.094939+00	2027-01-28 10:48:28.109509+00	\N	\N
01a2c16a-7397-72a9-87d2-1feb7c9ecf9f	01a2c16a-62fa-7289-b32a-cd4d581e995b	\\xd7fcf9ee4717e74c9192eb1e00d292da4e0c1537d560156db3cf3d802d5ff7e3		127.0.0.1	2026-12-29 10:48:28.820351+00	2026-12-29 10:48:28.820351+00	2027-01-28 10:48:28.827864+00	\N	\N
01a2c16a-71c6-72c0-995f-bd787fc37306	01a2c16a-60ae-7365-96ca-291c1a7efdf4	\\x786e87df98bb51997e1f55bde59505b86abacc630e9cc83833f0c3d90d068fe1		127.0.0.1	2026-12-29 10:48:28.352113+00	2026-12-29 10:48:28.352113+00	2027-01-28 10:48:28.364737+00	2026-12-29 10:48:30.227435+00	\N
01a2c16a-7b3a-75c4-9333-46c5e83ac1c3	01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	\\xa89d0e29bc6c5eddeb3ed57c6e7fead2ab03993a9a8b450d119e533f1d1897ad		127.0.0.1	2026-12-29 10:48:30.771349+00	2026-12-29 10:48:30.771349+00	2027-01-28 10:48:30.77986+00	2026-12-29 10:48:30.818565+00	\N
01a2c16a-7d7a-7757-8b5d-339cc72d2086	01a2c16a-7d6a-71f7-bb04-a666821006bb	\\x437bfa925cac322c8a794b3f3c558cb8cf2c2914c255ff6d585fbfb188fac724		127.0.0.1	2026-12-29 10:48:31.322851+00	2026-12-29 10:48:31.322851+00	2027-01-28 10:48:31.35459+00	\N	\N
01a2c16a-df1a-7704-8af5-ccb5805b3847	01a2c16a-d733-7045-a566-f9821c2598d5	\\x2c9f945990d167a77a23bea3f79b1e92b59b8a2773016de724c493ea13892831		127.0.0.1	2026-12-29 10:48:56.340015+00	2026-12-29 10:48:56.340015+00	2027-01-28 10:48:56.353451+00	\N	\N
01a2c16a-eb4b-7087-b458-81d634c54ac2	01a2c16a-e912-7783-af2a-03c01554982e	\\xf83b6b9ff71a56d2eb1e4c1b9cea111a70beabf7315444e43ae4b016f00dc0b9		127.0.0.1	2026-12-29 10:48:59.455529+00	2026-12-29 10:48:59.455529+00	2027-01-28 10:48:59.468602+00	\N	\N
01a2c16a-eea4-74d6-9195-7b239d4f669d	01a2c16a-e912-7783-af2a-03c01554982e	\\x044f7d3a43acd3318cbb7c5f8e12797d3967e5b9a66749f9ce886a84020e58ce		127.0.0.1	2026-12-29 10:49:00.301633+00	2026-12-29 10:49:00.301633+00	2027-01-28 10:49:00.3555+00	\N	\N
\.
COPY public.shops (company_id, name, colour, terms, privacy, imprint, version, logo, host, sender, reply_to, confirmed_host, confirmed_sender, "position") FROM stdin;
01a2c16a-df57-75b3-9a4d-ff6abfb031e5	Nordlicht	#0b6e4f	\N	\N	Straße 1	1	\\x89504e470d0a1a0a0000000d4948445200000001000000010802000000907753de0000000c49444154789c6369686800000314018547e3a13a0000000049454e44ae426082	\N	\N	shop@example.org	\N	\N	21
\.
COPY public.signing_keys (kid, public_key, sealed, created_at) FROM stdin;
_NOi5fX5I7LjmCHRSbJzcJXd6ptgWAR9QK-jYs7f1h8	\\x5207667fd6f53f2a29835f4b80db101d460b66c8e71e890ba3c09bd7b0f1d891	\\x2b33192c299b533625450be6f869db00912838becb0f16f1244638c5cef1e4bf92c6f5e96ac7cd44a3448d3d4bdd93fbb0800838ca7dbaac4abf501876fba97fbe6b8fcb3348c71e897c60fc29d7b2a5e73bb6dbedab17a29a41e00c8f6d077404ee727f2e451e352f36be8626324e	2026-12-29 10:48:15.325633+00
\.
COPY public.spent_refresh_tokens (hash, session_id) FROM stdin;
\.
COPY public.user_roles (user_id, role, region) FROM stdin;
01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	admin	
01a2c16a-5dac-7404-b962-237288c7e19c	customer	
01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	customer	
01a2c16a-60ae-7365-96ca-291c1a7efdf4	customer	
01a2c16a-62fa-7289-b32a-cd4d581e995b	customer	
01a2c16a-575c-7731-8677-de5b2f3b1f5c	manager	eu
01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	employee	eu
01a2c16a-5b27-7295-9dea-2f866f3385a6	operator	
01a2c16a-5c23-7126-9978-2d58432acb04	usher	eu
01a2c16a-7d6a-71f7-bb04-a666821006bb	customer	
01a2c16a-d733-7045-a566-f9821c2598d5	customer	
01a2c16a-e912-7783-af2a-03c01554982e	customer	
\.
COPY public.users (id, email, username, name, password_hash, email_verified, disabled, deleted_at, token_version, version, created_at, region, person_salt, phone, sms, phone_verified, guest, language, search_key, phone_verified_by_owner, email_key, username_key, person_mask, search_terms) FROM stdin;
01a2c16a-3fe6-7016-b7fd-1e03c55ba70d	admin@marquee.example	admin	Administrator	$argon2id$v=19$m=19456,t=2,p=1$wUL7ngs9M8Vz+nKyhmRvRQ$xYEchx1v3rLN0lnAXnX6r4XoWVb82onYj5MqeNxig/o	f	f	\N	1	1	2026-12-29 10:48:15.602567+00	\N	689f4819-83da-453b-83fb-66c21b08c1f4	\N	f	f	f	\N	admin\nadmin@marquee.example\nmarquee.example\nadministrator	f	admin@marquee.example	admin	\N	{admin@marquee.example,administrator}
01a2c16a-60ae-7365-96ca-291c1a7efdf4	locked@example.org	locked	Locked	$argon2id$v=19$m=19456,t=2,p=1$3FUVCNIdqdwgkAnBVOaieg$UvNdKZLC44nfijZu9N4sEjPEN2wYh4p3NsuFo+rfpzU	f	t	\N	2	2	2026-12-29 10:48:23.989703+00	\N	93281be0-ce0e-48ab-98f8-895b44483d8b	\N	f	f	f	\N	locked\nlocked@example.org\nexample.org\nlocked	f	locked@example.org	locked	\N	{locked,locked@example.org}
01a2c16a-5dac-7404-b962-237288c7e19c	ann@example.org	ann	Änn Пример	$argon2id$v=19$m=19456,t=2,p=1$GvR2TCpjad1ssshROMOV3g$CfrJpn4I7eEOfYfuMVQzKkXI2FkDJlk3TXqxYQmFzzc	t	f	\N	1	3	2026-12-29 10:48:23.218791+00	eu	aee91503-9110-4591-a59f-c27ae6b30b92	+4930123456	f	f	f	de	ann\nann@example.org\nexample.org\nann пример	f	ann@example.org	ann	\N	{#0123456,aenn,ann,ann@example.org,annпример,пример}
01a2c16a-5f56-73b6-8b6a-8b71943e4ef1	bob@example.org	bob	Bob	$argon2id$v=19$m=19456,t=2,p=1$2vxw/Y2j8qbLtbgGL8sabQ$y4h8dGKr/HLccXvhPOxx5rJT3WxyOzQq+Pd3DCSxdqU	f	f	\N	1	1	2026-12-29 10:48:23.647606+00	\N	6db46690-7700-4990-9146-b4e5e112e332	\N	f	f	f	\N	bob\nbob@example.org\nexample.org\nbob	f	bob@example.org	bob	\N	{bob,bob@example.org}
01a2c16a-62fa-7289-b32a-cd4d581e995b	forgetful@example.org	forgetful	Forgetful	$argon2id$v=19$m=19456,t=2,p=1$5U0/ueYsJWf4H0C67Ut6/g$w7nSyvqAM3Squa2nCOGMNdIAjFF0dDIIWJYa5qo3Z/w	f	f	\N	1	1	2026-12-29 10:48:24.586282+00	\N	34dc3243-a700-420e-90a3-ee4c9b517225	\N	f	f	f	\N	forgetful\nforgetful@example.org\nexample.org\nforgetful	f	forgetful@example.org	forgetful	\N	{forgetful,forgetful@example.org}
01a2c16a-575c-7731-8677-de5b2f3b1f5c	manager@example.org	manager	Manager	$argon2id$v=19$m=19456,t=2,p=1$mFuP3uHpH5PuARKVp42kvg$JmcI1V3UdOkYt8AWQND4NWRqbYDQnRbRArInBKZfGBk	f	f	\N	2	2	2026-12-29 10:48:21.598535+00	\N	9d94ef7c-9be5-4294-9627-d32041acab94	\N	f	f	f	\N	manager\nmanager@example.org\nexample.org\nmanager	f	manager@example.org	manager	\N	{manager,manager@example.org}
01a2c16a-5953-75be-a2d3-31bc3d7a8ae9	cashier@example.org	cashier	Cashier	$argon2id$v=19$m=19456,t=2,p=1$RkShIuEx9b6a+CLDpt+kmg$8K39WV0MN9DRlJk4mlmwfsi41p2YUVHhVmW+nMAvADw	f	f	\N	2	2	2026-12-29 10:48:22.1108+00	\N	9b7344a3-d036-4106-a9e3-9e28debd78dc	\N	f	f	f	\N	cashier\ncashier@example.org\nexample.org\ncashier	f	cashier@example.org	cashier	\N	{cashier,cashier@example.org}
01a2c16a-5b27-7295-9dea-2f866f3385a6	operator@example.org	operator	Operator	$argon2id$v=19$m=19456,t=2,p=1$a6Q9xUjQZgqvmF1GEJEKIA$ZcIhpupd2KyIf7vA+qpjCiAG4PRVF+YcjomMSXsl9q0	f	f	\N	2	2	2026-12-29 10:48:22.569516+00	\N	ae81acea-b1da-458a-810d-d19cc5d52f2f	\N	f	f	f	\N	operator\noperator@example.org\nexample.org\noperator	f	operator@example.org	operator	\N	{operator,operator@example.org}
01a2c16a-5c23-7126-9978-2d58432acb04	usher@example.org	usher	Usher	$argon2id$v=19$m=19456,t=2,p=1$L+q2KwtNOvs81LOB3gaXkA$FN7tBCjvZC38obVsdeE8ZgcZES+eymHqDQZYu7aUzE8	f	f	\N	2	2	2026-12-29 10:48:22.827398+00	\N	cb59e5f1-f3f2-483f-b797-17ea7ed4e751	\N	f	f	f	\N	usher\nusher@example.org\nexample.org\nusher	f	usher@example.org	usher	\N	{usher,usher@example.org}
01a2c16a-7d6a-71f7-bb04-a666821006bb	guest@example.org	guest-4dxxc43lju7ufr4k	Gus Guest	\N	f	f	\N	1	1	2026-12-29 10:48:31.322851+00	\N	93b411fb-0009-41df-ad9a-7d0e46cf3396	\N	f	f	t	\N	guest-4dxxc43lju7ufr4k\nguest@example.org\nexample.org\ngus guest	f	\N	\N	\N	{guest,guest@example.org,gus,gusguest,gust}
01a2c16a-d733-7045-a566-f9821c2598d5	patient@example.org	patient	Patient	$argon2id$v=19$m=19456,t=2,p=1$CcNJCmH8hXocthWnVbuz9w$OKxEgJo7yOktO38na/bmhtgf+O0lCYmdSOWAmwRoc6c	t	f	\N	1	2	2026-12-29 10:48:54.327249+00	\N	9640ffd8-1ff0-4bbb-899f-176507ca27d8	\N	f	f	f	\N	patient\npatient@example.org\nexample.org\npatient	f	patient@example.org	patient	\N	{patient,patient@example.org}
01a2c16a-e912-7783-af2a-03c01554982e	owner@example.org	owner	Owner	$argon2id$v=19$m=19456,t=2,p=1$uIFu4tDTtMgAP8q8Rlw3fg$a1GTL7+q/6X0RYE1tFbyS/rpGNDNpkuwqcjnElV/njY	t	f	\N	2	4	2026-12-29 10:48:58.905314+00	\N	c2ffbbb6-7367-4232-aaef-d7cd25db5167	\N	f	f	f	\N	owner\nowner@example.org\nexample.org\nowner	f	owner@example.org	owner	\N	{owner,owner@example.org}
01a2c16a-61e3-7329-a4ca-97ac38ec3352	\N	\N		\N	f	f	2026-12-29 10:49:18.104437+00	2	2	2026-12-29 10:48:24.295335+00	\N	\N	\N	f	f	f	\N	\N	f	\N	\N	\N	\N
\.
COPY public.webhook_deliveries (endpoint_id, "position", event_id, first_attempt_at, last_attempt_at, next_attempt_at, attempts, duration_ms, response_status, error, test_body) FROM stdin;
01a2c16a-f454-7464-a9b8-cb1e2f40d541	72	01a2c16b-0eb7-706d-bcfa-2f11809d2de9	2026-12-29 10:49:09.401961+00	2026-12-29 10:49:09.401961+00	\N	1	19	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	70	01a2c16b-0e7a-77f9-9e42-0cc2279d9455	2026-12-29 10:49:09.402176+00	2026-12-29 10:49:09.402176+00	\N	1	46	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	69	01a2c16b-0e30-79f9-8941-1b1a868494a9	2026-12-29 10:49:09.419005+00	2026-12-29 10:49:09.419005+00	\N	1	63	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	65	01a2c16b-0c48-7f8f-804b-b5462aa00025	2026-12-29 10:49:09.419226+00	2026-12-29 10:49:09.419226+00	\N	1	79	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	71	01a2c16b-0e7a-7365-af54-b9d0f1e0c6f0	2026-12-29 10:49:09.419314+00	2026-12-29 10:49:09.419314+00	\N	1	62	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	66	01a2c16b-0cdb-7d47-8fd7-40f228cf7083	2026-12-29 10:49:09.419397+00	2026-12-29 10:49:09.419397+00	\N	1	79	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	73	01a2c16b-0eb7-7528-b425-fb4d9c5fab12	2026-12-29 10:49:09.423252+00	2026-12-29 10:49:09.423252+00	\N	1	32	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	68	01a2c16b-0d9f-7671-bbf0-c1107143a426	2026-12-29 10:49:09.435417+00	2026-12-29 10:49:09.435417+00	\N	1	80	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	67	01a2c16b-0d08-78b1-9eaf-409289a02d2b	2026-12-29 10:49:09.435558+00	2026-12-29 10:49:09.435558+00	\N	1	83	204	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	74	01a2c16b-1372-7504-a552-d6ad56f23cc9	2026-12-29 10:49:10.379258+00	2026-12-29 10:49:10.379258+00	2026-12-29 10:49:11.173237+00	1	7	500	status	\N
\.
COPY public.webhook_endpoints (id, company_id, cinema_id, url, description, event_types, sealed, old_secrets_expire_at, disabled_reason, created_at, "position", leased_until, paused_until, failures, failing_since, last_success_at) FROM stdin;
01a2c16a-f4bf-7514-a42b-6fdbb6033fa0	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	http://127.0.0.1:35895/hooks		{payment.disputed}	\\x6275e3d223b3c53545c417634b4c3e1c53e8417990b7bd62db29150a4f135d03facc2534aebccab39c61e25fca6eebba45f9877936918571694d567f7f856b252440f6a382c7a470ce06d835a1208b906717ec9a1eab7c4b8e373d1f4797876b86442d8a3d	\N	\N	2026-12-29 10:49:01.883914+00	102	2026-12-29 10:49:18.504686+00	\N	0	\N	\N
01a2c16a-f454-7464-a9b8-cb1e2f40d541	01a2c16a-df57-75b3-9a4d-ff6abfb031e5	\N	http://127.0.0.1:35895/hooks	Büro	{}	\\xfe8604031d45ab600dfd820412e58cc38b69c194b0b1b6cd406e4118cde37e9ede941fe0149093deff89e9318dc2b9286b9870624d379e84d2517c7d99787f4a254b3b518c645e71aced1d653a4fb7d72fee850064f01fbe2c3fcf3603cbd0786e193f88a4ea4133a40c32fc33cf9c93e1c11da0089778377d22e562e4cb75c3c4b65d7c6de6b4f310e356d6f23b88b93611d58c3908faa2e49fda9031b44293717812afe5686b476139f3282265c60eb0ed8f6c1d1a68bf6f836ef7	2026-12-30 10:49:01.837639+00	manual	2026-12-29 10:49:01.774483+00	74	2026-12-29 10:49:10.381262+00	\N	1	2026-12-29 10:49:10.379258+00	2026-12-29 10:49:09.435558+00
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
