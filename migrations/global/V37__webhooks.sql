CREATE TABLE webhook_endpoints (
    id                    uuid PRIMARY KEY,
    company_id            uuid NOT NULL REFERENCES companies,
    -- None: all cinemas of the company.
    cinema_id             uuid,
    url                   text NOT NULL,
    description           text NOT NULL,
    -- Empty: all types.
    event_types           text[] NOT NULL,
    -- The signing secrets, sealed with the master key.
    sealed                bytea NOT NULL,
    old_secrets_expire_at timestamptz,
    disabled_reason       text,
    created_at            timestamptz NOT NULL DEFAULT now(),
    -- The endpoint's events up to this position have had their first attempt.
    position              bigint NOT NULL,
    -- Until then one process delivers, which recognizes its lease by this value.
    leased_until          timestamptz NOT NULL DEFAULT now(),
    paused_until          timestamptz,
    failures              integer NOT NULL DEFAULT 0,
    failing_since         timestamptz,
    last_success_at       timestamptz
) WITH (fillfactor = 50);
CREATE INDEX webhook_endpoints_of_company ON webhook_endpoints (company_id);

-- The log, and the queue of retries. A delivery that succeeds at once costs one row and one index entry; a foreign key
-- would add a query to that.
CREATE TABLE webhook_deliveries (
    endpoint_id      uuid NOT NULL,
    -- Of the event. A test event has the latest position of its time.
    position         bigint NOT NULL,
    event_id         uuid NOT NULL,
    -- None: somebody has asked for an attempt, which has not ended yet.
    first_attempt_at timestamptz,
    last_attempt_at  timestamptz,
    -- None: delivered or given up. 'epoch': asked for, and so ahead of all others.
    next_attempt_at  timestamptz,
    attempts         integer NOT NULL DEFAULT 0,
    -- These three are about the last attempt.
    duration_ms      integer,
    response_status  integer,
    error            text,
    -- A test event is not in `events`.
    test_body        text,
    PRIMARY KEY (endpoint_id, position, event_id)
);
CREATE INDEX webhook_deliveries_due ON webhook_deliveries (endpoint_id, next_attempt_at) WHERE next_attempt_at IS NOT NULL;
CREATE INDEX webhook_deliveries_failed ON webhook_deliveries (endpoint_id, position, event_id)
    WHERE next_attempt_at IS NULL AND error IS NOT NULL;
CREATE INDEX webhook_deliveries_tests ON webhook_deliveries (endpoint_id, event_id) WHERE test_body IS NOT NULL;
