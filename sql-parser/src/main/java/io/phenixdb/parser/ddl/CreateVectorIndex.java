package io.phenixdb.parser.ddl;

import static io.phenixdb.parser.tree.Texts.clause;
import static io.phenixdb.parser.tree.Texts.listClause;
import static io.phenixdb.parser.tree.Texts.wordsIf;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import io.phenixdb.parser.vector.DistanceMetric;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code CREATE VECTOR INDEX [IF NOT EXISTS] [name] ON table (column) [INCLUDE (...)] [USING
 * RPI|HNSW|IVF_PQ] DISTANCE metric [WITH TARGET ACCURACY n] [WITH (...)] [WHERE condition]};
 * pgvector's {@code CREATE INDEX ... USING hnsw (column vector_cosine_ops)} gives the same node.
 */
public final class CreateVectorIndex extends Statement {

  /** How the index is built. */
  public enum Method {
    /** The recursive polynomial index, the default. */
    RPI,
    /** A hierarchical navigable small world graph. */
    HNSW,
    /** Inverted lists with product quantization. */
    IVF_PQ
  }

  /**
   * The clauses.
   *
   * @param name the simple name, or null where the database makes one
   * @param column the vector column, or an expression
   * @param include simple names of columns that filters inside the search read, or null
   * @param metric the distance, or null where the text leaves it open (Euclidean)
   * @param targetAccuracyPercent the recall to aim at, 1 to 100, or null
   * @param options {@link io.phenixdb.parser.tree.OptionEntry}s, or null
   * @param where the predicate of a partial index, or null
   */
  public record Clauses(
      @Nullable SqlIdentifier name,
      SqlIdentifier table,
      SqlNode column,
      boolean ifNotExists,
      @Nullable SqlNodeList include,
      Method method,
      @Nullable DistanceMetric metric,
      @Nullable SqlNode targetAccuracyPercent,
      @Nullable SqlNodeList options,
      @Nullable SqlNode where)
      implements NodePart {}

  /** The clauses. */
  public final Clauses clauses;

  /** Creates a statement. */
  public CreateVectorIndex(SqlParserPos position, Clauses clauses) {
    super(position, "CREATE VECTOR INDEX");
    this.clauses = clauses;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    wordsIf(clauses.ifNotExists(), writer, "IF NOT EXISTS");
    clause(writer, "", clauses.name());
    clause(writer, "ON", clauses.table());
    Texts.enclosed(writer, clauses.column());
    listClause(writer, "INCLUDE", clauses.include());
    writer.keyword("USING " + clauses.method());
    DistanceMetric metric = clauses.metric();
    if (metric != null) {
      writer.keyword("DISTANCE " + metric);
    }
    clause(writer, "WITH TARGET ACCURACY", clauses.targetAccuracyPercent());
    listClause(writer, "WITH", clauses.options());
    clause(writer, "WHERE", clauses.where());
  }
}
