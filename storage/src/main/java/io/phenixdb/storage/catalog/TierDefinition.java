package io.phenixdb.storage.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A user-defined tier: a folder for rows that are kept like those of COLD.
 *
 * @param id unique among all catalog objects, never used again
 * @param name in lower case, of letters, digits and underscores
 * @param location the folder, an absolute path, or the address of an object store
 * @param mirror how its rows are kept for others too, or null
 * @param plainMirror whether the mirror was asked for while the database was encrypted: a mirror is
 *     plain text all the same
 */
public record TierDefinition(
    long id, String name, String location, @Nullable TierMirror mirror, boolean plainMirror) {

  /** A tier whose mirror, if any, was asked for in a plain database. */
  public TierDefinition(long id, String name, String location, @Nullable TierMirror mirror) {
    this(id, name, location, mirror, false);
  }

  /** The same when it was asked for in an encrypted one. */
  public TierDefinition withPlainMirror() {
    return new TierDefinition(id, name, location, mirror, mirror != null);
  }

  /** The location of its rows. */
  public TierPlace place() {
    return new TierPlace(Tier.COLD, name + TierPlace.BEFORE_ID + id);
  }
}
