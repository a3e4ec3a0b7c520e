package io.phenixdb.storage.engine;

/** What a change of placement does about the open transactions that it would abort. */
public enum OpenTransactions {
  /** It waits briefly for them to end, and otherwise fails with 55P03 and changes nothing. */
  SPARE,
  /** It takes place in any case. */
  ABORT
}
