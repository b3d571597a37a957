# One firing and one silent case for each alert, run by helm/monitoring.py. It removes the annotations, which promtool
# would compare too. A value such as '1x5 0x20' is one sample a minute.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - { series: 'up{component="regional",region="eu",instance="a"}', values: "1x5 0x10" }
    alert_rule_test:
      - { eval_time: 5m, alertname: ProcessDown, exp_alerts: [] }
      - { eval_time: 12m, alertname: ProcessDown, exp_alerts: [{ exp_labels: { component: regional, region: eu, instance: a, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'process_start_time_seconds{component="gateway",region="eu",instance="a"}', values: "1x20 2x2 3x2 4x2" }
    alert_rule_test:
      - { eval_time: 22m, alertname: ProcessFlaps, exp_alerts: [] }
      - { eval_time: 28m, alertname: ProcessFlaps, exp_alerts: [{ exp_labels: { component: gateway, region: eu, instance: a, severity: ticket } }] }
  # The time starts at 0. One certificate expires after 100 days, the other after 10.
  - interval: 1m
    input_series:
      - { series: 'marquee_certificate_expires_timestamp_seconds{component="raft",region="eu",certificate="peer",instance="a"}', values: "8640000x30" }
      - { series: 'marquee_certificate_expires_timestamp_seconds{component="gateway",region="eu",certificate="public",instance="b"}', values: "8640000x10 864000x20" }
    alert_rule_test:
      - { eval_time: 10m, alertname: CertificateExpires, exp_alerts: [] }
      - { eval_time: 25m, alertname: CertificateExpires, exp_alerts: [{ exp_labels: { component: gateway, region: eu, certificate: public, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_db_pool_connections{component="regional",region="eu",state="waiting"}', values: "0x5 3x1 0x5 3x10" }
      - { series: 'marquee_db_pool_connections{component="regional",region="eu",state="used"}', values: "16x30" }
    alert_rule_test:
      - { eval_time: 8m, alertname: PoolExhausted, exp_alerts: [] }
      - { eval_time: 17m, alertname: PoolExhausted, exp_alerts: [{ exp_labels: { component: regional, region: eu, severity: ticket } }] }

  - interval: 1m
    input_series:
      - { series: 'marquee_sales_halted{component="regional",region="eu",reason="store_not_accepted"}', values: "0x5 1x10" }
      - { series: 'marquee_sales_halted{component="regional",region="eu",reason="registry_behind"}', values: "0x15" }
    alert_rule_test:
      - { eval_time: 5m, alertname: SalesHalted, exp_alerts: [] }
      - { eval_time: 9m, alertname: SalesHalted, exp_alerts: [{ exp_labels: { region: eu, reason: store_not_accepted, severity: page } }] }
  # A single failed purchase at night is no reason to wake somebody.
  - interval: 1m
    input_series:
      - { series: 'marquee_http_requests_total{component="gateway",region="eu",method="POST",route="/v1/shows/{id}/reservations",code="201"}', values: "0+2x60" }
      - { series: 'marquee_http_requests_total{component="gateway",region="eu",method="POST",route="/v1/reservations/{id}/payments",code="503"}', values: "0x10 1x20 2+2x30" }
      - { series: 'marquee_http_requests_total{component="gateway",region="eu",method="GET",route="/v1/movies",code="503"}', values: "0+90x60" }
    alert_rule_test:
      - { eval_time: 14m, alertname: SalesFailing, exp_alerts: [] }
      - { eval_time: 45m, alertname: SalesFailing, exp_alerts: [{ exp_labels: { region: eu, severity: page } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_raft_has_leader{region="eu",instance="a"}', values: "1x15 0x10" }
      - { series: 'marquee_raft_has_leader{region="us",instance="b"}', values: "1x5 0x20" }
    alert_rule_test:
      - { eval_time: 10m, alertname: RegistryWithoutLeader, exp_alerts: [] }
      - { eval_time: 20m, alertname: RegistryWithoutLeader, exp_alerts: [{ exp_labels: { severity: page } }] }
  # Three voters, of which one is lost after ten minutes.
  - interval: 1m
    input_series:
      - { series: 'marquee_raft_is_leader{instance="a"}', values: "1x40" }
      - { series: 'marquee_raft_is_leader{instance="b"}', values: "0x40" }
      - { series: 'marquee_raft_voters{instance="a"}', values: "3x40" }
      - { series: 'marquee_raft_losses_tolerated{instance="a"}', values: "1x10 0x30" }
      - { series: 'marquee_raft_losses_tolerated{instance="b"}', values: "0x40" }
    alert_rule_test:
      - { eval_time: 9m, alertname: OneMoreLossStopsSales, exp_alerts: [] }
      - { eval_time: 20m, alertname: OneMoreLossStopsSales, exp_alerts: [{ exp_labels: { severity: page } }] }
  # Three regions, of which one is lost after ten minutes. A platform of one region never raises the alert.
  - interval: 1m
    input_series:
      - { series: 'marquee_raft_is_leader{instance="a"}', values: "1x40" }
      - { series: 'marquee_registry_region_state{instance="a",target_region="eu",state="up"}', values: "1x40" }
      - { series: 'marquee_registry_region_state{instance="a",target_region="us",state="up"}', values: "1x40" }
      - { series: 'marquee_registry_region_state{instance="a",target_region="ap",state="up"}', values: "1x10 0x30" }
      - { series: 'marquee_registry_region_state{instance="a",target_region="ap",state="down"}', values: "0x10 1x30" }
    alert_rule_test:
      - { eval_time: 9m, alertname: OneMoreLossStopsSales, exp_alerts: [] }
      - { eval_time: 20m, alertname: OneMoreLossStopsSales, exp_alerts: [{ exp_labels: { severity: page } }] }
      - { eval_time: 9m, alertname: RegionDown, exp_alerts: [] }
      - { eval_time: 20m, alertname: RegionDown, exp_alerts: [{ exp_labels: { target_region: ap, severity: page } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_raft_is_leader{instance="a"}', values: "1x40" }
      - { series: 'marquee_raft_voters{instance="a"}', values: "1x40" }
      - { series: 'marquee_raft_losses_tolerated{instance="a"}', values: "0x40" }
      - { series: 'marquee_registry_region_state{instance="a",target_region="eu",state="up"}', values: "1x40" }
    alert_rule_test:
      - { eval_time: 30m, alertname: OneMoreLossStopsSales, exp_alerts: [] }
  # A planned move redirects some requests; then two regions disagree for good.
  - interval: 1m
    input_series:
      - { series: 'marquee_gateway_reroutes_total{region="eu",instance="a"}', values: "0x5 20x10 20+1200x10" }
    alert_rule_test:
      - { eval_time: 10m, alertname: OwnersDisagree, exp_alerts: [] }
      - { eval_time: 24m, alertname: OwnersDisagree, exp_alerts: [{ exp_labels: { region: eu, severity: page } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_replication_connected{region="eu",peer="us"}', values: "1x5 0x1 1x5 0x10" }
      - { series: 'marquee_replication_connected{region="eu",peer="ap"}', values: "1x30" }
    alert_rule_test:
      - { eval_time: 8m, alertname: ReplicationCut, exp_alerts: [] }
      - { eval_time: 18m, alertname: ReplicationCut, exp_alerts: [{ exp_labels: { region: eu, peer: us, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_replicas_behind{region="eu",owner="us"}', values: "7x5 0x5 7x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: ReplicasBehind, exp_alerts: [] }
      - { eval_time: 25m, alertname: ReplicasBehind, exp_alerts: [{ exp_labels: { region: eu, owner: us, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_registry_owner_changes_total{reason="store_lost",instance="a"}', values: "0x10 40x30" }
      - { series: 'marquee_registry_owner_changes_total{reason="home",instance="a"}', values: "0+9x40" }
    alert_rule_test:
      - { eval_time: 9m, alertname: StoreWentBack, exp_alerts: [] }
      - { eval_time: 13m, alertname: StoreWentBack, exp_alerts: [{ exp_labels: { severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_quorum_wait_seconds_bucket{region="eu",le="0.1"}', values: "0+100x20 2000x30" }
      - { series: 'marquee_quorum_wait_seconds_bucket{region="eu",le="0.5"}', values: "0+100x20 2000x30" }
      - { series: 'marquee_quorum_wait_seconds_bucket{region="eu",le="1"}', values: "0+100x50" }
      - { series: 'marquee_quorum_wait_seconds_bucket{region="eu",le="+Inf"}', values: "0+100x50" }
    alert_rule_test:
      - { eval_time: 20m, alertname: SlowCommits, exp_alerts: [] }
      - { eval_time: 45m, alertname: SlowCommits, exp_alerts: [{ exp_labels: { region: eu, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_show_mailbox_fullest{region="eu"}', values: "800x10 3500x10" }
    alert_rule_test:
      - { eval_time: 9m, alertname: ShowMailboxFull, exp_alerts: [] }
      - { eval_time: 14m, alertname: ShowMailboxFull, exp_alerts: [{ exp_labels: { region: eu, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_projection_lag_seconds{region="eu"}', values: "0.4x10 100+60x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: ReadModelsBehind, exp_alerts: [] }
      - { eval_time: 20m, alertname: ReadModelsBehind, exp_alerts: [{ exp_labels: { region: eu, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_saga_pending{region="eu",kind="refund"}', values: "2x5 0x5 2x20" }
      - { series: 'marquee_saga_pending{region="eu",kind="payment"}', values: "0x40" }
    alert_rule_test:
      - { eval_time: 9m, alertname: MoneyStuck, exp_alerts: [] }
      - { eval_time: 25m, alertname: MoneyStuck, exp_alerts: [{ exp_labels: { region: eu, kind: refund, severity: page } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_books_wrong{region="eu",kind="differing"}', values: "0x10 1x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: BooksWrong, exp_alerts: [] }
      - { eval_time: 20m, alertname: BooksWrong, exp_alerts: [{ exp_labels: { region: eu, kind: differing, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_stripe_requests_total{region="eu",account="main",result="key_refused"}', values: "0x10 2+2x20" }
      - { series: 'marquee_stripe_requests_total{region="eu",account="north",result="rejected"}', values: "0+5x30" }
    alert_rule_test:
      - { eval_time: 9m, alertname: StripeKeyRefused, exp_alerts: [] }
      - { eval_time: 15m, alertname: StripeKeyRefused, exp_alerts: [{ exp_labels: { region: eu, account: main, severity: page } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_stripe_unreadable_lists_total{region="eu",account="main",list="events"}', values: "0 1x19 2+1x20" }
      - { series: 'marquee_stripe_requests_total{region="eu",account="north",result="read_forbidden"}', values: "0x20 1+1x20" }
    alert_rule_test:
      - { eval_time: 18m, alertname: StripeEventsUnreadable, exp_alerts: [] }
      - eval_time: 39m
        alertname: StripeEventsUnreadable
        exp_alerts:
          - { exp_labels: { region: eu, account: main, severity: ticket } }
          - { exp_labels: { region: eu, account: north, severity: ticket } }
  - interval: 1m
    input_series:
      - { series: 'marquee_feed_connected{region="eu"}', values: "1x40" }
      - { series: 'marquee_gateway_feed_up{region="eu",instance="a"}', values: "1x40" }
      - { series: 'marquee_gateway_feed_up{region="eu",instance="b"}', values: "1x10 0x30" }
    alert_rule_test:
      - { eval_time: 9m, alertname: FeedCut, exp_alerts: [] }
      - { eval_time: 20m, alertname: FeedCut, exp_alerts: [{ exp_labels: { region: eu, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_audit_oldest_seconds{region="eu"}', values: "1x10 900+60x20" }
      - { series: 'marquee_audit_refused{region="eu"}', values: "0x40" }
    alert_rule_test:
      - { eval_time: 9m, alertname: AuditStuck, exp_alerts: [] }
      - { eval_time: 20m, alertname: AuditStuck, exp_alerts: [{ exp_labels: { region: eu, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_events_oldest_seconds{region="eu"}', values: "1x10 900+60x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: EventsStuck, exp_alerts: [] }
      - { eval_time: 20m, alertname: EventsStuck, exp_alerts: [{ exp_labels: { region: eu, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_gateway_shed_total{region="eu",lane="selling"}', values: "0x10 0+5x20" }
      - { series: 'marquee_gateway_shed_by_lag_total{region="eu",lane="selling"}', values: "0x40" }
      - { series: 'marquee_gateway_connections_refused_total{region="eu"}', values: "0x40" }
    alert_rule_test:
      - { eval_time: 9m, alertname: Overloaded, exp_alerts: [] }
      - { eval_time: 20m, alertname: Overloaded, exp_alerts: [{ exp_labels: { region: eu, severity: page } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_gateway_redis_up{region="eu"}', values: "1x10 0x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: RedisAway, exp_alerts: [] }
      - { eval_time: 20m, alertname: RedisAway, exp_alerts: [{ exp_labels: { region: eu, severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_raft_disk_free_bytes{region="eu",instance="a"}', values: "900x10 100x20" }
      - { series: 'marquee_raft_disk_size_bytes{region="eu",instance="a"}', values: "1000x40" }
    alert_rule_test:
      - { eval_time: 9m, alertname: VoterDiskFull, exp_alerts: [] }
      - { eval_time: 25m, alertname: VoterDiskFull, exp_alerts: [{ exp_labels: { region: eu, instance: a, severity: ticket } }] }

  - interval: 1m
    input_series:
      - { series: 'up{component="global",instance="a"}', values: "1x5 0x20" }
      - { series: 'up{component="global",instance="b"}', values: "1x10 0x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: GlobalAway, exp_alerts: [] }
      - { eval_time: 15m, alertname: GlobalAway, exp_alerts: [{ exp_labels: { severity: page } }] }
  # Without a target there is no `up` at all.
  - interval: 1m
    input_series:
      - { series: 'up{component="gateway",instance="a"}', values: "1x20" }
    alert_rule_test:
      - { eval_time: 15m, alertname: GlobalAway, exp_alerts: [{ exp_labels: { component: global, severity: page } }] }
  - interval: 1m
    input_series:
      - { series: "marquee_passwords_busy_total", values: "0x10 0+60x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: SignInsTurnedAway, exp_alerts: [] }
      - { eval_time: 20m, alertname: SignInsTurnedAway, exp_alerts: [{ exp_labels: { severity: page } }] }
  - interval: 1m
    input_series:
      - { series: "marquee_mail_oldest_seconds", values: "3x10 900+60x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: MailStuck, exp_alerts: [] }
      - { eval_time: 20m, alertname: MailStuck, exp_alerts: [{ exp_labels: { severity: ticket } }] }
  - interval: 1m
    input_series:
      - { series: "marquee_webhook_oldest_seconds", values: "3000+60x20 0x5" }
    alert_rule_test:
      - { eval_time: 12m, alertname: WebhooksStuck, exp_alerts: [] }
      - { eval_time: 20m, alertname: WebhooksStuck, exp_alerts: [{ exp_labels: { severity: ticket } }] }
      - { eval_time: 22m, alertname: WebhooksStuck, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'marquee_sender_refusals_total{channel="mail"}', values: "0x10 1x30" }
    alert_rule_test:
      - { eval_time: 9m, alertname: SenderRefused, exp_alerts: [] }
      - { eval_time: 20m, alertname: SenderRefused, exp_alerts: [{ exp_labels: { severity: ticket, channel: mail } }] }
      - { eval_time: 30m, alertname: SenderRefused, exp_alerts: [] }

  # One rejected request is no reason to page.
  - interval: 15s
    input_series:
      - { series: 'marquee_gateway_shed_total{region="eu",lane="selling"}', values: "0x39 1x40" }
      - { series: 'marquee_gateway_shed_by_lag_total{region="eu",lane="selling"}', values: "0x80" }
      - { series: 'marquee_gateway_connections_refused_total{region="eu"}', values: "0x80" }
      - { series: "marquee_passwords_busy_total", values: "0x39 1x40" }
    alert_rule_test:
      - { eval_time: 12m, alertname: Overloaded, exp_alerts: [] }
      - { eval_time: 12m, alertname: SignInsTurnedAway, exp_alerts: [] }

  # A voter that only restarts, and one that was elected without the last changes.
  - interval: 1m
    input_series:
      - { series: 'marquee_raft_applied_index{region="eu"}', values: "931x10 895x20" }
      - { series: 'marquee_raft_applied_index{region="us"}', values: "931x10 _x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: RegistryForgot, exp_alerts: [] }
      - { eval_time: 20m, alertname: RegistryForgot, exp_alerts: [{ exp_labels: { severity: page } }] }
  - interval: 1m
    input_series:
      - { series: 'marquee_feed_position{component="global"}', values: "0+1x10 4x20" }
      - { series: 'marquee_feed_position{component="regional",region="eu"}', values: "0+1x10 10x20" }
    alert_rule_test:
      - { eval_time: 9m, alertname: FeedWentBack, exp_alerts: [] }
      - { eval_time: 15m, alertname: FeedWentBack, exp_alerts: [{ exp_labels: { severity: page } }] }
