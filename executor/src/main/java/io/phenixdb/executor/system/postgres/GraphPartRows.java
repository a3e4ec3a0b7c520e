package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.printer.dump.PropertyQueries;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.column.type.DataType;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of the {@code pg_propgraph} tables, and the dependencies among them. */
record GraphPartRows(CatalogObjects objects) {
  private static Stream<GraphPart> parts(CatalogRows rows) {
    return rows.wanted().graphs().stream().flatMap(graph -> GraphPart.of(graph).stream());
  }

  private static List<GraphPart> parts(CatalogRows rows, GraphPart.Kind kind) {
    return parts(rows).filter(part -> part.kind() == kind).toList();
  }

  private static long graphOid(GraphPart part) {
    return ObjectIds.of(part.graph().id());
  }

  void elements(CatalogRows rows) {
    for (GraphPart part : parts(rows, GraphPart.Kind.ELEMENT)) {
      ElementTable table = part.table();
      EdgeTable edge = table instanceof EdgeTable found ? found : null;
      List<GraphPart> ends = part.connected();
      rows.add(
          "oid", part.oid(),
          "pgepgid", graphOid(part),
          "pgerelid", relation(table).oid(),
          "pgealias", table.alias(),
          "pgekind", edge == null ? 'v' : 'e',
          "pgesrcvertexid", edge == null ? 0 : ends.getFirst().oid(),
          "pgedestvertexid", edge == null ? 0 : ends.getLast().oid(),
          "pgekey", numbers(table, table.keyColumns()),
          "pgesrckey", edge == null ? null : numbers(edge, edge.sourceColumns()),
          "pgesrcref", edge == null ? null : targets(ends.getFirst(), edge.sourceTargets()),
          "pgedestkey", edge == null ? null : numbers(edge, edge.destinationColumns()),
          "pgedestref", edge == null ? null : targets(ends.getLast(), edge.destinationTargets()));
    }
  }

  private Relation relation(ElementTable table) {
    return Objects.requireNonNull(
        objects.relation(GraphColumns.relation(objects.catalog(), table).name()));
  }

  private List<Integer> targets(GraphPart vertices, @Nullable List<Integer> ordinals) {
    ElementTable table = vertices.table();
    return numbers(table, Objects.requireNonNullElse(ordinals, table.keyColumns()));
  }

  private List<Integer> numbers(ElementTable table, List<Integer> ordinals) {
    Relation relation = relation(table);
    return ordinals.stream()
        .map(ordinal -> relation.numberOf(GraphColumns.name(objects.catalog(), table, ordinal)))
        .toList();
  }

  static void labels(CatalogRows rows) {
    for (GraphPart part : parts(rows, GraphPart.Kind.LABEL)) {
      rows.add("oid", part.oid(), "pglpgid", graphOid(part), "pgllabel", part.names().getFirst());
    }
  }

  static void elementLabels(CatalogRows rows) {
    for (GraphPart part : parts(rows, GraphPart.Kind.ELEMENT_LABEL)) {
      rows.add(
          "oid", part.oid(),
          "pgellabelid", part.connected().getLast().oid(),
          "pgelelid", part.connected().getFirst().oid());
    }
  }

  /** A property has its type in the first element table that has it. */
  void properties(CatalogRows rows) {
    Set<GraphPart> seen = new HashSet<>();
    for (GraphPart use : parts(rows, GraphPart.Kind.LABEL_PROPERTY)) {
      GraphPart part = use.connected().getLast();
      if (seen.add(part)) {
        DataType type =
            objects
                .columnsOf(PropertyQueries.query(objects.catalog(), use.table(), use.property()))
                .stream()
                .map(ResultColumn::type)
                .findFirst()
                .orElse(DataType.VARCHAR);
        rows.add(
            "oid", part.oid(),
            "pgppgid", graphOid(part),
            "pgpname", part.names().getFirst(),
            "pgptypid", PostgresType.oid(type),
            "pgptypmod", PostgresType.modifier(type));
      }
    }
  }

  void labelProperties(CatalogRows rows) {
    for (GraphPart part : parts(rows, GraphPart.Kind.LABEL_PROPERTY)) {
      rows.add(
          "oid", part.oid(),
          "plppropid", part.connected().getLast().oid(),
          "plpellabelid", part.connected().getFirst().oid(),
          "plpexpr", PropertyQueries.value(objects.catalog(), part.table(), part.property()));
    }
  }

  /** Adds rows of {@code pg_depend}. */
  static void dependencies(CatalogRows rows) {
    parts(rows)
        .forEach(part -> {
          if (part.names().size() == 1) {
            dependency(rows, part, "pg_class", graphOid(part), 'a');
          }
          char kind = part.kind() == GraphPart.Kind.ELEMENT ? 'n' : 'a';
          part.connected().stream()
              .distinct()
              .forEach(other -> dependency(rows, part, other.kind().table(), other.oid(), kind));
        });
  }

  private static void dependency(
      CatalogRows rows, GraphPart part, String table, long oid, char kind) {
    rows.addDependency(part.kind().table(), part.oid(), table, oid, 0, kind);
  }
}
