# For promtool: which alerts fire for which series.
rule_files: [../../../../packaging/prometheus/phenixdb.rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'phenix_errors_total{instance="a",sqlstate="XX001"}', values: 0x5 1x5}
      - {series: 'phenix_cluster_leaderless{instance="a"}', values: 0x2 1x8}
      - {series: 'phenix_cluster_leaderless{instance="election"}', values: 0x6 1 0x3}
      - {series: 'phenix_cluster_standstill{instance="a"}', values: 0x2 1x8}
      - {series: 'phenix_cluster_standstill{instance="alone"}', values: 0x10}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="PhenixDataDamaged",instance="a"}', value: 1}
          - {labels: '{alertname="PhenixClusterHasNoLeader",instance="a"}', value: 1}
          - {labels: '{alertname="PhenixNodeCannotFollow",instance="a"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'phenix_vault_token_seconds{instance="ending"}', values: 50000-60x180}
      - {series: 'phenix_vault_token_seconds{instance="renewed"}', values: 3600x180}
      - {series: 'phenix_vault_token_seconds{instance="refused"}', values: 0x180}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples:
          - {labels: '{instance="ending"}', value: 1}
          - {labels: '{instance="refused"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'phenix_transactions_prepared_oldest_seconds{instance="forgotten"}', values: 0+60x10}
      - {series: 'phenix_transactions_prepared_oldest_seconds{instance="busy"}', values: 0.01x10}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="PhenixPreparedTransactionIsOld",instance="forgotten"}', value: 1}
