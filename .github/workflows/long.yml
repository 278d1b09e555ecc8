name: Long tests

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - uses: ./.github/actions/newest
      - name: Install MongoDB
        # Only mongod goes on the PATH: the environment also has its own Python and OpenSSL.
        run: |
          "$CONDA/bin/conda" create -y -q -p "$RUNNER_TEMP/mongodb" --override-channels -c conda-forge mongodb
          sudo ln -s "$RUNNER_TEMP/mongodb/bin/mongod" /usr/local/bin/mongod
      - run: sudo apt-get install -y --no-install-recommends patroni python3-etcd
      - run: npm ci
      # The release set, and then a sample of the further units.
      - run: npm run -s test:long -- --shard "$SHARD" --budget 3h
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
