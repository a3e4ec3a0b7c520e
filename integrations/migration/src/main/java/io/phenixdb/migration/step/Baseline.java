package io.phenixdb.migration.step;

import io.phenixdb.migration.destination.MigrationState;
import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.Fact;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.model.ValueKind;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The source's schema as it was copied.
 *
 * @param layouts of the copied tables, by their names. All releases store these.
 */
record Baseline(Map<String, List<String>> layouts, Set<Fact> facts) {
  static Baseline of(Schema schema, Set<String> excluded) {
    Map<String, List<String>> layouts = new TreeMap<>();
    Map<TableName, TableName> roots = new HashMap<>();
    Set<Fact> facts = new LinkedHashSet<>(schema.facts());
    for (Table table : schema.tables()) {
      table.partitions().forEach(partition -> roots.put(partition.name(), table.source()));
      if (!table.columns().isEmpty() && !excluded.contains(table.source().toString())) {
        layouts.put(table.source().toString(), table.layout());
        addFacts(table, facts);
      }
    }
    for (Definition definition : schema.definitions()) {
      TableName table = definition.table();
      boolean advisory =
          definition.sql().isEmpty()
              || definition.sql().startsWith("CREATE INDEX")
              || definition.sql().startsWith("COMMENT");
      facts.add(
          new Fact(
              advisory ? Fact.Kind.ADVISORY : Fact.Kind.DEFINITION,
              table == null ? definition.name() : roots.getOrDefault(table, table).toString(),
              definition.name(),
              definition.toString(),
              definition.sql()));
    }
    return new Baseline(layouts, facts).withoutFactsOf(excluded);
  }

  private static void addFacts(Table table, Set<Fact> facts) {
    BiConsumer<String, String> add =
        (description, detail) ->
            facts.add(Fact.ofTable(Fact.Kind.DEFINITION, table.source(), description, detail));
    add.accept(
        "the primary key, partitioning or inheritance", table.withDeclared(List.of()).definition());
    table
        .partitions()
        .forEach(partition -> add.accept("partition " + partition.name(), partition.sql()));
    for (Column column : table.declared()) {
      // The target's type of a SQLite column can depend on its values.
      String collation = column.type().sql().substring(column.type().withoutCollation().length());
      add.accept(
          "column " + column.sourceName(),
          column
              .withType(Column.Type.same(column.sourceType() + collation, ValueKind.EXACT))
              .definition());
    }
  }

  Baseline withoutFactsOf(Set<String> excluded) {
    Set<Fact> kept = new LinkedHashSet<>(facts);
    kept.removeIf(fact -> excluded.contains(fact.name()) || excluded.contains(fact.owner()));
    return new Baseline(layouts, kept);
  }

  /** Reads the stored baseline. A migration without facts gets those of the current schema. */
  static Baseline load(SqlConnection session, Schema current) throws SQLException {
    MigrationState state = new MigrationState(session);
    Map<String, List<String>> layouts = new TreeMap<>();
    for (String note : state.notes(MigrationState.Note.LAYOUT)) {
      Row row = Row.ofCopyLine(note);
      layouts.put(row.text(0), IntStream.range(1, row.size()).mapToObj(row::text).toList());
    }
    List<String> stored = state.notes(MigrationState.Note.FACTS);
    if (!stored.isEmpty()) {
      return new Baseline(
          layouts,
          new LinkedHashSet<>(stored.stream().flatMap(String::lines).map(Fact::parse).toList()));
    }
    Set<String> uncopied =
        current.tables().stream()
            .map(table -> table.source().toString())
            .filter(name -> !layouts.containsKey(name))
            .collect(Collectors.toSet());
    Baseline adopted = new Baseline(layouts, of(current, uncopied).facts);
    session.transaction(() -> {
      adopted.store(state);
      state.merge(MigrationState.Note.ADOPTED, List.of(""));
    });
    return adopted;
  }

  /** Replaces the stored baseline, in the caller's transaction. */
  void store(MigrationState state) throws SQLException {
    state.clear(MigrationState.Note.LAYOUT);
    state.clear(MigrationState.Note.FACTS);
    state.add(
        MigrationState.Note.LAYOUT,
        layouts.entrySet().stream()
            .map(table ->
                new Row(
                        Stream.concat(Stream.of(table.getKey()), table.getValue().stream())
                            .toArray(String[]::new))
                    .copyLine())
            .toList());
    state.add(
        MigrationState.Note.FACTS,
        byOwner().values().stream().map(owned -> SqlText.join(owned, Fact::line, "")).toList());
  }

  Map<String, List<Fact>> byOwner() {
    return facts.stream()
        .collect(Collectors.groupingBy(Fact::owner, TreeMap::new, Collectors.toList()));
  }

  /**
   * This baseline with the current identity and storage of some tables, whose rows were replaced.
   */
  Baseline reidentified(Set<String> tables, Schema current) {
    Predicate<Fact> replaced =
        fact ->
            tables.contains(fact.owner())
                && fact.kind() != Fact.Kind.DEFINITION
                && fact.kind() != Fact.Kind.ADVISORY;
    Set<Fact> changed = new LinkedHashSet<>(facts);
    changed.removeIf(replaced);
    current.facts().stream().filter(replaced).forEach(changed::add);
    return new Baseline(layouts, changed);
  }
}
