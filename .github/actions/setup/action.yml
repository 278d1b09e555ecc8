name: Set up the runner
description: Installs Node and the system packages, and lets the runner's user create namespaces.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        cache: npm
    - name: Install system packages
      shell: bash
      # The tests start their own servers, so policy-rc.d keeps apt from starting any.
      run: |
        printf '#!/bin/sh\nexit 101\n' | sudo tee /usr/sbin/policy-rc.d >/dev/null
        sudo chmod +x /usr/sbin/policy-rc.d
        sudo .ci/install
    - name: Allow unprivileged user namespaces
      shell: bash
      run: |
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
        sudo modprobe -a veth bridge nf_tables nf_nat
