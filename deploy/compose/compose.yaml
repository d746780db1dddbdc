# Three members on one host, for evaluation. In production, run each on its own host. The client
# ports are 2379, 22379 and 32379 on 127.0.0.1.
#
#     podman-compose -f deploy/compose/compose.yaml up -d
#
# BALSA_IMAGE       the image (default: balsa:local, see deploy/image/Dockerfile)
# CLIENT_PORT_0..2  override the client ports on the host

x-member: &member
  image: ${BALSA_IMAGE:-balsa:local}
  restart: unless-stopped
  # Longer than a member needs to transfer leadership and drain its requests.
  stop_grace_period: 45s

x-environment: &environment
  BALSA_CLUSTER_NAME: compose
  BALSA_CLUSTER_EXPECTED_VOTERS: "3"

services:
  node-0:
    <<: *member
    environment:
      <<: *environment
      BALSA_NODE_NODE_ID: "1"
      BALSA_NODE_ADVERTISE_ADDR: node-0:2380
      BALSA_CLUSTER_BOOTSTRAP: "true"
      BALSA_CLUSTER_PEERS: 2=node-1:2380,3=node-2:2380
    ports: ["127.0.0.1:${CLIENT_PORT_0:-2379}:2379"]
    volumes: ["data-0:/var/lib/balsa"]
  node-1:
    <<: *member
    environment:
      <<: *environment
      BALSA_NODE_NODE_ID: "2"
      BALSA_NODE_ADVERTISE_ADDR: node-1:2380
      BALSA_CLUSTER_PEERS: 1=node-0:2380,3=node-2:2380
    ports: ["127.0.0.1:${CLIENT_PORT_1:-22379}:2379"]
    volumes: ["data-1:/var/lib/balsa"]
  node-2:
    <<: *member
    environment:
      <<: *environment
      BALSA_NODE_NODE_ID: "3"
      BALSA_NODE_ADVERTISE_ADDR: node-2:2380
      BALSA_CLUSTER_PEERS: 1=node-0:2380,2=node-1:2380
    ports: ["127.0.0.1:${CLIENT_PORT_2:-32379}:2379"]
    volumes: ["data-2:/var/lib/balsa"]

volumes:
  data-0: {}
  data-1: {}
  data-2: {}
