package quorumbook.broken.bench;

import quorumbook.repl.cli.bench.BenchmarkSuite;

record UsesABenchmark(BenchmarkSuite comparison) {}
