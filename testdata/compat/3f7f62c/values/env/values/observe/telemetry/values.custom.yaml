# Custom values: they win over values.managed.yaml. Yours to edit; kubectl apl leaves them alone.
# Edited by the observability team; the platform's own settings come first.
agent:
    kernelTracing: on
alerting:
    receivers:
        - default
        # the night shift reads its own channel
        - night-shift
    templates:
        summary: "{{ $labels.namespace }}/{{ $labels.pod }}: {{ $value | humanize }} restarts"
collector:
    args:
        - --web.listen=:9090
        - --log.level=debug # until OPS-1182 is closed
        - --feature=native-histograms
    env:
        - name: COLLECTOR_JSON_LOGS
          value: yes
        - name: COLLECTOR_HEADERS
          value: 'X-Zone: "08"'
    externalLabels:
        zone: '08'
    extraConfig: |
        # the power supplies have no exporter in the cluster
        scrape_configs:
          - job_name: 'office-ups'
            scrape_interval: 1m
            static_configs:
              - targets: ['ups.office.example.test:9116']
    replicas: 2
    resources:
        limits:
            # throttling made long queries time out
            cpu: null
            memory: 2Gi
    retention:
        days: 45
        maxBytes: 214748364800
    tenant:
        id: 9007199254740993
global:
    labels:
        cost-center: "0471"
store:
    # kept in an object store outside the cluster since March
    enabled: false
