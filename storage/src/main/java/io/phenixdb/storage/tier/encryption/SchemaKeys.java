package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the keys of schemas, and destroys them on request. A key outlives its schema, so that
 * backups stay readable, and serves the next schema of the name. Thread-safe.
 *
 * <ol>
 *   <li>A schema gets a key before the commit that creates it is logged. If that fails, the key
 *       waits for the next schema of the name.
 *   <li>Before the commit that destroys a key is logged, the key is noted as doomed. Once the
 *       commit is durable, the part of the key that is kept beside the master key is destroyed,
 *       then the key is noted as gone. After a crash in between, the next opening completes or
 *       undoes the change, depending on whether the schema exists.
 * </ol>
 *
 * <p>The default schema cannot be dropped and temporary ones hold nothing that lasts: they have the
 * key that all share.
 */
public final class SchemaKeys {
  private static final Logger LOGGER = LoggerFactory.getLogger(SchemaKeys.class);

  private final @Nullable FolderKeys keys;

  /** Those of a folder; null for a plain one, whose schemas have none. */
  SchemaKeys(@Nullable FolderKeys keys) {
    this.keys = keys;
  }

  private static boolean wantsKey(String schema) {
    return !schema.equals(Catalog.DEFAULT_SCHEMA)
        && !schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX);
  }

  /**
   * Makes the keys that a commit needs, before it is logged.
   *
   * @return to be run when the commit is durable, and only then; null when there is nothing to do
   * @throws DatabaseException when there can be no key: nothing has changed then
   */
  public @Nullable Runnable prepare(List<CatalogChange> changes) {
    return prepare(changes, SchemaKeys::add);
  }

  /**
   * The same for a commit of the leader, which a follower cannot refuse. When the master key is out
   * of reach, a new schema shares the key of the database until the next opening.
   */
  public @Nullable Runnable prepareReplicated(List<CatalogChange> changes) {
    return prepare(changes, SchemaKeys::addIfPossible);
  }

  private static boolean addIfPossible(FolderKeys of, String schema) {
    try {
      return add(of, schema);
    } catch (DatabaseException e) {
      LOGGER.warn(
          "schema {} shares the key of the database until this node is restarted: {}",
          schema,
          e.getMessage());
      return false;
    }
  }

  private @Nullable Runnable prepare(
      List<CatalogChange> changes, BiPredicate<FolderKeys, String> addKey) {
    FolderKeys of = keys;
    if (of == null) {
      return null;
    }
    Set<String> dropped = new HashSet<>();
    List<SchemaKey> doomed = new ArrayList<>();
    synchronized (of) {
      for (CatalogChange change : changes) {
        if (change instanceof CatalogChange.DropSchema drop && !drop.destroysKey()) {
          spare(of, drop.name());
        } else if (change instanceof CatalogChange.DropSchema drop) {
          takePossession(of); // The opening may have had no room for it.
          dropped.add(drop.name());
          doomed.addAll(doom(of, drop.name()));
        } else if (change instanceof CatalogChange.CreateSchema create
            && wantsKey(create.name())
            && (dropped.contains(create.name()) || !of.data().hasKey(create.name()))) {
          var unused = addKey.test(of, create.name());
        }
      }
    }
    return doomed.isEmpty() ? null : () -> destroy(of, doomed);
  }

  /** Notes that the keys of a schema are about to go. */
  private static List<SchemaKey> doom(FolderKeys of, String schema) {
    List<SchemaKey> doomed =
        of.file().schemaKeys().stream()
            .filter(key -> key.schema().equals(schema) && !key.isDestroyed())
            .map(SchemaKey::doomed)
            .toList();
    if (!doomed.isEmpty()) {
      replace(of, doomed);
    }
    return doomed;
  }

  /** A failed commit may have doomed a key, which an opening without its schema would destroy. */
  private static void spare(FolderKeys of, String schema) {
    List<SchemaKey> spared =
        of.file().schemaKeys().stream()
            .filter(key -> key.schema().equals(schema) && key.isDoomed())
            .map(SchemaKey::spared)
            .toList();
    if (!spared.isEmpty()) {
      replace(of, spared);
    }
  }

  /** Puts keys in place of those with the same numbers. */
  private static void replace(FolderKeys of, List<SchemaKey> changed) {
    Map<Integer, SchemaKey> byId = new HashMap<>();
    changed.forEach(key -> byId.put(key.id(), key));
    synchronized (of) {
      List<SchemaKey> all =
          of.file().schemaKeys().stream().map(key -> byId.getOrDefault(key.id(), key)).toList();
      of.replace(was -> was.with(all, home(of.folder())));
    }
  }

  /** Gives a schema a new key; false where there is no place to keep a part of it. */
  private static boolean add(FolderKeys of, String schema) {
    MasterKeys masterKeys = MasterKeySources.open(of.location());
    KeyParts parts = masterKeys.parts();
    if (parts == null) {
      LOGGER.info("schema {} shares the key of the database: no folder was named", schema);
      return false;
    }
    byte[] part = DataKey.randomBytes(DataKey.BYTES);
    String name;
    try {
      name = parts.add(part);
    } catch (IOException e) {
      LOGGER.warn(
          "schema {} shares the key of the database: {} cannot be written to ({})",
          schema,
          parts.folder(),
          e.toString());
      return false;
    }
    synchronized (of) {
      int id =
          1
              + Math.max(
                  of.data().shared().id(),
                  of.file().schemaKeys().stream().mapToInt(SchemaKey::id).max().orElse(0));
      DataKey key = DataKey.random(id);
      SchemaKey added = new SchemaKey(schema, name, masterKeys.wrap(key.combined(part)));
      List<SchemaKey> all = new ArrayList<>(of.file().schemaKeys());
      all.add(added);
      of.replace(was -> was.with(all, home(of.folder())));
      of.data().add(schema, key);
    }
    return true;
  }

  private static String home(Path folder) {
    return folder.toAbsolutePath().normalize().toString();
  }

  private static void destroy(FolderKeys of, List<SchemaKey> doomed) {
    try {
      KeyParts parts = Objects.requireNonNull(MasterKeySources.open(of.location()).parts());
      for (SchemaKey key : doomed) {
        if (key.part() != null) {
          parts.destroy(key.part());
        }
        of.data().retire(key.schema(), key.id());
      }
      replace(of, doomed.stream().map(SchemaKey::destroyed).toList());
    } catch (IOException | DatabaseException e) {
      // The schema is dropped all the same.
      LOGGER.error(
          "the key of dropped schema {} is not destroyed yet; the next opening tries again: {}",
          doomed.getFirst().schema(),
          e.toString());
    }
  }

  /**
   * Reconciles keys and schemas, once an opening knows the committed schemas: destroys the doomed
   * keys of dropped ones, and creates the missing ones.
   *
   * @return whether a schema has a key that it had not before, so that older files have another one
   */
  public boolean agree(Set<String> schemas) {
    FolderKeys of = keys;
    if (of == null) {
      return false;
    }
    takePossession(of);
    KeyParts parts = new KeyParts(Path.of(of.partsFolder()));
    of.file().schemaKeys().stream()
        .flatMap(key -> Stream.ofNullable(key.part()))
        .forEach(parts::makePrivate);
    List<SchemaKey> doomed =
        of.file().schemaKeys().stream()
            .filter(key -> key.isDoomed() && !schemas.contains(key.schema()))
            .toList();
    if (!doomed.isEmpty()) {
      destroy(of, doomed);
    }
    boolean added = false;
    for (String schema : schemas) {
      if (wantsKey(schema) && !of.data().hasKey(schema)) {
        if (of.file().schemaKeys().stream().anyMatch(key -> key.schema().equals(schema))) {
          LOGGER.warn(
              "{}: schema {} was dropped after this copy was made, and its key destroyed; its tables"
                  + " are empty",
              of.folder(),
              schema);
        }
        added |= add(of, schema);
      }
    }
    return added;
  }

  /** A copy of a directory must not destroy the keys of the other one. */
  private static void takePossession(FolderKeys of) {
    String home = of.file().home();
    String here = home(of.folder());
    if (home != null && !home.equals(here)) {
      EncryptionFile file =
          isInUse(of, Path.of(home))
              ? copied(of, of.file(), here)
              : of.file().with(of.file().schemaKeys(), here);
      of.replace(was -> file);
    }
  }

  /** Whether another folder needs the same parts: this one was copied, not moved. */
  private static boolean isInUse(FolderKeys of, Path home) {
    if (!EncryptionFile.exists(of.disk(), home)) {
      return false;
    }
    Set<String> parts = new HashSet<>();
    of.file().schemaKeys().stream().map(SchemaKey::part).forEach(parts::add);
    parts.remove(null);
    return EncryptionFile.read(of.disk(), home).schemaKeys().stream()
        .anyMatch(key -> parts.contains(key.part()));
  }

  /**
   * What a copy of a folder has for a file: the same keys, divided in another way, so that each
   * copy can destroy its own.
   */
  static EncryptionFile copied(FolderKeys of, EncryptionFile file, String directory) {
    List<SchemaKey> own = new ArrayList<>();
    MasterKeys masterKeys = MasterKeySources.open(of.location());
    KeyParts parts = masterKeys.parts();
    for (SchemaKey key : file.schemaKeys()) {
      if (key.isDestroyed() || parts == null) {
        own.add(key);
        continue;
      }
      String former = of.formerPart(key.schema());
      byte[] kept = former == null ? null : parts.read(former, key.schema());
      byte[] part = kept == null ? DataKey.randomBytes(DataKey.BYTES) : kept;
      DataKey whole = of.data().get(key.id(), EncryptionFile.NAME);
      try {
        String name = former == null || kept == null ? parts.add(part) : former;
        own.add(new SchemaKey(key.schema(), name, masterKeys.wrap(whole.combined(part))));
      } catch (IOException e) {
        throw DiskFailure.of("cannot write to " + parts.folder(), e);
      }
    }
    return file.with(own, directory);
  }
}
