# Alerts for servers of PhenixDB: name this file under rule_files in prometheus.yml.
groups:
  - name: phenixdb
    rules:
      - alert: PhenixDown
        expr: up{job="phenixdb"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      - alert: PhenixLogFailed
        expr: phenix_wal_failed == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} takes no commits: a write of its log failed"
          description: Look at the disk, then start the server again. Everything that was acknowledged is there.
      - alert: PhenixDataDamaged
        expr: increase(phenix_errors_total{sqlstate="XX001"}[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has read damaged data"
          description: Run CHECK DATABASE, which names the file, and restore a backup.
      - alert: PhenixDiskNearlyFull
        expr: phenix_disk_free_bytes < 5e9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of disk left"
          description: Without room commits fail with 53100; the same open database goes on once there is some.
      - alert: PhenixRowsNearlyFillMemory
        expr: phenix_hot_bytes / phenix_hot_budget_bytes > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has hardly any memory for new rows"
          description: Writers wait or fail with 53200. Give the server a larger heap, or move rows to WARM.
      - alert: PhenixTooSmall
        expr: sum by (instance, sqlstate) (rate(phenix_errors_total{sqlstate=~"53.*"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses statements with {{ $labels.sqlstate }}"
          description: docs/reference/errors.md says what each code asks for.
      - alert: PhenixBackgroundWorkFails
        expr: increase(phenix_background_failures_total[10m]) > 10
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not get work in the background done"
          description: Checkpoints, compaction, indexes, tiers or the journal. The server's log says what and why.
      - alert: PhenixNodeSilent
        expr: phenix_cluster_silent_nodes > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} other nodes do not answer {{ $labels.instance }}, which leads the cluster"
          description: sys.replication says which. Without most of the nodes nothing can be written.
      - alert: PhenixClusterHasNoLeader
        # Averaged, because a node without a quorum may know a leader for moments.
        expr: avg_over_time(phenix_cluster_leaderless[2m]) > 0.5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no leader of its cluster"
          description: If the other nodes say the same, nothing can be written. Most of them must run and reach each other.
      - alert: PhenixNodeCannotFollow
        expr: phenix_cluster_standstill == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has left its cluster and has not come back"
          description: The server's log says why.
      - alert: PhenixReplicationSlotLost
        expr: phenix_replication_slots_lost > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a replication slot whose commits are missing"
          description: pg_replication_slots names it. Drop it, and let its client copy the tables again.
      - alert: PhenixReplicationSlotBehind
        expr: phenix_replication_slot_lag_seconds > 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "a replication slot of {{ $labels.instance }} is {{ $value | humanizeDuration }} behind"
          description: Start its client before the retention of the change feed passes it, or drop the slot.
      - alert: PhenixVaultTokenExpires
        expr: phenix_vault_token_seconds < 60 or (phenix_vault_token_seconds < 86400 and delta(phenix_vault_token_seconds[2h]) < -7000)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the token of {{ $labels.instance }} for Vault is not renewed, and ends in {{ $value | humanizeDuration }}"
          description: Give the server a new token. Without one it cannot create schemas or open its database again.
      - alert: PhenixWritersWait
        expr: phenix_transactions_waiting > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} transactions of {{ $labels.instance }} wait for rows that others have locked"
          description: sys.sessions says since when each transaction is open.
      - alert: PhenixPreparedTransactionIsOld
        expr: phenix_transactions_prepared_oldest_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: "a transaction of {{ $labels.instance }} has been prepared for {{ $value | humanizeDuration }}"
          description: It keeps its locks. pg_prepared_xacts of its database names it, and its transaction manager must end it.
