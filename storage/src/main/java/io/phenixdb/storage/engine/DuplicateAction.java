package io.phenixdb.storage.engine;

/** What an insert does if a row has its key already. */
public enum DuplicateAction {
  /** It fails. */
  FAIL,
  /** ON CONFLICT DO NOTHING. */
  SKIP,
  /** ON CONFLICT DO UPDATE. */
  UPDATE
}
