# The users' default path: the official images in a current Docker engine, on both architectures.
name: Containers
on:
  push:
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: '17 4 * * 1' # The images and the engine change without a commit of ours.

permissions:
  contents: read

jobs:
  official-images:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-26.04, ubuntu-26.04-arm] # These have Docker 29; the images of 24.04 have 28.
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: .ci/containers-smoke
