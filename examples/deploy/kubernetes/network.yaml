# A CDN server and four members. README.md creates the server's key, its URL and the genesis.
apiVersion: v1
kind: Service
metadata:
  name: hotshot-cdn
spec:
  selector: {app: hotshot-cdn}
  ports:
    - {name: relay, port: 20000}
    - {name: metrics, port: 20010}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hotshot-cdn
spec:
  replicas: 1
  # Never run two servers at once: the nodes would be split between them.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: hotshot-cdn}
  template:
    metadata:
      labels: {app: hotshot-cdn}
    spec:
      # The variables that Kubernetes derives from service names could be mistaken for settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: cdn-server
          image: hotshot4j/sequencer:latest
          imagePullPolicy: Never # The name on Docker Hub is not ours.
          args: [cdn-server]
          env:
            - {name: ESPRESSO_CDN_SERVER_PORT, value: "20000"}
            - {name: ESPRESSO_CDN_SERVER_HOST, value: 0.0.0.0}
            - {name: ESPRESSO_CDN_SERVER_NUM_NODES, value: "4"}
            - {name: ESPRESSO_CDN_SERVER_KEY, value: /etc/cdn-key/key.pem}
            - {name: ESPRESSO_CDN_SERVER_GENESIS, value: /etc/network/genesis.json}
            - {name: ESPRESSO_CDN_SERVER_OBSERVERS, value: /etc/network/observers}
            - {name: ESPRESSO_CDN_SERVER_METRICS_PORT, value: "20010"}
            # The server buffers frames for slow readers in direct memory.
            - {name: HOTSHOT4J_JAVA_OPTS, value: -XX:MaxDirectMemorySize=1g}
          ports:
            - {name: relay, containerPort: 20000}
            - {name: metrics, containerPort: 20010}
          readinessProbe:
            tcpSocket: {port: relay}
          livenessProbe:
            httpGet: {path: /metrics, port: metrics}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests: {cpu: 500m, memory: 512Mi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: key, mountPath: /etc/cdn-key, readOnly: true}
            - {name: network, mountPath: /etc/network, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: key, secret: {secretName: hotshot-cdn-key, defaultMode: 0400}}
        # The pod waits until this exists.
        - {name: network, configMap: {name: hotshot-network}}
        - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata:
  name: hotshot-sequencer
spec:
  # Routes API clients to nodes that are ready.
  selector: {app: hotshot-sequencer}
  ports:
    - {name: api, port: 20001}
---
apiVersion: v1
kind: Service
metadata:
  name: hotshot-sequencers
spec:
  clusterIP: None
  # The members find each other by these names, and become ready only after that.
  publishNotReadyAddresses: true
  selector: {app: hotshot-sequencer}
  ports:
    - {name: api, port: 20001}
    - {name: mesh, port: 20020}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: hotshot-sequencer
spec:
  serviceName: hotshot-sequencers
  replicas: 4
  # Start all pods at once: none becomes ready until a quorum is running.
  podManagementPolicy: Parallel
  # Apply changes with the script "update". Do not use RollingUpdate: it ignores the disruption
  # budget and, with Parallel, can stop a member while another one is out.
  updateStrategy: {type: OnDelete}
  # How long a pod must stay ready before the script restarts the next one.
  minReadySeconds: 30
  selector:
    matchLabels: {app: hotshot-sequencer}
  template:
    metadata:
      labels: {app: hotshot-sequencer}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          # Spread the members: the network cannot tolerate losing a machine that runs two.
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: hotshot-sequencer}
      containers:
        - name: sequencer
          image: hotshot4j/sequencer:latest
          imagePullPolicy: Never # The name on Docker Hub is not ours.
          args: [sequencer]
          env:
            - name: ESPRESSO_SEQUENCER_CDN_URL
              valueFrom: {configMapKeyRef: {name: hotshot-cdn, key: url}}
            - {name: ESPRESSO_SEQUENCER_API_PORT, value: "20001"}
            - {name: ESPRESSO_SEQUENCER_API_HOST, value: 0.0.0.0}
            - {name: ESPRESSO_SEQUENCER_STORAGE, value: /state/sequencer}
            - {name: ESPRESSO_SEQUENCER_PEER_PORT, value: "20020"}
            - {name: ESPRESSO_SEQUENCER_PEER_HOST, value: 0.0.0.0}
            # A pod keeps its name when it is replaced, but not its IP address.
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: ESPRESSO_SEQUENCER_PEER_ADDRESS, value: "$(POD_NAME).hotshot-sequencers:20020"}
          ports:
            - {name: api, containerPort: 20001}
            - {name: mesh, containerPort: 20020}
          # A node responds here as soon as it starts, even while it is not ready.
          livenessProbe:
            httpGet: {path: /healthz, port: api}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: api}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: "1", memory: 768Mi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: state, mountPath: /state}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    # Holds the member's key and safety record. Never delete or copy this volume.
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: hotshot-sequencer
spec:
  # Four members tolerate one being offline. This limits node drains and the script "update".
  maxUnavailable: 1
  selector:
    matchLabels: {app: hotshot-sequencer}
