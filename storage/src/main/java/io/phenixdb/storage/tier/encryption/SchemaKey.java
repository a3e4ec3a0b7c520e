package io.phenixdb.storage.tier.encryption;

import org.jspecify.annotations.Nullable;

/**
 * The stored data key of a schema, split into two parts that are useless alone. Its components are
 * members of ENCRYPTION.json: renaming one changes the format.
 *
 * @param schema whose rows it encrypts
 * @param part the file with the other part, which goes when the key is destroyed; null from then on
 * @param key one part, wrapped by the master key
 * @param isDoomed whether a commit was about to destroy it: if the schema is gone, so must be the
 *     key
 */
record SchemaKey(String schema, @Nullable String part, WrappedKey key, boolean isDoomed) {

  /** The key of a schema that is not being dropped. */
  SchemaKey(String schema, String part, WrappedKey key) {
    this(schema, part, key, false);
  }

  /** Its number in the database. */
  int id() {
    return (int) key.id();
  }

  /** Whether the schema was dropped and the key with it. */
  boolean isDestroyed() {
    return part == null;
  }

  /** What is left of it. */
  SchemaKey destroyed() {
    return new SchemaKey(schema, null, new WrappedKey(key.id(), "", ""), false);
  }

  SchemaKey doomed() {
    return new SchemaKey(schema, part, key, true);
  }

  SchemaKey spared() {
    return new SchemaKey(schema, part, key, false);
  }
}
