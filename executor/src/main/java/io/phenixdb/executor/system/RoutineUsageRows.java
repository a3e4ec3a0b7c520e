package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Rows of information_schema about what routines use, and which checks call them. As in PostgreSQL,
 * only bodies that are bound once count, and the defaults of parameters.
 */
final class RoutineUsageRows {
  private RoutineUsageRows() {}

  private static void uses(Reading reading, BiConsumer<FunctionDefinition, Reference> action) {
    Catalog catalog = reading.catalog();
    for (FunctionDefinition function : catalog.functions()) {
      if (reading.owns(SecuredObject.of(SecuredObject.Kind.FUNCTION, function.id()))) {
        StoredTexts.of(catalog, function.id()).stream()
            .filter(text -> text.kind() != StoredText.Kind.SIGNATURE)
            .flatMap(text -> references(catalog, function.id(), text.sql()))
            .distinct()
            .forEach(used -> action.accept(function, used));
      }
    }
  }

  private static Stream<Reference> references(Catalog catalog, long ownerId, String sql) {
    return Stream.ofNullable(catalog.binding(ownerId, sql))
        .flatMap(each -> each.references().stream());
  }

  private static Stream<String> name(Reading reading, SchemaMember object, String name) {
    return Stream.of(reading.database(), reading.schema(object.name().schema()), name);
  }

  private static Stream<String> specific(Reading reading, FunctionDefinition function) {
    return name(reading, function, RoutineRows.specificName(function, reading));
  }

  private static void add(
      Reading reading,
      RowSink sink,
      FunctionDefinition function,
      SchemaMember used,
      String... rest) {
    sink.add(
        Stream.of(
                specific(reading, function),
                name(reading, function, function.name().name()),
                name(reading, used, used.name().name()),
                Stream.of(rest))
            .flatMap(part -> part)
            .toArray());
  }

  static void tables(Reading reading, RowSink sink) {
    uses(
        reading,
        (function, used) -> {
          if (used.name().isEmpty()
              && UsageRows.relation(used.objectId(), reading) instanceof SchemaMember table) {
            add(reading, sink, function, table);
          }
        });
  }

  static void columns(Reading reading, RowSink sink) {
    uses(
        reading,
        (function, used) -> {
          if (!used.name().isEmpty()
              && !used.name().startsWith("$")
              && UsageRows.relation(used.objectId(), reading) instanceof SchemaMember table) {
            add(reading, sink, function, table, used.name());
          }
        });
  }

  static void sequences(Reading reading, RowSink sink) {
    uses(
        reading,
        (function, used) -> {
          if (reading.catalog().sequence(used.objectId()) instanceof SchemaMember sequence) {
            add(reading, sink, function, sequence);
          }
        });
  }

  static void routines(Reading reading, RowSink sink) {
    uses(
        reading,
        (function, used) -> {
          if (reading.catalog().function(used.objectId()) instanceof FunctionDefinition called) {
            sink.add(
                Stream.concat(specific(reading, function), specific(reading, called)).toArray());
          }
        });
  }

  static void checks(Reading reading, RowSink sink) {
    Catalog catalog = reading.catalog();
    BiConsumer<SchemaMember, CheckDefinition> add =
        (owner, check) ->
            references(catalog, owner.id(), check.sql())
                .flatMap(used -> Stream.ofNullable(catalog.function(used.objectId())))
                .forEach(called ->
                    sink.add(
                        Stream.concat(name(reading, owner, check.name()), specific(reading, called))
                            .toArray()));
    reading
        .constraintOwners()
        .forEach(table -> table.checks().forEach(check -> add.accept(table, check)));
    catalog
        .types()
        .values()
        .forEach(type -> type.checks().forEach(check -> add.accept(type, check)));
  }
}
