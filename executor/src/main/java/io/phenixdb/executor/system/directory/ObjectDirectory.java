package io.phenixdb.executor.system.directory;

import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.operator.ScanKeys.NameFilter;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members of one catalog version by the keys of catalog queries. An index, a constraint,
 * a policy or a trigger leads to the member that it is part of. Streams are lazy and may repeat a
 * member. Immutable.
 */
public final class ObjectDirectory {
  private final CatalogVersion catalog;
  private final IdIndex byName;
  private final IdIndex bySchema;
  private final IdIndex byCollation;
  private final NamedOids oids;
  private final PersistentMap<String, String> schemas;

  private ObjectDirectory(CatalogVersion catalog, DirectoryEditor from) {
    this.catalog = catalog;
    this.byName = from.byName;
    this.bySchema = from.bySchema;
    this.byCollation = from.byCollation;
    this.oids = from.oids;
    this.schemas = from.schemas;
  }

  /** The directory of a new database. */
  public static ObjectDirectory empty() {
    return new ObjectDirectory(CatalogVersion.empty(), new DirectoryEditor());
  }

  /**
   * The directory of an earlier or later version. The time depends on the changes between the two.
   */
  public ObjectDirectory at(CatalogVersion other) {
    DirectoryEditor editor = new DirectoryEditor();
    editor.byName = byName;
    editor.bySchema = bySchema;
    editor.byCollation = byCollation;
    editor.oids = oids;
    editor.schemas = schemas;
    editor.apply(other.since(catalog));
    return new ObjectDirectory(other, editor);
  }

  public Catalog catalog() {
    return catalog;
  }

  /**
   * The member with an id; null also for a table that users cannot name, such as a history table.
   */
  public static @Nullable SchemaMember listed(Catalog catalog, long id) {
    if (catalog.table(id) instanceof TableDefinition table) {
      return catalog.table(table.name()) instanceof TableDefinition named && named.id() == id
          ? named
          : null;
    }
    return SchemaMember.of(catalog, id);
  }

  /** The OID of an object that has no id. */
  public long oid(NamedObject.Kind kind, long ownerId, String name) {
    return oids.oid(new NamedObject(kind, ownerId, name));
  }

  /** The schemas that users have created. */
  public SortedMap<String, String> schemas() {
    return schemas;
  }

  /** The one of them with an OID, or null. */
  public @Nullable String schema(long oid) {
    return oids.find(oid)
        .filter(each -> each.kind() == NamedObject.Kind.SCHEMA)
        .map(NamedObject::name)
        .findFirst()
        .orElse(null);
  }

  /** The members that have one of some names, or have a part or an array type with one. */
  public Stream<SchemaMember> named(ScanKeys.Names names) {
    List<NameFilter> patterns = new ArrayList<>(names.patterns());
    // An array type has further underscores if its first name is taken.
    for (NameFilter pattern : names.patterns()) {
      for (String name = pattern.text(); name.startsWith("__"); name = name.substring(1)) {
        patterns.add(new NameFilter(name.substring(1), pattern.whole()));
      }
    }
    return Stream.concat(members(byName.select(new ScanKeys.Names(patterns))), heirs(names));
  }

  /** The partitions whose inherited indexes may have some names, which begin with theirs. */
  public Stream<SchemaMember> heirs(ScanKeys.Names names) {
    List<NameFilter> heirs = new ArrayList<>();
    for (NameFilter pattern : names.patterns()) {
      String text = pattern.text();
      if (text.length() >= InheritedIndexes.MAX_NAME_LENGTH) {
        heirs.add(new NameFilter(text.substring(0, text.length() / 3), false));
      } else if (!pattern.whole() || InheritedIndexes.hasSuffix(text.replace('\0', '_'))) {
        IntStream.range(1, text.length())
            .filter(end -> text.charAt(end) == '_' || text.charAt(end) == '\0')
            .forEach(end -> heirs.add(NameFilter.exactly(text.substring(0, end))));
      }
    }
    return heirs.isEmpty()
        ? Stream.empty()
        : members(byName.select(new ScanKeys.Names(heirs)))
            .filter(member -> catalog.partitioned(member.id()) != null);
  }

  /** The members of a schema. */
  public Stream<SchemaMember> inSchema(String schema) {
    return members(bySchema.get(schema));
  }

  /** The members that have an OID, or have a part, a row type or an array type with it. */
  public Stream<SchemaMember> withOid(long oid) {
    long base = ObjectIds.elementOf(oid);
    long id = (base == 0 ? oid : base) - ObjectIds.FIRST_OWN;
    if (catalog.tableOfIndex(id) instanceof TableDefinition table) {
      id = table.id();
    } else if (catalog.trigger(id) instanceof TriggerDefinition trigger) {
      id = trigger.tableId();
    }
    return members(
        Stream.of(
                Stream.of(id),
                oids.find(oid).map(NamedObject::ownerId),
                ObjectIds.heirsOf(oid).boxed())
            .flatMap(ids -> ids));
  }

  /** The collations that columns declare. */
  public Stream<Collation> columnCollations() {
    return byCollation.groups().values().stream()
        .flatMap(
            users -> Objects.requireNonNull(catalog.table(users.firstKey())).columns().stream())
        .flatMap(column -> Stream.ofNullable(column.collation()));
  }

  /** The members among some ids. */
  public Stream<SchemaMember> members(Stream<Long> ids) {
    return ids.flatMap(id -> Stream.ofNullable(listed(catalog, id)));
  }
}
