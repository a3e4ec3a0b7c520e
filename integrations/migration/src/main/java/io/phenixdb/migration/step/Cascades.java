package io.phenixdb.migration.step;

import io.phenixdb.migration.model.Cascade;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The referential actions that can reach some tables, and that the source's log omits.
 *
 * @param otherParents the other tables whose changes set them off, with their referenced columns
 */
record Cascades(List<Cascade> actions, List<Table> otherParents) {
  static Cascades reaching(List<Table> tables, Schema schema) {
    Set<TableName> own = tables.stream().map(Table::source).collect(Collectors.toSet());
    Set<TableName> reaching = closure(own, schema.cascades(), Cascade::child, Cascade::parent);
    List<Cascade> actions =
        schema.cascades().stream()
            .filter(cascade -> cascade.isActive() && reaching.contains(cascade.child()))
            .toList();
    List<Table> parents =
        schema.tables().stream()
            .filter(table -> reaching.contains(table.source()) && !own.contains(table.source()))
            .map(table ->
                table.withOnly(
                    actions.stream()
                        .filter(cascade -> cascade.parent().equals(table.source()))
                        .flatMap(cascade -> cascade.parentColumns().stream())
                        .toList()))
            .toList();
    return new Cascades(actions, parents);
  }

  /** Some tables, and all that their changes can reach. */
  static Set<TableName> withDescendants(Set<TableName> tables, List<Cascade> all) {
    return closure(tables, all, Cascade::parent, Cascade::child);
  }

  private static Set<TableName> closure(
      Set<TableName> start,
      List<Cascade> all,
      Function<Cascade, TableName> from,
      Function<Cascade, TableName> to) {
    Set<TableName> found = new HashSet<>(start);
    int before;
    do {
      before = found.size();
      for (Cascade cascade : all) {
        if (cascade.isActive() && found.contains(from.apply(cascade))) {
          found.add(to.apply(cascade));
        }
      }
    } while (found.size() > before);
    return found;
  }

  /** Why an action cannot be repeated in these tables, or nothing. */
  Optional<String> obstacle(List<Table> tables) {
    Map<TableName, Table> byName =
        tables.stream().collect(Collectors.toMap(Table::source, table -> table));
    BiPredicate<TableName, List<String>> generated =
        (name, columns) ->
            byName.get(name) instanceof Table table && !table.columnNames().containsAll(columns);
    return actions.stream()
        .filter(cascade ->
            !cascade.parent().schema().isEmpty()
                || generated.test(cascade.parent(), cascade.parentColumns())
                || generated.test(cascade.child(), cascade.childColumns()))
        .findFirst()
        .map(cascade ->
            "table %s has a cascading foreign key to %s, which is in another database or uses a generated column"
                .formatted(cascade.child(), cascade.parent()));
  }
}
