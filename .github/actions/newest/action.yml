name: Install the newest tools
description: Installs unpinned Node, Go, Java, Rust, gdb, and Python with gevent in a uv environment, for test/long/newest.ts.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        tools="$RUNNER_TEMP/newest"
        "$CONDA/bin/conda" create -y -q -p "$tools" --override-channels -c conda-forge nodejs python go-nocgo openjdk gdb rust uv
        "$tools/bin/uv" venv --python "$tools/bin/python3" "$tools-venv"
        "$tools/bin/uv" pip install --python "$tools-venv" gevent flask requests aiohttp fastapi uvicorn grpcio
        echo "ORDEAL_NEWEST=$tools-venv/bin:$tools/bin" >> "$GITHUB_ENV"
