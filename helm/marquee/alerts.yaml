# Alerts for Prometheus. docs/operating/runbook.md has a section for each. The chart ships them as a PrometheusRule; a Prometheus
# without the operator reads this file with `rule_files`. Every scrape target needs the labels `component` (gateway,
# regional, raft or global) and `region`.
#
# severity: `page` needs a person now, `ticket` within the working day.
groups:
  # For every Prometheus.
  - name: marquee-process
    rules:
      - alert: ProcessDown
        expr: up{component=~"gateway|regional|raft|global"} == 0
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.component }} in {{ $labels.region }} ({{ $labels.instance }}) does not answer" }
      - alert: ProcessFlaps
        expr: changes(process_start_time_seconds{component=~"gateway|regional|raft|global"}[15m]) > 2
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.component }} in {{ $labels.region }} ({{ $labels.instance }}) restarts again and again" }
      - alert: CertificateExpires
        expr: min by (region, component, certificate) (marquee_certificate_expires_timestamp_seconds - time()) < 14 * 86400
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "The {{ $labels.certificate }} certificate of {{ $labels.component }} in {{ $labels.region }} expires in {{ $value | humanizeDuration }}" }
      - alert: PoolExhausted
        expr: max by (region, component) (marquee_db_pool_connections{state="waiting"}) > 0
        for: 2m
        labels: { severity: ticket }
        annotations: { summary: "Requests of {{ $labels.component }} in {{ $labels.region }} wait for a connection to Postgres" }

  # For a Prometheus that scrapes a region.
  - name: marquee-region
    rules:
      - record: marquee:purchases:rate5m
        expr: sum by (region, code) (rate(marquee_http_requests_total{component="gateway",method="POST",route=~"/v1/(shows|reservations)/[{]id[}]/(reservations|payments)"}[5m]))
      - alert: SalesFailing
        expr: |
          sum by (region) (marquee:purchases:rate5m{code=~"5.."}) / sum by (region) (marquee:purchases:rate5m) > 0.02
            and sum by (region) (marquee:purchases:rate5m{code=~"5.."}) > 0.01
        for: 2m
        labels: { severity: page }
        annotations: { summary: "{{ $value | humanizePercentage }} of the purchases through {{ $labels.region }} fail" }
      - alert: SalesHalted
        expr: max by (region, reason) (marquee_sales_halted) > 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: "{{ $labels.region }} cannot sell: {{ $labels.reason }}. Run `marquee accept-store` for store_not_accepted, `marquee rebuild-registry` for registry_behind" }
      - alert: SalesStopped
        expr: |
          (sum(rate(marquee_payments_total{result="completed"}[10m])) or vector(0)) == 0
            and sum(rate(marquee_payments_total{result="completed"}[1h] offset 1d)) > 0.01
        for: 5m
        labels: { severity: page }
        annotations: { summary: "Nobody has bought a ticket for 15 minutes; yesterday at this time customers did" }
      - alert: RegistryWithoutLeader
        expr: max(marquee_raft_has_leader) == 0 or absent(marquee_raft_has_leader)
        for: 30s
        labels: { severity: page }
        annotations: { summary: "The registry has no leader: new shows, moves and failovers are impossible" }
      - alert: OneMoreLossStopsSales
        expr: |
          max(marquee_raft_losses_tolerated and on (instance) marquee_raft_is_leader == 1) == 0
            and max(marquee_raft_voters) > 2
          or count(max by (target_region) (marquee_registry_region_state{state!="down"} and on (instance) marquee_raft_is_leader == 1) == 1)
            <= floor(count(count by (target_region) (marquee_registry_region_state)) / 2) + 1
            and count(count by (target_region) (marquee_registry_region_state)) > 2
        for: 5m
        labels: { severity: page }
        annotations: { summary: "If one more voter or region is lost, sales stop" }
      - alert: RegionDown
        expr: max by (target_region) (marquee_registry_region_state{state="down"} and on (instance) marquee_raft_is_leader == 1) == 1
        for: 1m
        labels: { severity: page }
        annotations: { summary: "The region {{ $labels.target_region }} is down; others sell its shows" }
      - alert: OwnersDisagree
        expr: sum by (region) (rate(marquee_gateway_reroutes_total[1m])) > 5
        for: 2m
        labels: { severity: page }
        annotations: { summary: "Regions keep sending requests of {{ $labels.region }} to each other: they disagree about the owner of some shows" }
      - alert: ReplicationCut
        expr: min by (region, peer) (marquee_replication_connected) == 0
        for: 2m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.region }} cannot replicate journals to {{ $labels.peer }}" }
      - alert: ReplicasBehind
        expr: max by (region, owner) (marquee_replicas_behind) > 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.region }} lacks entries of {{ $value }} shows that {{ $labels.owner }} owns" }
      - alert: StoreWentBack
        expr: sum(increase(marquee_registry_owner_changes_total{reason="store_lost"}[10m])) > 0 or max by (region) (marquee_replicas_recovering) > 0
        labels: { severity: ticket }
        annotations: { summary: "The Postgres of a region has lost data that it had confirmed; other regions restore it" }
      - alert: SlowCommits
        expr: histogram_quantile(0.99, sum by (region, le) (rate(marquee_quorum_wait_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "Sales in {{ $labels.region }} wait {{ $value | humanizeDuration }} for a majority of the regions" }
      - alert: ShowMailboxFull
        expr: max by (region) (marquee_show_mailbox_fullest) > 2000
        for: 1m
        labels: { severity: ticket }
        annotations: { summary: "{{ $value }} requests wait for one show in {{ $labels.region }}; above 4096 it rejects customers" }
      - alert: ReadModelsBehind
        expr: max by (region) (marquee_projection_lag_seconds) > 60
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "Lists and reports in {{ $labels.region }} are {{ $value | humanizeDuration }} old" }
      - alert: MoneyStuck
        expr: sum by (region, kind) (marquee_saga_pending) > 0
        for: 10m
        labels: { severity: page }
        annotations: { summary: "{{ $value }} operations of the kind {{ $labels.kind }} in {{ $labels.region }} wait for the payment provider" }
      - alert: BooksWrong
        expr: max by (region, kind) (marquee_books_wrong) > 0
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "{{ $value }} charges at the payment provider differ from the journals of {{ $labels.region }} ({{ $labels.kind }})" }
      - alert: StripeKeyRefused
        expr: sum by (region, account) (increase(marquee_stripe_requests_total{result="key_refused"}[10m])) > 0
        for: 2m
        labels: { severity: page }
        annotations: { summary: "Stripe refuses the key of the account {{ $labels.account }} in {{ $labels.region }}" }
      - alert: StripeEventsUnreadable
        # The ranges are shorter than `for`, so that one failed read raises nothing.
        expr: |
          sum by (region, account) (increase(marquee_stripe_unreadable_lists_total[10m])) > 0
            or sum by (region, account) (increase(marquee_stripe_requests_total{result="read_forbidden"}[10m])) > 0
        for: 15m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.region }} does not detect disputes and failed refunds of the Stripe account {{ $labels.account }}" }
      - alert: FeedCut
        expr: min by (region) (marquee_feed_connected) == 0 or min by (region) (marquee_gateway_feed_up) == 0
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "{{ $labels.region }} receives no keys, revocations and policy from global" }
      - alert: AuditStuck
        expr: max by (region) (marquee_audit_oldest_seconds) > 900 or max by (region) (marquee_audit_refused) > 0
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "Lines for the audit log stay in {{ $labels.region }}" }
      - alert: EventsStuck
        expr: max by (region) (marquee_events_oldest_seconds) > 900
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "Events for other systems stay in {{ $labels.region }}" }
      - alert: Overloaded
        # The range is shorter than `for`. Otherwise one rejected request would page.
        expr: |
          sum by (region) (rate(marquee_gateway_shed_total[90s])) + sum by (region) (rate(marquee_gateway_shed_by_lag_total[90s]))
            + sum by (region) (rate(marquee_gateway_connections_refused_total[90s])) > 0
        for: 2m
        labels: { severity: page }
        annotations: { summary: "The gateways of {{ $labels.region }} reject requests because of overload" }
      - alert: RedisAway
        expr: min by (region) (marquee_gateway_redis_up) == 0
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "The gateways of {{ $labels.region }} cannot reach Redis, and count rate limits separately" }
      - alert: VoterDiskFull
        expr: min by (region, instance) (marquee_raft_disk_free_bytes / marquee_raft_disk_size_bytes) < 0.2
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: "The disk of a voter in {{ $labels.region }} has {{ $value | humanizePercentage }} left; a voter stops when it is full" }
      - alert: UpgradeUnfinished
        # The range bridges a voter's restart, which would otherwise restart the day.
        expr: min(last_over_time(marquee_registry_upgrade_unfinished[15m])) == 1
        for: 1d
        labels: { severity: ticket }
        annotations: { summary: "A new release has run for a day, but its features are off until the upgrade is finished" }

  # For the Prometheus that scrapes `global`.
  - name: marquee-global
    rules:
      - alert: GlobalAway
        expr: sum(up{component="global"}) == 0 or absent(up{component="global"})
        for: 1m
        labels: { severity: page }
        annotations: { summary: "No process of global answers: nobody can sign in" }
      - alert: SignInsTurnedAway
        expr: sum(rate(marquee_passwords_busy_total[90s])) > 0
        for: 2m
        labels: { severity: page }
        annotations: { summary: "global rejects sign-ins because too many wait for a password hash" }
      # A waiting message is attempted at least every ten minutes.
      - alert: SenderRefused
        expr: sum by (channel) (increase(marquee_sender_refusals_total[15m])) > 0
        for: 1m
        labels: { severity: ticket }
        annotations: { summary: "The provider refuses our messages ({{ $labels.channel }}); they wait" }
      - alert: WebhooksStuck
        expr: max(marquee_webhook_oldest_seconds) > 3600
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "An event has waited for a webhook endpoint for {{ $value | humanizeDuration }}" }
      - alert: MailStuck
        expr: max(marquee_mail_oldest_seconds) > 900
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: "A mail has waited for {{ $value | humanizeDuration }}" }

  # For a Prometheus that has the metrics of the whole platform: these alerts compare regions.
  - name: marquee-platform
    rules:
      - alert: RegistryForgot
        expr: max(max_over_time(marquee_raft_applied_index[1h])) > max(marquee_raft_applied_index)
        for: 1m
        labels: { severity: page }
        annotations: { summary: "The registry has lost changes that it had confirmed" }
      - alert: FeedWentBack
        expr: max(marquee_feed_position{component="regional"}) > on () max(marquee_feed_position{component="global"})
        for: 1m
        labels: { severity: page }
        annotations: { summary: "global has forgotten changes that regions know, such as logouts: its database went back in time" }
      - alert: VersionsDiffer
        expr: count(count by (version) (marquee_build_info)) > 1
        for: 2h
        labels: { severity: ticket }
        annotations: { summary: "Processes of {{ $value }} versions have run side by side for two hours" }
