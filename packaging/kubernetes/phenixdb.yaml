# One server with its own disk. Before the first start make the secret and the first user:
#   kubectl create secret generic phenixdb-tls --from-file=server.p12 --from-literal=password=...
#   kubectl create secret generic phenixdb-admin --from-literal=sql="CREATE USER admin PASSWORD '...' SUPERUSER"
apiVersion: v1
kind: Service
metadata:
  name: phenixdb
  labels: {app: phenixdb}
spec:
  clusterIP: None
  selector: {app: phenixdb}
  ports:
    - {name: https, port: 8765, targetPort: https}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: phenixdb
  labels: {app: phenixdb}
spec:
  serviceName: phenixdb
  replicas: 1 # A database has one server; a second replica would be another database.
  selector:
    matchLabels: {app: phenixdb}
  template:
    metadata:
      labels: {app: phenixdb}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/scheme: https
        prometheus.io/port: "8765"
    spec:
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 8765
        fsGroup: 8765
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: first-user
          image: phenixdb:0.5.0
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          command: ["/bin/sh", "-ec"]
          # The database gets its name once it has the user: a start that fails is tried again.
          args:
            - |
              test ! -d /var/lib/phenixdb/data || exit 0
              rm -rf /var/lib/phenixdb/first
              /opt/phenixdb/phenix sql /var/lib/phenixdb/first -e "$FIRST_USER"
              mv /var/lib/phenixdb/first /var/lib/phenixdb/data
          env:
            - name: FIRST_USER
              valueFrom: {secretKeyRef: {name: phenixdb-admin, key: sql}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/phenixdb}
      containers:
        - name: phenixdb
          image: phenixdb:0.5.0
          args: ["--host", "0.0.0.0", "--tls-keystore", "/tls/server.p12", "--drain-seconds", "30", "--log-json"]
          env:
            - name: PHENIX_TLS_KEYSTORE_PASSWORD
              valueFrom: {secretKeyRef: {name: phenixdb-tls, key: password}}
          ports:
            - {name: https, containerPort: 8765}
          startupProbe:
            httpGet: {path: /health/live, port: https, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 300 # Ten minutes to read a long log after a crash.
          livenessProbe:
            httpGet: {path: /health/live, port: https, scheme: HTTPS}
          readinessProbe:
            httpGet: {path: /health/ready, port: https, scheme: HTTPS}
            periodSeconds: 5
          resources:
            requests: {cpu: "1", memory: 4Gi}
            limits: {memory: 4Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/phenixdb}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tls
          secret: {secretName: phenixdb-tls}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 50Gi}
