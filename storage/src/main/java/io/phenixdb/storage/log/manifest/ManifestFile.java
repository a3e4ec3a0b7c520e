package io.phenixdb.storage.log.manifest;

import io.phenixdb.storage.catalog.CatalogContents;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes MANIFEST.json: three members that identify and verify the file, then the
 * manifest. Stateless.
 */
public final class ManifestFile {
  /** Its name in the database directory. */
  public static final String NAME = "MANIFEST.json";

  /** The format version of an encrypted manifest, whose plaintext has a version of its own. */
  public static final long SEALED_VERSION = 4;

  private static final String FORMAT = "phenixdb";
  private static final long FORMAT_VERSION = 19;

  /** The version of a catalog without any of the members that came with version 19. */
  private static final long EIGHTEENTH_VERSION = 18;

  /** The version of a catalog without groups of shards, which came with version 18. */
  private static final long SEVENTEENTH_VERSION = 17;

  /**
   * The version of a catalog without partial search indexes, text options and sparse indexes, which
   * came with version 17.
   */
  private static final long SIXTEENTH_VERSION = 16;

  /** The version of a catalog without unindexed graphs, which came with version 16. */
  private static final long FIFTEENTH_VERSION = 15;

  /** The version of a catalog without any of the members that came with version 15. */
  private static final long FOURTEENTH_VERSION = 14;

  /** The version of a catalog without shards, which came with version 14. */
  private static final long THIRTEENTH_VERSION = 13;

  /** The version of a catalog without foreign servers and tokens, which came with version 13. */
  private static final long TWELFTH_VERSION = 12;

  /** What a catalog is written as that has no extended type, which came with version 12. */
  private static final long ELEVENTH_VERSION = 11;

  /** What a catalog is written as that has no SET DEFAULT, which came with version 11. */
  private static final long TENTH_VERSION = 10;

  /**
   * What a catalog is written as that has no continuous aggregate or partitions, which came with
   * version 10.
   */
  private static final long NINTH_VERSION = 9;

  /**
   * What a catalog is written as that has no period of a table's own, which came with version 9.
   */
  private static final long EIGHTH_VERSION = 8;

  /** What a catalog is written as that has no table with history, which came with version 8. */
  private static final long SEVENTH_VERSION = 7;

  /** What a catalog is written as that has no full-text index, which came with version 7. */
  private static final long SIXTH_VERSION = 6;

  /** What a catalog is written as that has no RESTRICT, which came with version 6. */
  private static final long FIFTH_VERSION = 5;

  /** What a catalog is written as that has no mirror of a tier, which came with version 5. */
  private static final long THIRD_VERSION = 3;

  /** What a catalog is written as that has no tier in the network, which came with version 3. */
  private static final long SECOND_VERSION = 2;

  /** What a catalog is written as that has nothing which came with version 2. */
  private static final long FIRST_VERSION = 1;

  private ManifestFile() {}

  /** Replaces the manifest of a directory; afterwards it survives a power failure. */
  public static void write(Disk disk, Path directory, Manifest manifest) throws IOException {
    Map<String, Object> body = RecordJson.toJson(manifest);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("format", FORMAT);
    boolean pending = manifest.tables().stream().anyMatch(table -> table.pendingColumns() != null);
    json.put(
        "formatVersion",
        Math.max(pending ? FIFTEENTH_VERSION : FIRST_VERSION, versionOf(manifest.catalog())));
    json.put("crc32c", JsonText.checksum(body));
    json.put("manifest", body);
    DurableFiles.replace(
        disk, directory.resolve(NAME), JsonText.write(json).getBytes(StandardCharsets.UTF_8));
  }

  /** Whether a key or an index is over an array, as each inverted index is. */
  private static boolean hasIndexOverArray(CatalogContents catalog) {
    for (TableDefinition table : catalog.tables()) {
      List<Integer> indexed = new ArrayList<>();
      table.keys().forEach(key -> indexed.addAll(key.columns()));
      catalog.indexes().stream()
          .filter(index -> index.tableId() == table.id())
          .forEach(index -> indexed.addAll(index.columns()));
      if (indexed.stream().anyMatch(each -> table.columns().get(each).type().component() != null)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The oldest version that holds all of a catalog. Readers pass over members that they do not
   * know, so a release without triggers would open a database with some and not run them.
   */
  private static long versionOf(CatalogContents catalog) {
    if (hasMemberOfNineteenthVersion(catalog)) {
      return FORMAT_VERSION;
    }
    if (catalog.sharding() instanceof Sharding sharding && sharding.knowsGroups()) {
      return EIGHTEENTH_VERSION;
    }
    if (Stream.<SearchIndexDefinition>concat(
                catalog.vectorIndexes().stream(), catalog.textIndexes().stream())
            .anyMatch(index -> index.predicate() != null)
        || catalog.textIndexes().stream().anyMatch(index -> index.options() != null)
        || catalog.indexes().stream().anyMatch(IndexDefinition::isSparse)
        || hasRoleOptions(catalog)) {
      return SEVENTEENTH_VERSION;
    }
    if (catalog.graphs().stream().anyMatch(PropertyGraphDefinition::unindexed)) {
      return SIXTEENTH_VERSION;
    }
    if (!catalog.restricted().isEmpty()
        || hasNewKindOfObject(catalog)
        || hasTypeOfFifteenthVersion(catalog)
        || catalog.triggers().stream()
            .anyMatch(trigger ->
                !trigger.disabledPartitions().isEmpty()
                    || trigger.traits().firing() != null
                    || trigger.traits().builtIn() != null)
        || catalog.views().stream().anyMatch(view -> view.sql().equals(ViewDefinition.DERIVED))
        || foreignKeys(catalog)
            .anyMatch(key ->
                key.childDisabled() || key.parentDisabled() || key.sortKeyColumns() != null)) {
      return FIFTEENTH_VERSION;
    }
    if (catalog.sharding() != null) {
      return FOURTEENTH_VERSION;
    }
    if (!catalog.servers().isEmpty() || !catalog.tokens().isEmpty()) {
      return THIRTEENTH_VERSION;
    }
    if (hasExtendedType(catalog)
        || hasInterpretedRoutine(catalog)
        || hasConstraintMode(catalog)
        || hasNestedDomain(catalog)
        || catalog.views().stream().anyMatch(ViewDefinition::barrier)
        || catalog.tables().stream().anyMatch(table -> table.lineage() != null)
        || catalog.tables().stream()
            .anyMatch(table -> table.partitioning() != null && !table.partitioning().isPlain())
        || hasIndexOverArray(catalog)
        || hasAnnotation(catalog)) {
      return TWELFTH_VERSION;
    }
    if (hasAction(catalog, ReferentialAction.SET_DEFAULT)) {
      return ELEVENTH_VERSION;
    }
    if (catalog.tables().stream()
        .anyMatch(table -> table.continuous() != null || table.partitioning() != null)) {
      return TENTH_VERSION;
    }
    if (catalog.tables().stream().anyMatch(table -> table.validTime() != null)) {
      return NINTH_VERSION;
    }
    if (catalog.tables().stream().anyMatch(table -> table.versioning() != null)) {
      return EIGHTH_VERSION;
    }
    if (!catalog.textIndexes().isEmpty()) {
      return SEVENTH_VERSION;
    }
    if (hasAction(catalog, ReferentialAction.RESTRICT)) {
      return SIXTH_VERSION;
    }
    if (catalog.tiers().stream().anyMatch(tier -> tier.mirror() != null)) {
      return FIFTH_VERSION;
    }
    if (catalog.tiers().stream().anyMatch(tier -> tier.location().contains("://"))) {
      return THIRD_VERSION;
    }
    boolean isNewer =
        !catalog.functions().isEmpty()
            || !catalog.triggers().isEmpty()
            || !catalog.tierPolicies().isEmpty()
            || !catalog.tiers().isEmpty()
            || catalog.tables().stream()
                .flatMap(table -> table.columns().stream())
                .anyMatch(column -> column.initial() != null)
            || foreignKeys(catalog).anyMatch(key -> key.onUpdate() != null || key.deferred());
    return isNewer ? SECOND_VERSION : FIRST_VERSION;
  }

  private static boolean hasMemberOfNineteenthVersion(CatalogContents catalog) {
    return catalog.functions().stream().anyMatch(function -> function.traits().looseJson())
        || catalog.textIndexes().stream()
            .anyMatch(index -> index.options() != null && index.options().keepsMarkup())
        || catalog.tables().stream()
            .anyMatch(table ->
                table.unpopulated()
                    || (table.continuous() != null && table.continuous().keepsFinalBuckets())
                    || (table.versioning() != null
                        && table.versioning().recordedStart() != SystemVersioning.ALWAYS));
  }

  private static boolean hasRoleOptions(CatalogContents catalog) {
    List<RoleDefinition.Membership> memberships =
        catalog.roles().stream().flatMap(role -> role.memberOf().stream()).toList();
    return !catalog.defaultPrivileges().isEmpty()
        || catalog.roles().stream().anyMatch(role -> role.options() != null)
        || memberships.stream().anyMatch(each -> each.noInherit() || each.noSet())
        || Stream.of(
                memberships.stream().map(RoleDefinition.Membership::role),
                catalog.grants().stream().map(PrivilegeGrant::grantee),
                catalog.owners().stream().map(ObjectOwner::owner))
            .flatMap(names -> names)
            .anyMatch(name ->
                PredefinedRole.named(name) != null
                    && catalog.roles().stream().noneMatch(role -> role.name().equals(name)));
  }

  /** Whether an owner, a grant or a comment is for a kind of object that version 14 lacks. */
  private static boolean hasNewKindOfObject(CatalogContents catalog) {
    return Stream.concat(
                catalog.owners().stream().map(ObjectOwner::object),
                catalog.grants().stream().map(PrivilegeGrant::object))
            .anyMatch(object -> !object.kind().hasOwnerInOldFormats())
        || catalog.comments().stream().anyMatch(comment -> !comment.kind().isInOldFormats());
  }

  private static boolean hasTypeOfFifteenthVersion(CatalogContents catalog) {
    Set<Long> tableIds =
        catalog.tables().stream().map(TableDefinition::id).collect(Collectors.toSet());
    return Stream.concat(
            catalog.tables().stream()
                .flatMap(table -> table.columns().stream())
                .map(ColumnDefinition::type),
            catalog.types().stream().map(TypeDefinition::type))
        .flatMap(DataType::parts)
        .anyMatch(type ->
            tableIds.contains(type.definedId())
                || (type.extension() != null && type.extension().needsManifest15()));
  }

  private static boolean hasExtendedType(CatalogContents catalog) {
    return Stream.concat(
            catalog.tables().stream()
                .flatMap(table -> table.columns().stream())
                .map(ColumnDefinition::type),
            catalog.types().stream().map(TypeDefinition::type))
        .flatMap(DataType::parts)
        .anyMatch(type -> type.extension() != null);
  }

  /**
   * Whether a function or a trigger has a property, or an overload, that an older release would
   * lose.
   */
  private static boolean hasInterpretedRoutine(CatalogContents catalog) {
    return catalog.functions().stream()
            .anyMatch(function ->
                function.options() != null
                    || function.parameters().stream().anyMatch(each -> each.mode() != null))
        || catalog.functions().stream().map(FunctionDefinition::name).distinct().count()
            < catalog.functions().size()
        || catalog.owners().stream()
            .anyMatch(owner -> owner.object().kind() == SecuredObject.Kind.FUNCTION)
        || catalog.grants().stream().anyMatch(grant -> grant.privilege() == Privilege.EXECUTE)
        || catalog.triggers().stream()
            .anyMatch(trigger ->
                trigger.options() != null
                    || trigger.events().contains(TriggerDefinition.Event.TRUNCATE));
  }

  /** Whether a domain is that of elements, of a field or of another domain, or is not validated. */
  private static boolean hasNestedDomain(CatalogContents catalog) {
    return catalog.types().stream()
        .anyMatch(type ->
            type.baseId() != 0
                || type.checks().stream().anyMatch(CheckDefinition::notValid)
                || catalog.tables().stream()
                    .flatMap(table -> table.columns().stream())
                    .anyMatch(column ->
                        column.domainId() == type.id() && type.dimensionsAbove(column.type()) > 0));
  }

  /** Whether there is a comment, a collation, a SERIAL column, or an option of a key or index. */
  private static boolean hasAnnotation(CatalogContents catalog) {
    return catalog.vectorIndexes().stream()
            .anyMatch(index ->
                catalog.tables().stream()
                    .anyMatch(table ->
                        table.id() == index.tableId()
                            && table.columns().get(index.column()).isHidden()))
        || !catalog.comments().isEmpty()
        || !catalog.collations().isEmpty()
        || catalog.indexes().stream()
            .anyMatch(index -> index.options() != null || index.constraint() != null)
        || catalog.tables().stream()
            .flatMap(table -> table.keys().stream())
            .anyMatch(KeyDefinition::nullsNotDistinct)
        || catalog.tables().stream()
            .flatMap(table -> table.columns().stream())
            .anyMatch(
                column -> column.collation() != null || column.identity() == IdentityKind.SERIAL);
  }

  private static boolean hasConstraintMode(CatalogContents catalog) {
    return foreignKeys(catalog)
            .anyMatch(key ->
                key.notValid()
                    || key.matchFull()
                    || key.setOnDelete() != null
                    || key.deferrable() != key.deferred())
        || catalog.tables().stream()
            .flatMap(table -> table.checks().stream())
            .anyMatch(CheckDefinition::notValid);
  }

  private static boolean hasAction(CatalogContents catalog, ReferentialAction action) {
    return foreignKeys(catalog)
        .anyMatch(key -> key.onDelete() == action || key.onUpdate() == action);
  }

  private static Stream<ForeignKeyDefinition> foreignKeys(CatalogContents catalog) {
    return catalog.tables().stream().flatMap(table -> table.foreignKeys().stream());
  }

  /**
   * Reads the manifest of a directory.
   *
   * @throws DatabaseException XX001 when it is damaged, 0A000 when a newer release wrote it
   */
  public static Manifest read(Disk disk, Path directory) {
    Path file = directory.resolve(NAME);
    String text;
    try {
      byte[] bytes = disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
      text = new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "cannot read " + file + ": " + e.getMessage(), e);
    }
    if (!(JsonText.read(text, file.toString()) instanceof Map<?, ?> json)
        || !FORMAT.equals(json.get("format"))
        || !(json.get("formatVersion") instanceof Long version)) {
      throw damaged(file);
    }
    if (version == SEALED_VERSION && json.get("sealed") != null) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          file
              + " is encrypted, but damaged at offset 0, or "
              + DatabaseDirectory.ENCRYPTION
              + ", which has the keys, is missing; restore them from a backup");
    }
    if (version > FORMAT_VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the database in "
              + directory
              + " has format version "
              + version
              + ", this release reads up to "
              + FORMAT_VERSION
              + "; open it with a newer release");
    }
    Object body = json.get("manifest");
    if (!(json.get("crc32c") instanceof Long crc)
        || body == null
        || JsonText.checksum(body) != crc) {
      throw damaged(file);
    }
    return RecordJson.fromJson(body, Manifest.class, file.toString());
  }

  private static DatabaseException damaged(Path file) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED, file + " is damaged at offset 0; restore it from a backup");
  }
}
