# Add this to compose.yaml or compose.proxy.yaml on each host of a cluster. The nodes use TLS with their own CA.
services:
  dchat:
    environment:
      DCHAT_ADDRESS: ${DCHAT_ADDRESS:?set it in .env to the IP address at which the other hosts reach this one}
    ports:
      - ${DCHAT_BIND:-${DCHAT_ADDRESS:-127.0.0.1}}:10000:10000
      - ${DCHAT_BIND:-${DCHAT_ADDRESS:-127.0.0.1}}:11000:11000
