# Runs every piece of the long tier, which takes too long for every change.
name: Campaigns

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      pieces: ${{ steps.list.outputs.pieces }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - id: list
        run: echo "pieces=$(node test/commands/long.ts --list)" >> "$GITHUB_OUTPUT"

  piece:
    needs: list
    runs-on: ubuntu-latest
    # Each piece stops itself sooner. The longest may take 90 minutes.
    timeout-minutes: 100
    strategy:
      fail-fast: false
      matrix:
        piece: ${{ fromJSON(needs.list.outputs.pieces) }}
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
      - run: npm run test:long -- ${{ matrix.piece }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ matrix.piece }}
          path: test-results/
