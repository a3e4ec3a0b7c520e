package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.CreateVectorIndex;
import io.phenixdb.parser.ddl.IndexColumn;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.index.vector.Distance;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlNode;

/** Plans a vector index over sparse vectors, which is an inverted index of their components. */
record SparseIndexPlanner(DdlScope scope, CreateVectorIndex statement, IndexTarget rows) {
  Command plan(Distance distance, List<Integer> included, Map<String, String> options) {
    CreateVectorIndex.Clauses clauses = statement.clauses;
    TableDraft draft = new TableDraft(rows.table());
    IndexedColumns columns = new IndexedColumns(scope, draft, rows.condition());
    SqlNode vector = clauses.column();
    columns.addTerms(
        new IndexColumn(
            vector.getParserPosition(), vector, Trees.name(operatorClass(distance)), false, false));
    columns.addCondition();
    QualifiedName name = rows.name(clauses.name(), columns.words());
    if (rows.ifExists(statement, name, clauses.ifNotExists()) instanceof Command skipped) {
      return skipped;
    }
    String method = clauses.method().name().toLowerCase(Locale.ROOT);
    IndexDefinition index =
        new IndexDefinition(
            scope.newId(),
            name,
            rows.table().id(),
            columns.ordinals(),
            false,
            new IndexClauses(method, false, columns.keys(), included, options),
            null);
    return new IndexPlanner(scope)
        .command(
            statement,
            Trees.name(rows.table().name()),
            draft,
            new CatalogChange.CreateIndex(index),
            options.isEmpty()
                ? null
                : "an index of sparse vectors is exact, so its options have no effect");
  }

  private String operatorClass(Distance distance) {
    return switch (distance) {
      case EUCLIDEAN -> "sparsevec_l2_ops";
      case COSINE -> "sparsevec_cosine_ops";
      case DOT -> "sparsevec_ip_ops";
      case MANHATTAN -> "sparsevec_l1_ops";
      case EUCLIDEAN_SQUARED, HAMMING, JACCARD, POINCARE, ANGULAR ->
          throw StatementErrors.unsupported(
              statement,
              "sparse vectors have no distance " + distance,
              "use EUCLIDEAN, COSINE, DOT or MANHATTAN");
    };
  }
}
