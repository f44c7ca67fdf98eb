package quorumbook.broken.bench;

import quorumbook.repl.cli.bench.Comparison;

record UsesABenchmark(Comparison comparison) {}
