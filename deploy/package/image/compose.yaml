# Three nodes, each with an embedded proxy, and three sentinels. Clients can use any port from 6379 to 6381.
#
#   printf 'CONTROL_SECRET=%s\nPASSWORD=%s\n' "$(openssl rand -hex 32)" "$(openssl rand -hex 24)" >.env
#   podman compose up          (or docker compose up)
#
# Sentinel clients ask for the master `vedette`. For another name, add DATABASE_NAME to .env before the first start.
x-process: &process
  image: vedette
  # To also start at boot with podman, run `systemctl enable podman-restart`.
  restart: always
  read_only: true
  # On shutdown, a node hands over its masters and saves its data.
  stop_grace_period: 2m
  environment:
    VEDETTE_CONTROL_SECRET: ${CONTROL_SECRET:?must be set to a random string of at least 32 characters}
    VEDETTE_PASSWORD: ${PASSWORD:?must be set to the password for clients}
    # For `vedette status --config` in a container, because the image's files have the default name.
    VEDETTE_DATABASE: ${DATABASE_NAME:-vedette}

services:
  node-1:
    <<: *process
    hostname: node-1
    command: [node, --config, /etc/vedette/node.conf, --name, node-1, --announce-host, node-1, --bind, "*",
              --include, /dev/shm/vedette-password.conf, --proxy-port, "6379", --proxy-protected-mode, "yes",
              --database, "${DATABASE_NAME:-vedette}", --proxy-replica-port, "6390",
              --confirm-writes, in-sync, --sentinels, "sentinel-1:7200", "sentinel-2:7200", "sentinel-3:7200"]
    ports: ["6379:6379"]
    volumes: ["node-1:/var/lib/vedette", "crash-records:/run/vedette-crash-records"]
  node-2:
    <<: *process
    hostname: node-2
    command: [node, --config, /etc/vedette/node.conf, --name, node-2, --announce-host, node-2, --bind, "*",
              --include, /dev/shm/vedette-password.conf, --proxy-port, "6379", --proxy-protected-mode, "yes",
              --database, "${DATABASE_NAME:-vedette}", --proxy-replica-port, "6390",
              --confirm-writes, in-sync, --sentinels, "sentinel-1:7200", "sentinel-2:7200", "sentinel-3:7200"]
    ports: ["6380:6379"]
    volumes: ["node-2:/var/lib/vedette", "crash-records:/run/vedette-crash-records"]
  node-3:
    <<: *process
    hostname: node-3
    command: [node, --config, /etc/vedette/node.conf, --name, node-3, --announce-host, node-3, --bind, "*",
              --include, /dev/shm/vedette-password.conf, --proxy-port, "6379", --proxy-protected-mode, "yes",
              --database, "${DATABASE_NAME:-vedette}", --proxy-replica-port, "6390",
              --confirm-writes, in-sync, --sentinels, "sentinel-1:7200", "sentinel-2:7200", "sentinel-3:7200"]
    ports: ["6381:6379"]
    volumes: ["node-3:/var/lib/vedette", "crash-records:/run/vedette-crash-records"]
  sentinel-1:
    <<: *process
    hostname: sentinel-1
    command: [sentinel, --config, /etc/vedette/sentinel.conf, --name, sentinel-1, --announce-ip, sentinel-1, --bind, "*",
              --database, "${DATABASE_NAME:-vedette}",
              --quorum, "2", --nodes, "3", --replicas, "2", --sentinels, "sentinel-1:7200", "sentinel-2:7200", "sentinel-3:7200"]
    healthcheck: {test: [CMD, vedette, ping, "26379"]}
    volumes: ["sentinel-1:/var/lib/vedette", "crash-records:/run/vedette-crash-records"]
  sentinel-2:
    <<: *process
    hostname: sentinel-2
    command: [sentinel, --config, /etc/vedette/sentinel.conf, --name, sentinel-2, --announce-ip, sentinel-2, --bind, "*",
              --database, "${DATABASE_NAME:-vedette}",
              --quorum, "2", --nodes, "3", --replicas, "2", --sentinels, "sentinel-1:7200", "sentinel-2:7200", "sentinel-3:7200"]
    healthcheck: {test: [CMD, vedette, ping, "26379"]}
    volumes: ["sentinel-2:/var/lib/vedette", "crash-records:/run/vedette-crash-records"]
  sentinel-3:
    <<: *process
    hostname: sentinel-3
    command: [sentinel, --config, /etc/vedette/sentinel.conf, --name, sentinel-3, --announce-ip, sentinel-3, --bind, "*",
              --database, "${DATABASE_NAME:-vedette}",
              --quorum, "2", --nodes, "3", --replicas, "2", --sentinels, "sentinel-1:7200", "sentinel-2:7200", "sentinel-3:7200"]
    healthcheck: {test: [CMD, vedette, ping, "26379"]}
    volumes: ["sentinel-3:/var/lib/vedette", "crash-records:/run/vedette-crash-records"]

volumes:
  node-1:
  node-2:
  node-3:
  sentinel-1:
  sentinel-2:
  sentinel-3:
  # Lets a restarted node prove that it has lost no write. A tmpfs volume is emptied when its last container stops, so the
  # sentinels mount it too.
  crash-records:
    driver_opts: {type: tmpfs, device: tmpfs, o: "mode=1777"}
