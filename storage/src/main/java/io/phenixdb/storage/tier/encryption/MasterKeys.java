package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import org.jspecify.annotations.Nullable;

/**
 * A provider of master keys. It wraps data keys with the newest one, and unwraps with any of them.
 * Thread-safe.
 */
interface MasterKeys {
  /** Where they are, as {@code encryption_key} names it. */
  String location();

  /**
   * Wraps a data key with the newest master key.
   *
   * @throws DatabaseException 58030 when they cannot be asked
   */
  WrappedKey wrap(DataKey key);

  /**
   * Opens a wrapped key.
   *
   * @throws DatabaseException 55000 naming the master key that is missing, or saying that the one
   *     there is another; 58030 when they cannot be asked
   */
  DataKey unwrap(WrappedKey key);

  /** Where the parts of schemas' keys are, or will be; null if no location is configured. */
  @Nullable KeyParts parts();

  /** Instructions for creating a newer master key. */
  String howToAdd();
}
