# The config service's production manifest, as helm template or kustomize build would print it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: config
spec:
  replicas: 3
  selector:
    matchLabels:
      app: config
  template:
    metadata:
      labels:
        app: config
    spec:
      containers:
        - name: config
          image: registry.beacon.example/config:419
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /ready
              port: 8080
          resources:
            limits:
              memory: 512Mi
