# One database on three servers, of which one may be away: for an update of the pods, too.
# Before the first start make the secrets and the first user:
#   kubectl create secret generic phenixdb-tls --from-file=server.p12 --from-literal=password=...
#   kubectl create secret generic phenixdb-nodes --from-file=tls.crt --from-file=tls.key --from-file=ca.crt
#   kubectl create secret generic phenixdb-admin --from-literal=sql="CREATE USER admin PASSWORD '...' SUPERUSER"
# The certificate in phenixdb-nodes is for *.phenixdb-nodes.NAMESPACE.svc.cluster.local, by which the nodes know each
# other. Delete the secret phenixdb-admin once the database is there: a node that has lost its disk copies it then.
apiVersion: v1
kind: Service
metadata:
  name: phenixdb-nodes
  labels: {app: phenixdb-cluster}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # The nodes look for each other before any of them is ready.
  selector: {app: phenixdb-cluster}
  ports:
    - {name: https, port: 8765, targetPort: https}
    - {name: nodes, port: 7001, targetPort: nodes}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: phenixdb-cluster
  labels: {app: phenixdb-cluster}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: phenixdb-cluster}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: phenixdb
  labels: {app: phenixdb-cluster}
spec:
  serviceName: phenixdb-nodes
  replicas: 3 # For another number: ALTER DATABASE ADD NODE or DROP NODE.
  podManagementPolicy: Parallel # The first start needs all of them.
  minReadySeconds: 20 # A pod is ready when it has a leader and has caught up with it.
  selector:
    matchLabels: {app: phenixdb-cluster}
  template:
    metadata:
      labels: {app: phenixdb-cluster}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/scheme: https
        prometheus.io/port: "8765"
    spec:
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: phenixdb-cluster}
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
          # The first node begins the cluster with its database, the others copy it.
          args:
            - |
              test "$POD_NAME" = phenixdb-0 -a -n "$FIRST_USER" -a ! -d /var/lib/phenixdb/data || exit 0
              rm -rf /var/lib/phenixdb/first
              /opt/phenixdb/phenix sql /var/lib/phenixdb/first -e "$FIRST_USER"
              mv /var/lib/phenixdb/first /var/lib/phenixdb/data
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: FIRST_USER
              valueFrom: {secretKeyRef: {name: phenixdb-admin, key: sql, optional: true}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/phenixdb}
      containers:
        - name: phenixdb
          image: phenixdb:0.5.0
          args:
            - --host=0.0.0.0
            - --tls-keystore=/tls/server.p12
            - --drain-seconds=30
            - --log-json
            - --forward-writes
            - --postgres-port=5432
            - --node-id=$(POD_NAME)
            - --cluster-peers=phenixdb-0=phenixdb-0.$(NODES):7001,phenixdb-1=phenixdb-1.$(NODES):7001,phenixdb-2=phenixdb-2.$(NODES):7001
            - --cluster-certificate=/nodes/tls.crt
            - --cluster-key=/nodes/tls.key
            - --cluster-ca=/nodes/ca.crt
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: NODES
              value: phenixdb-nodes.$(POD_NAMESPACE).svc.cluster.local
            - name: PHENIX_TLS_KEYSTORE_PASSWORD
              valueFrom: {secretKeyRef: {name: phenixdb-tls, key: password}}
          ports:
            - {name: https, containerPort: 8765}
            - {name: nodes, containerPort: 7001}
            - {name: postgres, containerPort: 5432}
          startupProbe:
            httpGet: {path: /health/live, port: https, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 1800 # An hour, to copy a large database.
          livenessProbe:
            httpGet: {path: /health/live, port: https, scheme: HTTPS}
          readinessProbe:
            httpGet: {path: /health/ready, port: https, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 4 # The node asks the others whether it has caught up.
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
            - {name: nodes, mountPath: /nodes, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tls
          secret: {secretName: phenixdb-tls}
        - name: nodes
          secret: {secretName: phenixdb-nodes}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 50Gi}
---
# The address for clients. Any ready pod takes any statement.
apiVersion: v1
kind: Service
metadata:
  name: phenixdb
  labels: {app: phenixdb-cluster}
spec:
  selector: {app: phenixdb-cluster}
  sessionAffinity: ClientIP # A JDBC connection may open several TCP connections to its node.
  ports:
    - {name: https, port: 8765, targetPort: https}
    - {name: postgres, port: 5432, targetPort: postgres}
