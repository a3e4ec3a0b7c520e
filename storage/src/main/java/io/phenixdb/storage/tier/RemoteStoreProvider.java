package io.phenixdb.storage.tier;

import io.phenixdb.storage.engine.RemoteOptions;

/**
 * Knows one kind of object store; found by {@link java.util.ServiceLoader}. Its constructor and
 * {@link #scheme} must be cheap, because they run in every lookup of a provider.
 */
public interface RemoteStoreProvider {

  /** What locations begin with, such as {@code s3}. */
  String scheme();

  /**
   * Opens a store over all objects below a location; no request is made before the first use.
   *
   * @param location such as {@code s3://bucket/prefix}
   * @throws io.phenixdb.storage.error.DatabaseException 22023 when the location means nothing
   */
  RemoteStore open(String location, RemoteOptions options);
}
