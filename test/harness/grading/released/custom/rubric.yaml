title: Old wording
model: quorum
options: { r: 2, w: 2 }
seeds: { public: [1, 2] }
items:
  - { id: starts, title: It answers, points: 1, tests: [write-and-read] }
  - {
      id: durable,
      title: It remembers,
      points: 3,
      tests: [forgets-after-kill],
      requires: [starts],
      hints: [fsync],
    }
  - {
      id: faults,
      title: Faults,
      points: 2,
      random: { runs: 1, seconds: 3, faults: [partition] },
      guarantee: regular,
    }
