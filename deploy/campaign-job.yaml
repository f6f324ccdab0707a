# Runs a 10,000-run fuzzing campaign as an indexed Job with ten shards. A second Job merges the results. It starts suspended,
# so resume it when the first completes. Both need the image from deploy/Containerfile and ReadWriteMany storage.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: campaign-parts
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 100Mi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: campaign
spec:
  completionMode: Indexed
  completions: 10
  parallelism: 10
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: campaign
          image: fieldbook
          env:
            - name: RUNS # per shard
              value: "1000"
          command: [sh, -c]
          # Exit code 1 means a run found a violation, but the shard still completed.
          args:
            - |
              node_modules/.bin/fieldbook campaign raft --from $((JOB_COMPLETION_INDEX * RUNS + 1)) --runs "$RUNS" \
                --threads 2 --checkpoint "/parts/$JOB_COMPLETION_INDEX.json"
              test $? -le 1
          resources:
            requests:
              cpu: "2"
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: parts
              mountPath: /parts
      volumes:
        - name: parts
          persistentVolumeClaim:
            claimName: campaign-parts
---
apiVersion: batch/v1
kind: Job
metadata:
  name: campaign-result
spec:
  suspend: true
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: merge
          image: fieldbook
          command: [sh, -c]
          # This Job fails unless the whole campaign passed.
          args: [node_modules/.bin/fieldbook campaign merge /parts/*.json]
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: parts
              mountPath: /parts
              readOnly: true
      volumes:
        - name: parts
          persistentVolumeClaim:
            claimName: campaign-parts
