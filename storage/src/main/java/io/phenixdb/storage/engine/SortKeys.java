package io.phenixdb.storage.engine;

/**
 * Computes the sort keys of collations. The executor, which has ICU, provides it as a service.
 * Thread-safe.
 */
public interface SortKeys {
  /** Bytes that are equal for the texts that a nondeterministic collation of a locale equates. */
  byte[] of(String locale, String text);
}
