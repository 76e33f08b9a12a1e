# The network of examples/demo, in containers: a CDN server and five sequencers.
#   mvn -Pimages -DskipTests -pl examples/sequencer -am package
#   docker load -i examples/sequencer/target/hotshot4j-sequencer.tar
#   docker compose -f examples/deploy/compose.yaml up --wait
name: hotshot4j

x-sequencer: &sequencer
  image: hotshot4j/sequencer:latest
  # The name on Docker Hub is not ours.
  pull_policy: never
  environment: &environment
    # The URL of the CDN server, which names its key. The service "prepare" writes this file.
    ESPRESSO_SEQUENCER_CONFIG: /state/cdn.conf
    ESPRESSO_SEQUENCER_API_PORT: "20001"
    # Listen on all interfaces of the container; "ports" controls access from outside.
    ESPRESSO_SEQUENCER_API_HOST: 0.0.0.0
    ESPRESSO_SEQUENCER_STORAGE: /state/sequencer
    # The members connect to each other on this port, which is not published.
    ESPRESSO_SEQUENCER_PEER_PORT: "20020"
    ESPRESSO_SEQUENCER_PEER_HOST: 0.0.0.0
  depends_on: [cdn-server]
  restart: on-failure
  read_only: true
  # The SQLite driver extracts its native library to /tmp and loads it from there.
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g
  # Allows enough time for a clean shutdown.
  stop_grace_period: 30s
  healthcheck: &healthcheck
    # A node is healthy once it is ready, which requires a quorum of members.
    test: [CMD, /app/bin/answers, "20001", /readyz]
    interval: 10s
    timeout: 5s
    retries: 3
    # Six JVMs start slowly on a small host. The first success ends this period.
    start_period: 10m

services:
  # Creates the keys and the genesis of a new network, and gives the nodes the server's URL.
  prepare:
    image: hotshot4j/sequencer:latest
    pull_policy: never
    entrypoint: [/app/bin/prepare-volumes, "cdn-server:20000", /state]
    command: [/nodes/1, /nodes/2, /nodes/3, /nodes/4, /nodes/5]
    network_mode: none
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    volumes:
      - cdn-server:/state
      - sequencer-1:/nodes/1
      - sequencer-2:/nodes/2
      - sequencer-3:/nodes/3
      - sequencer-4:/nodes/4
      - sequencer-5:/nodes/5

  cdn-server:
    image: hotshot4j/sequencer:latest
    pull_policy: never
    command: [cdn-server]
    environment:
      ESPRESSO_CDN_SERVER_PORT: "20000"
      ESPRESSO_CDN_SERVER_HOST: 0.0.0.0
      ESPRESSO_CDN_SERVER_NUM_NODES: "5"
      ESPRESSO_CDN_SERVER_KEY: /state/key.pem
      ESPRESSO_CDN_SERVER_GENESIS: /state/genesis.json
      ESPRESSO_CDN_SERVER_OBSERVERS: /state/observers
      ESPRESSO_CDN_SERVER_START_DELAY: 1s
      ESPRESSO_CDN_SERVER_METRICS_PORT: "20010"
      # The server buffers frames for slow readers in direct memory.
      HOTSHOT4J_JAVA_OPTS: -XX:MaxDirectMemorySize=1g
    restart: on-failure
    read_only: true
    tmpfs: [/tmp]
    depends_on:
      prepare: {condition: service_completed_successfully}
    volumes: ["cdn-server:/state"]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 2g
    healthcheck:
      <<: *healthcheck
      test: [CMD, /app/bin/answers, "20010", /metrics]

  # Each volume holds a node's key. A node that loses its volume gets a new identity, which
  # is not admitted until you list it.
  # Each node announces its service name, which outlasts its IP address.
  sequencer-1:
    <<: *sequencer
    environment:
      <<: *environment
      ESPRESSO_SEQUENCER_PEER_ADDRESS: sequencer-1:20020
    ports: ["127.0.0.1:20001:20001"]
    volumes: ["sequencer-1:/state"]
  sequencer-2:
    <<: *sequencer
    environment:
      <<: *environment
      ESPRESSO_SEQUENCER_PEER_ADDRESS: sequencer-2:20020
    ports: ["127.0.0.1:20002:20001"]
    volumes: ["sequencer-2:/state"]
  sequencer-3:
    <<: *sequencer
    environment:
      <<: *environment
      ESPRESSO_SEQUENCER_PEER_ADDRESS: sequencer-3:20020
    ports: ["127.0.0.1:20003:20001"]
    volumes: ["sequencer-3:/state"]
  sequencer-4:
    <<: *sequencer
    environment:
      <<: *environment
      ESPRESSO_SEQUENCER_PEER_ADDRESS: sequencer-4:20020
    ports: ["127.0.0.1:20004:20001"]
    volumes: ["sequencer-4:/state"]
  sequencer-5:
    <<: *sequencer
    environment:
      <<: *environment
      ESPRESSO_SEQUENCER_PEER_ADDRESS: sequencer-5:20020
    ports: ["127.0.0.1:20005:20001"]
    volumes: ["sequencer-5:/state"]

volumes:
  cdn-server:
  sequencer-1:
  sequencer-2:
  sequencer-3:
  sequencer-4:
  sequencer-5:
