package quorumbook.broken.legacy;

import quorumbook.labs.legacy.StoredHistories;

record UsesLegacyJudges(StoredHistories histories) {}
