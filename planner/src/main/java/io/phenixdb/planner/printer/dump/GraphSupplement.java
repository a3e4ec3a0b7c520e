package io.phenixdb.planner.printer.dump;

import io.phenixdb.planner.statement.ddl.session.DdlText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rule that shows pg_dump a property graph; see {@link PostgresSupplement}. Immutable. */
public record GraphSupplement(PropertyGraphDefinition graph, Catalog catalog) {
  /**
   * The id of the table or view that has the rule: the first element table, or any table if there
   * is none. Null if the graph is not dumped.
   */
  public @Nullable Long anchor() {
    Stream<Long> tables =
        catalog.tables().values().stream()
            .filter(table -> DumpScript.isPermanent(table.name().schema()))
            .map(TableDefinition::id);
    return DumpScript.isPermanent(graph.name().schema())
        ? Stream.concat(graph.tableIds().stream(), tables).findFirst().orElse(null)
        : null;
  }

  /** The statement with its semicolon, after warnings about what is left out. */
  public String text() {
    List<String> omitted = new ArrayList<>();
    SecuredObject object = SecuredObject.of(SecuredObject.Kind.GRAPH, graph.id());
    if (!catalog.access().owner(object).isEmpty()
        || !catalog.access().on(object).grants().isEmpty()) {
      omitted.add("the owner and the privileges");
    }
    if (!catalog.commentsOf(graph.id()).isEmpty()) {
      omitted.add("the comment");
    }
    if (graph.edgeTables().stream().anyMatch(PropertyGraphDefinition.EdgeTable::isLearned)) {
      omitted.add("the learned edge probabilities");
    }
    return omitted.stream()
            .map(what ->
                "-- WARNING: pg_dump leaves out " + what + " of graph " + graph.name() + "\n")
            .collect(Collectors.joining())
        + new DdlText(catalog).of(graph)
        + ";";
  }
}
