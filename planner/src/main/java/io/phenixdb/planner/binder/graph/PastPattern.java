package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.time.PastGraph;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;

/**
 * Applies FOR SYSTEM_TIME to the joins of a graph pattern. As in a view, tables without history are
 * read in their current state. Stateless.
 */
final class PastPattern {
  private PastPattern() {}

  /**
   * The query of a pattern as of its moment.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 for a quantified edge, 42809 when no
   *     table of the graph keeps its history
   */
  static SqlNode of(PastGraph past, SqlNode query, ElementTables tables) {
    Set<List<String>> versioned = new HashSet<>();
    for (ElementKind kind : ElementKind.values()) {
      for (int i = 0; i < tables.count(kind); i++) {
        TableDefinition table = tables.table(kind, i);
        if (table.versioning() != null) {
          versioned.add(List.of(table.name().schema(), table.name().name()));
        }
      }
    }
    if (versioned.isEmpty()) {
      throw StatementErrors.at(
          past,
          SqlState.WRONG_OBJECT_TYPE,
          "no table of graph " + tables.graph().name() + " keeps its history",
          "ALTER TABLE ... ADD SYSTEM VERSIONING lets it do so from now on");
    }
    return inPast(query, past, versioned);
  }

  private static SqlNode inPast(SqlNode node, PastGraph past, Set<List<String>> versioned) {
    switch (node) {
      case SqlIdentifier name when versioned.contains(name.names) -> {
        return past.of(name);
      }
      case SqlSelect select when select.getFrom() != null ->
          select.setFrom(inPast(Objects.requireNonNull(select.getFrom()), past, versioned));
      case SqlJoin join -> {
        join.setLeft(inPast(join.getLeft(), past, versioned));
        join.setRight(inPast(join.getRight(), past, versioned));
      }
      case SqlCall call when call.getKind() == SqlKind.COLLECTION_TABLE ->
          throw StatementErrors.unsupported(
              past,
              "paths of any length are not supported in the past, of which a graph keeps no index",
              "write each edge of the pattern, or WITH RECURSIVE over the tables with FOR SYSTEM_TIME");
      case SqlCall call when call.getKind() == SqlKind.UNION -> {
        call.setOperand(0, inPast(call.operand(0), past, versioned));
        call.setOperand(1, inPast(call.operand(1), past, versioned));
      }
      case SqlCall call when call.getKind() == SqlKind.AS || call.getKind() == SqlKind.LATERAL ->
          call.setOperand(0, inPast(call.operand(0), past, versioned));
      default -> {}
    }
    return node;
  }
}
