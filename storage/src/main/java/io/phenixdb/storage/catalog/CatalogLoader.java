package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RowPolicies;
import java.util.Objects;

/** Builds a catalog version from the lists of a manifest. Stateless. */
final class CatalogLoader {
  private CatalogLoader() {}

  static CatalogVersion load(CatalogContents contents) {
    CatalogEditor editor = new CatalogEditor();
    editor.access =
        AccessControl.of(
            contents.roles(),
            contents.grants(),
            contents.owners(),
            contents.tokens(),
            contents.restricted());
    contents.defaultPrivileges().forEach(each -> editor.access = editor.access.withDefaults(each));
    contents.schemas().forEach(name -> editor.schemas = editor.schemas.with(name, name));
    editor.views = editor.views.withAll(contents.views());
    editor.sequences = editor.sequences.withAll(contents.sequences());
    editor.types = editor.types.withAll(contents.types());
    editor.indexes = editor.indexes.withAll(contents.indexes());
    editor.vectorIndexes = editor.vectorIndexes.withAll(contents.vectorIndexes());
    editor.textIndexes = editor.textIndexes.withAll(contents.textIndexes());
    editor.triggers = editor.triggers.withAll(contents.triggers());
    contents.tables().forEach(editor::put);
    for (TableDefinition table : contents.preparedTables()) {
      editor.putPrepared(table.name().schema(), table);
    }
    contents.graphs().forEach(editor::put);
    contents.functions().forEach(editor::put);
    contents.comments().forEach(editor::put);
    editor.tierPolicies.addAll(contents.tierPolicies());
    editor.tiers.addAll(contents.tiers());
    editor.applied.add(new CatalogChange.Bind(contents.bindings()));
    editor.servers.addAll(contents.servers());
    contents
        .collations()
        .forEach(each -> editor.collations = editor.collations.with(each.name(), each));
    contents
        .extensions()
        .forEach(each -> editor.extensions = editor.extensions.with(each.name(), each));
    editor.rowPolicies = RowPolicies.of(contents.rowSecurity(), contents.policies());
    editor.sharding = Objects.requireNonNullElse(contents.sharding(), Sharding.NONE);
    editor.replication = contents.replication();
    editor.migration = Math.max(contents.migration(), contents.allOwners() ? 1 : 0);
    return new CatalogVersion(contents.version(), editor);
  }
}
