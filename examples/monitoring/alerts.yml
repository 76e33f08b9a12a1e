# Alert rules for Prometheus. Scrape /metrics of each node with job="sequencer", of each L2 adaptor
# with job="l2-adaptor", and the --metrics-port of the CDN server with job="cdn-server". The rules
# work at any scrape interval up to Prometheus' default of one minute.
#
# A rule about a whole network aggregates the nodes that differ only in "instance" and "pod". Give each
# network a job or a label of its own, and add any other label that differs among one network's nodes.
groups:
  - name: hotshot
    rules:
      - alert: HotShotProcessDown
        # Under any other job name, a target counts once it has been seen to be a node.
        expr: up{job=~"sequencer|cdn-server|l2-adaptor"} == 0 or (up == 0 and on (job, instance) last_over_time(hotshot_running[1d]))
        for: 1m
        # Members work without the CDN server. Nodes that do not also raise HotShotNodeNotReady.
        labels: {severity: '{{ if eq $labels.job "cdn-server" }}warning{{ else }}critical{{ end }}'}
        annotations:
          summary: "{{ $labels.job }} {{ $labels.instance }} is not responding"
          description: "The process has exited, is hung, or is unreachable from Prometheus. Its other metrics are unavailable."
      - alert: HotShotNodeNotReady
        expr: hotshot_ready == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: "GET /readyz on that node reports the reason."
      - alert: HotShotNothingDecided
        # Two minutes without a block are normal with a long block period or idle time, so the nodes must
        # confirm the halt: one is stalled, or none is ready. For nodes without hotshot_stalled, the pool counts.
        expr: (max without (instance, pod) (hotshot_stalled == 1 or (hotshot_pool_waiting > 0 unless (hotshot_ready == 1 or hotshot_stalled))) or max without (instance, pod) (hotshot_ready) == 0) and max without (instance, pod) (hotshot_height_decided) <= max without (instance, pod) (hotshot_height_decided offset 2m)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "a block is overdue, and none has been decided for at least two minutes"
          description: "A third or more of the stake is offline or does not vote. Check /readyz on the members."
      - alert: HotShotMemberGone
        # An observer may lose its path to members that are well, so the members' view counts first.
        expr: (min without (instance, pod) (hotshot_members_present and hotshot_member == 1) or max without (instance, pod) (hotshot_members_present)) < max without (instance, pod) (hotshot_members)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "a member is unreachable"
          description: "A sequencer's page at / shows which one, and hotshot_votes_total of that member stands still. Without a quorum, the network stops."
      - alert: HotShotNodeLags
        expr: hotshot_height_certified - hotshot_height_applied > 100
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} blocks behind"
      - alert: HotShotLeaderFails
        expr: max without (instance, pod) (increase(hotshot_leader_failures_total[10m])) > 5
        labels: {severity: warning}
        annotations:
          summary: "views led by {{ $labels.leader }} are timing out"
          description: "That member is slow or hung, or its clock is wrong. GET /readyz on it says if it gives up its turns."
      - alert: HotShotMemberStandsBack
        expr: increase(hotshot_turns_given_up_total[3m]) > 0
        for: 4m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} gives up its turns as leader, because its {{ $labels.step }} step is slow"
          description: "GET /readyz on that node reports the delay. Check its disk (sync) or signer (sign)."
      - alert: HotShotContradiction
        expr: max without (instance, pod) (hotshot_contradictions_total) > 0
        labels: {severity: critical}
        annotations:
          summary: "member {{ $labels.member }} has signed conflicting messages"
          description: "Two nodes are using its key, or the member is malicious. Stop it and find out who has the key."
      - alert: HotShotChangePending
        expr: max without (instance, pod) (hotshot_change_pending_seconds) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "a change of members or protocol version has been pending for {{ $value | humanizeDuration }}"
          description: "The status page at / on any node shows who is not ready. The current members go on meanwhile."
      - alert: HotShotVersionUnknown
        expr: hotshot_protocol_supported == 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not implement the network's protocol version"
          description: "Upgrade it to a newer release. Until then it does not vote, and serves only the blocks that it has."
      - alert: HotShotL1Stale
        # Ethereum's finalized block is normally 13 to 19 minutes old. A node that lags does not count.
        expr: min without (instance, pod) (hotshot_l1_age_seconds and hotshot_l1_active == 1) > 1800
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the chain's L1 block is {{ $value | humanizeDuration }} old"
          description: "L1 is not finalizing, or too few members can read it. Blocks continue, but messages from L1 wait."
      - alert: HotShotL1MessagesWait
        # A failed scrape must not restart the wait.
        expr: max without (instance, pod) (last_over_time(hotshot_l1_undelivered[2m])) > 0 and max without (instance, pod) (last_over_time(hotshot_l1_delivered[2m])) <= max without (instance, pod) (last_over_time(hotshot_l1_delivered[2m] offset 2m))
        for: 30m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} messages from L1 are waiting, and none has been delivered for 30 minutes"
          description: "Deposits and forced transactions are delayed, not lost. Check /v0/status/l1 on the members."
      - alert: HotShotL1FollowerFails
        expr: hotshot_l1_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot follow L1"
          description: "GET /v0/status/l1 on that node reports the reason."
      - alert: HotShotL1SignerMissing
        expr: max without (instance, pod) (last_over_time(hotshot_l1_missing_signers[2m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "members do not sign the same L1 batches"
          description: "The status page at / on a member shows who is missing. Without a quorum, messages from L1 wait."
      - alert: HotShotL1AnswersDropped
        expr: increase(hotshot_l1_dropped_total[10m]) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} drops malformed L1 answers or signatures"
          description: "If /v0/status/l1 reports a problem, replace the node's provider. Otherwise another member is faulty."
      - alert: HotShotDiskFills
        expr: hotshot_disk_free_bytes < 0.15 * hotshot_disk_total_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B left on its disk"
          description: "When free space falls below the reserve (5% of the disk, from 16 MiB to 1 GiB), the node leaves the network until space is freed."
  - name: hotshot-state
    rules:
      - alert: HotShotBridgeFreezable
        # This starts after an eighth of the bridge's delay, so at least 5 days before nodes refuse calls.
        expr: min without (instance, pod) (last_over_time(hotshot_settlement_freezable_seconds[2m]) and ignoring (cause) last_over_time(hotshot_l1_problem{cause="freeze_approaching"}[2m]) == 1)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "anyone can freeze the bridge in {{ $value | humanizeDuration }}"
          description: "A freeze ends the rollup, and nodes refuse calls from half of the delay on. Check that a funded payer runs, that messages from L1 are delivered, and that no migration hangs."
      - alert: HotShotBridgeFrozen
        expr: max without (instance, pod) (last_over_time(hotshot_l1_problem{cause="bridge_frozen"}[2m])) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "the bridge is frozen, and the rollup has ended"
          description: "Keep every data directory and backup. Publish the files of exit-proofs, with which users take their balances out."
      - alert: HotShotHookFails
        expr: increase(hotshot_state_hook_failures_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "beginBlock or endBlock of the state machine fails on {{ $labels.instance }}"
          description: "Blocks continue without the hook's writes. The log names the cause. Correct it in a new version of the machine."
      - alert: HotShotUpgradePending
        # A restart in a rolling upgrade must not restart the wait.
        expr: max without (instance, pod) (last_over_time(hotshot_state_upgrade_pending[2m])) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "a new version of the state machine or its rules has not come into force for 30 minutes"
          description: "Members with hotshot_state_upgrade_pending at 0 lack the new code or the approval. The old version goes on meanwhile."
  - name: hotshot-settlement
    rules:
      - alert: HotShotWriterFails
        expr: hotshot_settlement_writer_failing == 1 or hotshot_adaptor_writer_failing == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot post to L1"
          description: "Withdrawals wait unless another payer posts. The log gives the reason, such as the balance or the gas price."
      - alert: HotShotPayerLow
        expr: hotshot_l1_problem{cause="payer_low"} == 1 or hotshot_adaptor_writer_low == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the payer of {{ $labels.instance }} is running out of ether"
          description: "Its balance does not cover a day at the current gas price. Fund the account."
      - alert: HotShotBridgeOverdue
        # Every node sees this, and one alert is enough. A new bridge is closed until its first confirmation.
        expr: max without (instance, pod) (last_over_time(hotshot_l1_problem{cause=~"bridge_overdue|bridge_closed"}[2m])) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "messages from L1 are not confirmed in time ({{ $labels.cause }})"
          description: "A bridge refuses deposits meanwhile. Check that a funded payer runs, and /v0/status/l1 on the members."
      - alert: HotShotSettlementStale
        expr: max without (instance, pod) (last_over_time(hotshot_l1_problem{cause=~"light_client_stale|withdrawals_unconfirmed"}[2m])) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "the chain is not being settled on L1 ({{ $labels.cause }})"
          description: "New withdrawals cannot be claimed. Check that a funded payer runs, and /v0/status/l1 on its node."
      - alert: HotShotSettlementUnverified
        expr: hotshot_l1_problem{cause=~"contracts_unreadable|other_chain"} == 1 or hotshot_adaptor_l1_failing == 1
        for: 5m
        labels: {severity: '{{ if eq $labels.cause "other_chain" }}critical{{ else }}warning{{ end }}'}
        annotations:
          summary: "{{ $labels.instance }} cannot confirm that L1 has settled its chain"
          description: "It cannot read the contracts, or they hold another history. The log says which."
      - alert: HotShotCannotSign
        expr: hotshot_l1_problem{cause="signing_held"} == 1 or max without (instance, pod) (hotshot_l1_problem{cause="wrong_key"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.instance \"a member\" }} cannot sign for L1 ({{ $labels.cause }})"
          description: "Its chain may lack settled blocks, or its Ethereum key is wrong. GET /v0/status/l1 on the members says what to do."
      - alert: HotShotStakesFail
        expr: hotshot_l1_problem{cause="stakes_failing"} == 1 or max without (instance, pod) (hotshot_l1_problem{cause=~"committee_ignored|change_held_back"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.instance \"the network\" }} does not follow changes of stake ({{ $labels.cause }})"
          description: "The current members go on. GET /v0/status/l1 on the members reports the reason."
