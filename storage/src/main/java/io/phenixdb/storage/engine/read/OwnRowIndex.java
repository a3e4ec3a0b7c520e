package io.phenixdb.storage.engine.read;

/** An index over the uncommitted rows of one transaction, which grows with them. */
public interface OwnRowIndex {
  /** Adds rows of a table. Each row is added once, and stays in the index if it is deleted. */
  void add(long tableId, UncommittedRows rows);
}
