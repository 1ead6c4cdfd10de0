# Starts Netsplit in each way that the README and docs/hosting.md describe.
name: Start

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: start-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  clone:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-latest]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      # The runner ends the server with the job.
      - name: npm start installs, builds, prints its links and serves the pages
        timeout-minutes: 10
        run: |
          touch start.log
          npm start >> start.log 2>&1 &
          server=$!
          until grep -q '^Teach ' start.log; do
            kill -0 "$server" || exit 1
            sleep 1
          done
          curl --fail --silent --show-error http://127.0.0.1:4000/health
          grep -E '^Teach +http://.+/r/[A-Z0-9]+/teach#.' start.log
          room=$(grep -E '^Join +http://' start.log | grep -Eo '/r/[A-Z0-9]+')
          curl --fail --silent --show-error "http://127.0.0.1:4000$room" | grep '<script'
      - if: always()
        run: cat start.log

  container:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build --tag netsplit .
      - name: It becomes healthy at the port that PORT names, and isn't root
        timeout-minutes: 2
        run: |
          docker run --detach --name netsplit --read-only --env PORT=8080 --publish 127.0.0.1:8080:8080 netsplit
          health() { docker inspect --format '{{.State.Health.Status}}' netsplit; }
          while [ "$(health)" = starting ]; do sleep 1; done
          [ "$(health)" = healthy ]
          [ "$(docker exec netsplit id -u)" != 0 ]
          curl --fail --silent --show-error http://127.0.0.1:8080/ | grep '<script'
      - name: It ends cleanly on SIGTERM, and still has its rooms after a restart
        run: |
          room=$(curl --fail --silent --show-error --request POST http://127.0.0.1:8080/rooms | jq --raw-output .code)
          docker stop -t 5 netsplit
          [ "$(docker inspect --format '{{.State.ExitCode}}' netsplit)" = 0 ]
          docker start netsplit
          curl --fail --silent --show-error --retry 5 --retry-all-errors "http://127.0.0.1:8080/rooms/$room"
      - if: always()
        run: docker logs netsplit

  compose:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    env:
      # Caddy signs the certificate for such a name itself.
      DOMAIN: netsplit.localhost
      TURN_SECRET: only-for-this-test
      COMPOSE_PROFILES: redis
      REDIS_URL: redis://redis
      SERVERS: 2
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker compose up --build --wait
      - name: Caddy serves the pages through https, and hides the metrics
        run: |
          curl --insecure --fail --silent --show-error --retry 5 --retry-all-errors "https://$DOMAIN/" | grep '<script'
          [ "$(curl --insecure --silent --write-out '%{http_code}' "https://$DOMAIN/metrics")" = 403 ]
          docker compose logs netsplit | grep "Teach  https://$DOMAIN/r/"
      - name: coturn relays between two clients that know the secret
        timeout-minutes: 2
        run: |
          # coturn takes a few seconds to start.
          until docker compose exec -T coturn turnutils_uclient -y -c -W "$TURN_SECRET" 203.0.113.2 > relay.log; do sleep 1; done
          grep 'Total lost packets 0 ' relay.log
      - if: always()
        run: docker compose logs
