apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: dchat
  labels:
    app.kubernetes.io/name: dchat
spec:
  groups:
    - name: dchat
      rules:
        - alert: DChatNoLeader
          expr: max by (namespace, cluster) (dchat_raft_role{role="leader"}) == 0
          for: 15s
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.cluster }} has had no leader for 15 s, so nobody can post"
            description: "Elections take less than a second. So a majority of the nodes is down or unreachable, or their disks fail. /ready on each node gives the reason."
        - alert: DChatGone
          expr: absent(dchat_ready)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "Prometheus gets no metrics from DChat"
            description: "No node runs, or a NetworkPolicy keeps Prometheus out."
        - alert: DChatNodeMissing
          expr: max by (namespace, cluster) (dchat_raft_members{suffrage="voter"}) - count by (namespace, cluster) (dchat_ready == 1 unless on (namespace, cluster, node) dchat_raft_voter == 0) > 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.cluster }} has {{ $value }} voters that aren't ready"
            description: "The chat works as long as a majority is ready. /ready on the missing nodes gives the reason."
        - alert: DChatOneFailureFromSilence
          expr: count by (namespace, cluster) (dchat_ready == 1 unless on (namespace, cluster, node) dchat_raft_voter == 0) <= floor(max by (namespace, cluster) (dchat_raft_members{suffrage="voter"}) / 2) + 1 and max by (namespace, cluster) (dchat_raft_members{suffrage="voter"}) > 2
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.cluster }} has only a bare majority left"
            description: "If one more node fails, nobody can post. Start the missing nodes, or replace those that are lost."
        - alert: DChatTrouble
          expr: dchat_raft_trouble == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.node }} of {{ $labels.cluster }} has stopped taking part"
            description: "Usually its disk is full or failing. /ready and the log give the reason."
        - alert: DChatLeaderChangesOften
          expr: increase(dchat_raft_leader_changes_total[15m]) > 5
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.node }} has seen {{ $value | humanize }} leaders in 15 minutes"
            description: "Followers hold an election when they hear nothing from the leader for 300 to 500 ms. Look for busy machines, lost packets and long garbage collections."
        - alert: DChatReplicasDisputed
          expr: max by (namespace, cluster, replica, table) (dchat_verification_difference{state="disputed"}) == 1
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.replica }} differs from another node in {{ $labels.table }}, and no majority shows which is right"
            description: "Nothing is repaired, and backups are refused. Look at dchat cluster status. Start all nodes, or decide with dchat cluster trust. See \"Replicas differ\" in `dchat manual operate/repair`."
        - alert: DChatReplicaOutvoted
          expr: max by (namespace, cluster, replica, table) (dchat_verification_difference{state!="disputed"}) == 1
          for: 0m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.replica }} differed from the majority in {{ $labels.table }}"
            description: "The node repairs itself. Check its disk and memory. This alert ends a day later."
        - alert: DChatFileDamaged
          expr: increase(dchat_file_parts_damaged_total[1h]) > 0 or dchat_file_parts_unrepaired > 0
          for: 0m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.node }} has found a damaged part of a file"
            description: "It fetches the part from another node. Its log names the file. Check its disk."
        - alert: DChatNotVerified
          expr: time() - dchat_verification_last_success_timestamp_seconds > 3 * 3600
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "No majority has confirmed the tables of {{ $labels.node }} for hours"
            description: "Run dchat cluster verify. It names the nodes that don't take part."
        - alert: DChatWarning
          expr: max by (namespace, cluster) (dchat_warnings) > 0
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "dchat cluster status has a warning for {{ $labels.cluster }}"
            description: "For example an unfinished upgrade, a cloned machine, a damaged file, or a clock that jumped."
        - alert: DChatNeedsAttention
          expr: max by (namespace, cluster, kind) (dchat_health_problems{kind!="paging/unanswered"}) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.cluster }} needs attention: {{ $labels.kind }}"
            description: "dchat cluster health describes the problem and what to do. It may keep pages from ringing, so send this alert to a receiver other than DChat."
        - alert: DChatPushFailing
          expr: max by (namespace, cluster) (dchat_push_services_failing) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "A push service accepts nothing from {{ $labels.cluster }}, so pages miss phones"
            description: "dchat cluster health names the service. Check the leader's firewall and outbound proxy. Send this alert to a receiver other than DChat."
        - alert: DChatPeerBehind
          expr: dchat_raft_peer_lag_entries > 10000
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.peer }} is {{ $value | humanize }} entries behind {{ $labels.node }}"
            description: "It is down or too slow. Until it has caught up, it doesn't help to form a majority."
        - alert: DChatSlowDisk
          expr: histogram_quantile(0.99, sum by (namespace, cluster, node, le) (rate(dchat_raft_journal_write_seconds_bucket[5m]))) > 0.1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Writes to {{ $labels.node }}'s journal take {{ $value | humanizeDuration }}"
            description: "Each message waits for the disks of a majority. One in 100 writes took longer than this, including fsync."
        - alert: DChatSlowCommit
          expr: histogram_quantile(0.99, sum by (namespace, cluster, le) (rate(dchat_raft_commit_seconds_bucket[5m]))) > 0.5
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Messages in {{ $labels.cluster }} take {{ $value | humanizeDuration }} to be committed"
            description: "Compare dchat_raft_journal_write_seconds (disks) with dchat_raft_append_seconds (network and the peers' disks)."
        - alert: DChatOverloaded
          expr: sum by (namespace, cluster) (rate(dchat_raft_proposals_rejected_total{reason="overloaded"}[5m])) > 1
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.cluster }} refuses {{ $value | humanize }} commands a second"
            description: "The limit dchat.raft.proposals.max-in-flight is reached."
        - alert: DChatErrors
          expr: sum by (namespace, cluster, node, route) (rate(dchat_http_requests_seconds_count{status="5xx", route!~"/ready|/started|/live"}[5m])) > 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.node }} answers {{ $value | humanize }} requests a second with an error (route: {{ $labels.route }})"
            description: "During an election, 503 and 504 are normal. If it lasts longer, the node's log gives the reason."
