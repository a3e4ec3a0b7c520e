package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.ForeignTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;

/** Rows of information_schema about foreign servers and tables. None of them has a password. */
final class ForeignObjectRows {
  private ForeignObjectRows() {}

  /** As in pg_catalog, the wrapper is listed beside a server. */
  static void wrappers(Reading reading, RowSink sink) {
    if (!reading.catalog().servers().isEmpty()) {
      sink.add(reading.database(), ForeignServer.WRAPPER, AccessControl.FOUNDER, null, "c");
    }
  }

  static void columnOptions(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.tables()) {
      if (table.foreign() instanceof ForeignTable foreign) {
        for (ColumnDefinition column : table.visibleColumns()) {
          foreign
              .optionsOf(column)
              .forEach((name, value) ->
                  sink.add(
                      reading.database(),
                      reading.schema(table.name().schema()),
                      table.name().name(),
                      column.name(),
                      name,
                      value));
        }
      }
    }
  }

  static void servers(Reading reading, RowSink sink) {
    for (ForeignServer server : reading.catalog().servers()) {
      sink.add(
          reading.database(),
          server.name(),
          reading.database(),
          ForeignServer.WRAPPER,
          null,
          null,
          AccessControl.FOUNDER);
    }
  }

  static void serverOptions(Reading reading, RowSink sink) {
    for (ForeignServer server : reading.catalog().servers()) {
      server
          .withoutSecrets()
          .options()
          .forEach((name, value) -> sink.add(reading.database(), server.name(), name, value));
    }
  }

  static void mappings(Reading reading, RowSink sink) {
    for (ForeignServer server : reading.catalog().servers()) {
      for (ForeignServer.UserMapping mapping : server.mappings()) {
        sink.add(
            mapping.role().equals(AccessControl.PUBLIC) ? "PUBLIC" : mapping.role(),
            reading.database(),
            server.name());
      }
    }
  }

  /** As in pg_user_mappings, a user sees the values of no other role, and nobody a password. */
  static void mappingOptions(Reading reading, RowSink sink) {
    for (ForeignServer server : reading.catalog().servers()) {
      for (ForeignServer.UserMapping mapping : server.withoutSecrets().mappings()) {
        boolean visible =
            !reading.execution().sessions().isNarrowed()
                && (mapping.role().equals(reading.execution().user())
                    || reading.catalog().access().isSuperuser(reading.user()));
        mapping
            .options()
            .forEach((name, value) ->
                sink.add(
                    mapping.role().equals(AccessControl.PUBLIC) ? "PUBLIC" : mapping.role(),
                    reading.database(),
                    server.name(),
                    name,
                    visible ? value : null));
      }
    }
  }

  static void tables(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.catalog().tables().values()) {
      if (table.isForeign()) {
        sink.add(
            reading.database(),
            reading.schema(table.name().schema()),
            table.name().name(),
            reading.database(),
            reading.catalog().serverOf(table).name());
      }
    }
  }

  static void tableOptions(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.catalog().tables().values()) {
      if (table.foreign() instanceof ForeignTable foreign) {
        foreign
            .options()
            .forEach((name, value) ->
                sink.add(
                    reading.database(),
                    reading.schema(table.name().schema()),
                    table.name().name(),
                    name,
                    value));
      }
    }
  }
}
