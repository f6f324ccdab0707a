groups:
  - name: shop
    rules:
      # This can never fire, because it adds up zeros. It should use count().
      - alert: InstancesDown
        expr: sum(up == 0) > 0
