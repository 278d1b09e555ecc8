# Grades a class in three parts on GitHub Actions. Copy it to .github/workflows/.
on: workflow_dispatch
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy: { matrix: { number: [1, 2, 3] } }
    steps:
      - uses: actions/checkout@v7
      - run: sudo apt-get install -y bubblewrap && sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0 && npm ci
      # Exit code 2: some items need manual review.
      - run: npx --no-install ordeal grade submissions/* --shard ${{ matrix.number }}/3 --out shards/${{ matrix.number }} || [ $? = 2 ]
      - uses: actions/upload-artifact@v7
        with: { name: 'shard-${{ matrix.number }}', path: 'shards/${{ matrix.number }}' }
  merge:
    needs: shard
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { path: shards }
      - run: npm ci
      - run: npx --no-install ordeal grade merge shards/* || [ $? = 2 ]
      - uses: actions/upload-artifact@v7
        with: { name: grades, path: grades }
