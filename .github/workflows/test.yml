name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run lint

  test:
    runs-on: ubuntu-latest
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Install Redis and nginx, for the tests of several servers
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends redis-server nginx
      - name: Install WebKit, and a display for it
        run: sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb
      - name: Install coturn, whose client tests the relay
        run: |
          sudo apt-get install --yes --no-install-recommends coturn
          sudo systemctl stop coturn
      - run: npm ci
      - run: npm test
      - run: npm run test:more
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results
          path: test-results/
