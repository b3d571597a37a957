# Cases that last hours; as alerts-test.yaml, but with fewer evaluations, to save time.
rule_files: [alerts.yaml]
evaluation_interval: 10m
tests:
  - interval: 1m
    input_series:
      - { series: 'marquee_payments_total{component="regional",region="eu",result="completed"}', values: "0+60x1500 90000x200" }
    alert_rule_test:
      - { eval_time: 1490m, alertname: SalesStopped, exp_alerts: [] }
      - { eval_time: 1530m, alertname: SalesStopped, exp_alerts: [{ exp_labels: { severity: page } }] }
  # An upgrade of an hour, and one that nobody finished.
  - interval: 1m
    input_series:
      - { series: 'marquee_build_info{version="0.1.0",instance="a"}', values: "1x300" }
      - { series: 'marquee_build_info{version="0.2.0",instance="b"}', values: "1x60 _x60 1x180" }
    alert_rule_test:
      - { eval_time: 70m, alertname: VersionsDiffer, exp_alerts: [] }
      - { eval_time: 260m, alertname: VersionsDiffer, exp_alerts: [{ exp_labels: { severity: ticket } }] }
  # A voter runs the new release and restarts once. The upgrade is finished after 27 hours.
  - interval: 1m
    input_series:
      - { series: 'marquee_registry_upgrade_unfinished{region="eu"}', values: "1x600 stale _x10 1x1000 0x100" }
    alert_rule_test:
      - { eval_time: 23h, alertname: UpgradeUnfinished, exp_alerts: [] }
      - { eval_time: 25h, alertname: UpgradeUnfinished, exp_alerts: [{ exp_labels: { severity: ticket } }] }
      - { eval_time: 28h, alertname: UpgradeUnfinished, exp_alerts: [] }
