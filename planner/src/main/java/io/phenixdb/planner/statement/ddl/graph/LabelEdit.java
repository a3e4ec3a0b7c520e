package io.phenixdb.planner.statement.ddl.graph;

import io.phenixdb.parser.graph.AlterElementTable;
import io.phenixdb.parser.graph.LabelClause;
import io.phenixdb.parser.graph.VertexTable;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Changes the labels and properties in the {@linkplain GraphSyntax syntax} of one element table.
 */
record LabelEdit(AlterElementTable statement) {
  /** The element table after the statement. */
  VertexTable of(VertexTable table) {
    List<LabelClause> labels = new ArrayList<>(table.labelClauses());
    switch (statement.action) {
      case ADD_LABELS -> labels.addAll(statement.labels());
      case DROP_LABEL -> labels.remove(position(labels));
      case ADD_PROPERTIES -> edit(labels, properties -> properties.addAll(written().properties));
      case DROP_PROPERTIES ->
          edit(
              labels,
              properties ->
                  written().properties.forEach(name -> drop(properties, (SqlIdentifier) name)));
    }
    if (labels.isEmpty()) {
      throw StatementErrors.at(
          written(),
          SqlState.INVALID_OBJECT_DEFINITION,
          "an element table needs a label",
          "add another label first, or drop the element table");
    }
    return new VertexTable(
        table.getParserPosition(), table.table, table.alias, table.key, Trees.list(labels));
  }

  /** Refuses a new property whose name has another value under another label of the table. */
  void requireOneValueEach(PropertyGraphDefinition before, PropertyGraphDefinition after) {
    List<Property> old = properties(before);
    List<Property> all = properties(after);
    for (Property added : all) {
      if (!old.contains(added)
          && all.stream()
              .anyMatch(other -> other.name().equals(added.name()) && !other.equals(added))) {
        throw StatementErrors.at(
            written(),
            SqlState.INVALID_OBJECT_DEFINITION,
            "property \"%s\" has different expressions under the labels of element table \"%s\""
                .formatted(added.name(), CatalogNames.last(statement.alias)));
      }
    }
  }

  private List<Property> properties(PropertyGraphDefinition graph) {
    return graph.elementTables().stream()
        .filter(table -> table.alias().equals(CatalogNames.last(statement.alias)))
        .flatMap(table -> table.labels().stream())
        .flatMap(label -> label.properties().stream())
        .toList();
  }

  private LabelClause written() {
    return statement.labels().getFirst();
  }

  private static String name(LabelClause label) {
    return CatalogNames.last(Objects.requireNonNull(label.name));
  }

  private int position(List<LabelClause> labels) {
    int position = labels.stream().map(LabelEdit::name).toList().indexOf(name(written()));
    if (position < 0) {
      throw StatementErrors.at(
          written(),
          SqlState.UNDEFINED_OBJECT,
          "element table \"%s\" has no label \"%s\""
              .formatted(CatalogNames.last(statement.alias), name(written())));
    }
    return position;
  }

  private void edit(List<LabelClause> labels, Consumer<List<SqlNode>> change) {
    int position = position(labels);
    List<SqlNode> properties = new ArrayList<>(labels.get(position).properties);
    change.accept(properties);
    labels.set(position, GraphSyntax.label(name(written()), properties));
  }

  private void drop(List<SqlNode> properties, SqlIdentifier name) {
    if (!properties.removeIf(
        property -> ((SqlCall) property).<SqlIdentifier>operand(1).names.equals(name.names))) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_OBJECT,
          "label \"%s\" has no property \"%s\""
              .formatted(name(written()), CatalogNames.last(name)));
    }
  }
}
