package quorumbook.broken.bench;

import quorumbook.repl.bench.Comparison;

record UsesABenchmark(Comparison comparison) {}
