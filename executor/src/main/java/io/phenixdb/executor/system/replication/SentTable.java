package io.phenixdb.executor.system.replication;

import io.phenixdb.executor.system.postgres.SentRelation;
import io.phenixdb.storage.engine.PublishedTable;

/** What a stream derives from the shape of a table, once for all commits that have it. */
record SentTable(PublishedTable.Shape shape, SentRelation relation, RowTexts texts) {}
