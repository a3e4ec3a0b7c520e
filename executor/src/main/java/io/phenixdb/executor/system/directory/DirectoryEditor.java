package io.phenixdb.executor.system.directory;

import io.phenixdb.executor.system.directory.NamedObject.Kind;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.VersionDifference;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Updates the indexes of an {@link ObjectDirectory} for the objects that have changed. Used once.
 */
final class DirectoryEditor {
  IdIndex byName = IdIndex.EMPTY;
  IdIndex bySchema = IdIndex.EMPTY;
  NamedOids oids = NamedOids.EMPTY;
  PersistentMap<String, String> schemas = PersistentMap.empty();
  IdIndex byCollation = IdIndex.EMPTY;

  void apply(VersionDifference difference) {
    for (String schema : difference.schemas()) {
      boolean present = difference.after().hasSchema(schema);
      schemas = schemas.with(schema, present ? schema : null);
      oids = oids.with(new NamedObject(Kind.SCHEMA, 0, schema), present);
    }
    for (long id : difference.members()) {
      set(difference.before(), id, false);
      set(difference.after(), id, true);
    }
  }

  private void set(Catalog catalog, long id, boolean present) {
    SchemaMember member = ObjectDirectory.listed(catalog, id);
    if (member == null) {
      return;
    }
    List<QualifiedName> names = new ArrayList<>(List.of(member.name()));
    BiConsumer<Kind, String> part =
        (kind, name) -> {
          byName = byName.with(name, id, present);
          oids = oids.with(new NamedObject(kind, id, name), present);
        };
    if (member instanceof TypeDefinition
        || member instanceof TableDefinition
        || member instanceof ViewDefinition) {
      byName = byName.with("_" + member.name().name(), id, present); // Its array type.
    }
    if (member instanceof TypeDefinition type) {
      type.checks().forEach(check -> part.accept(Kind.CHECK, check.name()));
    } else if (member instanceof TableDefinition table) {
      catalog.indexesOf(id).forEach(index -> names.add(index.name()));
      catalog.vectorIndexesOf(id).forEach(index -> names.add(index.name()));
      catalog.textIndexesOf(id).forEach(index -> names.add(index.name()));
      namedParts(catalog, table, part);
      for (ColumnDefinition column : table.columns()) {
        if (column.collation() instanceof Collation collation) {
          byCollation = byCollation.with(collation.name().toString(), id, present);
        }
      }
    }
    for (QualifiedName name : names) {
      byName = byName.with(name.name(), id, present);
      bySchema = bySchema.with(name.schema(), id, present);
    }
  }

  private static void namedParts(
      Catalog catalog, TableDefinition table, BiConsumer<Kind, String> part) {
    for (KeyDefinition key : table.keys()) {
      part.accept(Kind.KEY_INDEX, key.name());
      part.accept(Kind.KEY, key.name());
    }
    catalog.indexesOf(table.id()).stream()
        .filter(index -> index.constraint() != null)
        .forEach(index -> part.accept(Kind.KEY, index.name().name()));
    table.foreignKeys().forEach(key -> part.accept(Kind.FOREIGN_KEY, key.name()));
    table.checks().forEach(check -> part.accept(Kind.CHECK, check.name()));
    Stream.ofNullable(table.partitioning())
        .flatMap(Partitioning::allSpecial)
        .flatMap(partition -> partition.checks().stream())
        .forEach(check -> part.accept(Kind.CHECK, check.name()));
    catalog.rowPolicies().of(table.id()).forEach(policy -> part.accept(Kind.POLICY, policy.name()));
  }
}
