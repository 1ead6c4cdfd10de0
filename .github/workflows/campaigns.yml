# Runs all three tiers of tests with every case and many more seeds, which takes too long for every change.
name: Campaigns

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-latest
    timeout-minutes: 260
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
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
      - run: npm ci
      - run: npm run test:long -- --shard ${{ matrix.shard }}/4
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ matrix.shard }}
          path: test-results/
