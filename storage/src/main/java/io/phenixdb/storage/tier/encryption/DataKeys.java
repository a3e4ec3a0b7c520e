package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The available data keys of a database: one for shared data, and those of schemas. A destroyed key
 * stays in memory until the process ends, for readers with older snapshots. Thread-safe.
 */
final class DataKeys {
  private static final String FORGOTTEN = "(forgotten)";

  private final DataKey shared;
  private final Map<Integer, DataKey> all;
  private final Map<String, DataKey> ofSchemas = new ConcurrentHashMap<>();

  /** The schemas whose keys were destroyed, by the numbers of these. */
  private final Map<Integer, String> destroyed;

  private volatile FileOwners owners = FileOwners.NONE;

  /** A folder whose files all get the shared key, or null. */
  private volatile @Nullable Path sharedFolder;

  /**
   * The keys of a database without those of schemas.
   *
   * @param keys at least one; what is new is sealed with the last one
   */
  DataKeys(List<DataKey> keys) {
    this.all = new ConcurrentHashMap<>();
    this.destroyed = new ConcurrentHashMap<>();
    keys.forEach(key -> all.put(key.id(), key));
    this.shared = keys.getLast();
  }

  private DataKeys(DataKeys of) {
    this.all = of.all;
    this.destroyed = of.destroyed;
    this.shared = of.shared;
  }

  /**
   * Has the files of a folder sealed with the shared key, and returns a view that seals nothing
   * with another.
   */
  DataKeys sharedIn(Path folder) {
    sharedFolder = folder;
    return new DataKeys(this);
  }

  /** The key of what is of no schema, or of one without a key. */
  DataKey shared() {
    return shared;
  }

  /** Has rows of a schema sealed with a key of their own from now on. */
  void add(String schema, DataKey key) {
    all.put(key.id(), key);
    ofSchemas.put(schema, key);
  }

  /** Records that a key was destroyed, so that its data is unreadable. */
  void addDestroyed(int id, String schema) {
    destroyed.put(id, schema);
  }

  /**
   * Stops encrypting new data with the key of a schema, unless the schema already has another key.
   */
  void retire(String schema, int id) {
    ofSchemas.computeIfPresent(schema, (name, key) -> key.id() == id ? null : key);
  }

  /** Whether rows of a schema have a key of their own. */
  boolean hasKey(String schema) {
    return ofSchemas.containsKey(schema);
  }

  /** The schemas that have keys, by name. */
  List<String> schemas() {
    return ofSchemas.keySet().stream().sorted().toList();
  }

  /** The key for new rows of a schema. */
  DataKey ofSchema(String schema) {
    return ofSchemas.getOrDefault(schema, shared);
  }

  /** Tells from now on which files are of which schema. */
  void owners(FileOwners known) {
    owners = known;
  }

  /** The key for a new file. */
  DataKey ofFile(Path file) {
    String schema =
        sharedFolder != null && file.startsWith(sharedFolder) ? null : owners.schemaOf(file);
    return schema == null ? shared : ofSchema(schema);
  }

  /** The key for new rows of a table. */
  DataKey ofTable(long id) {
    String schema = owners.schemaOf(id);
    return schema == null ? shared : ofSchema(schema);
  }

  /** The schema whose key a number means, if it was destroyed; else null. */
  @Nullable String lostSchema(int id) {
    if (all.containsKey(id)) {
      return null;
    }
    // Of those that were destroyed longest ago the names are forgotten.
    boolean wasGiven = destroyed.keySet().stream().anyMatch(later -> later > id);
    return destroyed.getOrDefault(id, wasGiven ? FORGOTTEN : null);
  }

  /** Whether any key was destroyed before this process began. */
  boolean hasLost() {
    return destroyed.keySet().stream().anyMatch(id -> !all.containsKey(id));
  }

  /**
   * A key by its number.
   *
   * @param what was sealed with it
   * @throws DatabaseException 55000 when it was destroyed, XX001 when there never was one
   */
  DataKey get(int id, Object what) {
    DataKey key = all.get(id);
    if (key != null) {
      return key;
    }
    String schema = lostSchema(id);
    if (schema != null) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          what + " is of schema " + schema + ", which was dropped; its key is destroyed for good");
    }
    throw new DatabaseException(
        SqlState.DATA_CORRUPTED,
        what
            + " is encrypted with data key "
            + id
            + ", which "
            + EncryptionFile.NAME
            + " does not have; restore that file from a backup");
  }
}
