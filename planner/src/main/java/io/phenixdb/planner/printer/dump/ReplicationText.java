package io.phenixdb.planner.printer.dump;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Publication;
import io.phenixdb.storage.catalog.ReplicaIdentity;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements that restore replica identities and publications. Slots are not dumped. */
record ReplicationText(Catalog catalog) {
  Stream<String> statements() {
    return Stream.concat(
        catalog.replication().identities().stream().flatMap(this::identity),
        catalog.replication().publications().stream().map(this::publication));
  }

  private Stream<String> identity(ReplicaIdentity identity) {
    TableDefinition table = requireNonNull(catalog.table(identity.tableId()));
    String form =
        identity.kind() != ReplicaIdentity.Kind.INDEX
            ? identity.kind().name()
            : identity.keyOf(table) instanceof KeyDefinition key
                ? "USING INDEX " + Identifiers.text(key.name())
                : "NOTHING";
    return DumpScript.isPermanent(table.name().schema())
        ? Stream.of("ALTER TABLE " + ObjectText.name(table.name()) + " REPLICA IDENTITY " + form)
        : Stream.empty();
  }

  private String publication(Publication publication) {
    String tables =
        publication.allTables()
            ? " FOR ALL TABLES"
            : publication.tableIds().isEmpty()
                ? ""
                : publication.tables(catalog).stream()
                    .map(table -> "ONLY " + ObjectText.name(table.name()))
                    .collect(Collectors.joining(", ", " FOR TABLE ", ""));
    return "CREATE PUBLICATION %s%s WITH (publish = '%s'%s)"
        .formatted(
            Identifiers.text(publication.name()),
            tables,
            publication.actions().stream()
                .map(action -> action.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", ")),
            publication.viaRoot() ? ", publish_via_partition_root = true" : "");
  }
}
