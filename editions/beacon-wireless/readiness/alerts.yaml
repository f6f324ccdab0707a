# Prometheus alerting rules.
groups:
  - name: objectives
    rules:
      - alert: ConfigErrorBudgetBurn
        expr: job:errors:ratio_rate1h{service="config"} > 14.4 * 0.001
        labels:
          severity: page
          service: config
        annotations:
          runbook_url: https://wiki.beacon.example/runbooks/config
      - alert: GatewayErrorBudgetBurn
        expr: job:errors:ratio_rate1h{service="gateway"} > 14.4 * 0.001
        labels:
          severity: page
          service: gateway
      - alert: PaymentsErrorBudgetBurn
        expr: job:errors:ratio_rate1h{service="payments"} > 14.4 * 0.001
        labels:
          severity: page
          service: payments
      - alert: RadiusErrorBudgetBurn
        expr: job:errors:ratio_rate1h{service="radius"} > 14.4 * 0.001
        labels:
          severity: page
          service: radius
      - alert: FirmwareErrorBudgetBurn
        expr: job:errors:ratio_rate1h{service="firmware"} > 14.4 * 0.001
        labels:
          severity: page
          service: firmware
