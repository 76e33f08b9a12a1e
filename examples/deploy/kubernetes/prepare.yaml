# Runs one command on the volume of a stopped sequencer. README.md has the steps.
# It is a bare pod, so that no controller runs it again.
apiVersion: v1
kind: Pod
metadata:
  name: hotshot-prepare
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: sequencer
      image: hotshot4j/sequencer:latest
      imagePullPolicy: Never # The name on Docker Hub is not ours.
      args: [sequencer, COMMAND, /state/sequencer]
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: state, mountPath: /state}
  volumes:
    - name: state
      persistentVolumeClaim: {claimName: state-hotshot-sequencer-INDEX}
