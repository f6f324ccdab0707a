# Runs the server with SQLite on a volume, so there must never be more than one replica. Build your edition, push
# the image to your registry, and set its name below. Put the settings in a Secret:
#   kubectl create secret generic fieldbook --from-env-file="$HOME/.config/fieldbook.env"
# With FIELDBOOK_DATABASE_URL in the Secret, data goes in PostgreSQL, and the volume records which database is the team's.
# To add replicas, put FIELDBOOK_SECRET in the Secret too, and use a StatefulSet that gives each one its own volume.
# docs/hosting/install.md#the-image explains the build.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: fieldbook
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 5Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fieldbook
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: fieldbook
  template:
    metadata:
      labels:
        app: fieldbook
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: fieldbook
          image: fieldbook
          envFrom:
            - secretRef:
                name: fieldbook
          ports:
            - containerPort: 4321
          # Migrations and the first read of FIELDBOOK_READINESS can take longer than the liveness probe allows.
          startupProbe:
            httpGet: { path: /healthz, port: 4321 }
            periodSeconds: 5
            failureThreshold: 120
          livenessProbe:
            httpGet: { path: /healthz, port: 4321 }
          readinessProbe:
            httpGet: { path: /readyz, port: 4321 }
            timeoutSeconds: 3
          # The pod serves a site that's already built. Beyond 2,000 pages, add 100Mi for each 1,000.
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: data, mountPath: /var/lib/fieldbook }
            - { name: scratch, mountPath: /tmp }
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: fieldbook
        - name: scratch
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: fieldbook
spec:
  selector:
    app: fieldbook
  ports:
    - port: 80
      targetPort: 4321
---
# Set FIELDBOOK_TRUSTED_PROXIES to the number of X-Forwarded-For entries that your proxies add: 1 for ingress-nginx,
# which replaces the header by default, or 2 for Google Cloud's load balancer. A load balancer in front of ingress-nginx
# has to pass on the client's address, for example with the PROXY protocol. To check, see docs/hosting/install.md.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: fieldbook
spec:
  tls:
    - hosts: [handbook.example.org]
      secretName: fieldbook-tls
  rules:
    - host: handbook.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: fieldbook
                port:
                  number: 80
