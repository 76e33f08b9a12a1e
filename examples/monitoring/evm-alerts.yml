# Alert rules for the nodes of an EVM chain. Load them in addition to alerts.yml.
groups:
  - name: hotshot-evm
    rules:
      - alert: HotShotEvmStalled
        expr: hotshot_evm_stalled == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sees no new execution block"
          description: "HotShot may still decide empty blocks. GET /readyz on the members says why they cannot build."
      - alert: HotShotEvmForkMismatch
        expr: hotshot_evm_fork_mismatch == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has another fork schedule than its execution client or other members"
          description: "Restart all nodes and clients with the same genesis file before the fork. The node's log shows who differs, and how."
