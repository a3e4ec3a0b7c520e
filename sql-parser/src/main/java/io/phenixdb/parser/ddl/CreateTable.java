package io.phenixdb.parser.ddl;

import static io.phenixdb.parser.tree.Texts.clause;
import static io.phenixdb.parser.tree.Texts.listClause;
import static io.phenixdb.parser.tree.Texts.wordsIf;

import io.phenixdb.parser.time.PartitionClause;
import io.phenixdb.parser.time.PeriodDefinition;
import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code CREATE [TEMPORARY] TABLE [IF NOT EXISTS] name (columns and constraints) [TIERING ...]} or
 * {@code ... AS query}.
 */
public final class CreateTable extends Statement {

  /**
   * The clauses.
   *
   * @param temporary whether the table is the session's own and goes with it
   * @param elements {@link ColumnDefinition}s, {@link LikeTable}s, {@link PeriodDefinition}s and
   *     {@link TableConstraint}s in the order of the text; for {@code AS query} simple names of the
   *     columns, or empty where the query names them
   * @param partitioning what its partitions go by, or null
   * @param versioning how the table keeps its history, or null
   * @param options those of {@code WITH (...)}, each an {@link io.phenixdb.parser.tree.OptionEntry}
   * @param withData whether {@code AS query} also fills the table
   * @param onCommit what happens to a temporary table at the end of a transaction
   */
  public record Clauses(
      SqlIdentifier name,
      boolean temporary,
      boolean ifNotExists,
      SqlNodeList elements,
      @Nullable PartitionClause partitioning,
      @Nullable TieringClause tiering,
      @Nullable VersioningClause versioning,
      SqlNodeList options,
      @Nullable DistributionClause distribution,
      @Nullable SqlNode query,
      boolean withData,
      CommitAction onCommit)
      implements NodePart {}

  /** What happens to a temporary table when a transaction commits. */
  public enum CommitAction {
    PRESERVE_ROWS,
    DELETE_ROWS,
    DROP
  }

  /** The clauses as written. */
  public final Clauses clauses;

  /** Creates a statement. */
  public CreateTable(SqlParserPos position, Clauses clauses) {
    super(position, "CREATE TABLE");
    this.clauses = clauses;
  }

  /** Returns the statement for a plain table with some columns and constraints. */
  public static CreateTable of(SqlParserPos position, SqlIdentifier name, SqlNodeList elements) {
    return new CreateTable(
        position,
        new Clauses(
            name,
            false,
            false,
            elements,
            null,
            null,
            null,
            SqlNodeList.EMPTY,
            null,
            null,
            true,
            CommitAction.PRESERVE_ROWS));
  }

  /** Returns the table's name, perhaps with its schema. */
  public SqlIdentifier name() {
    return clauses.name();
  }

  /** Returns whether the table is the session's own and goes with it. */
  public boolean temporary() {
    return clauses.temporary();
  }

  /** Returns whether an existing table is no error. */
  public boolean ifNotExists() {
    return clauses.ifNotExists();
  }

  /** Returns the columns; empty for {@code AS query}. */
  public List<ColumnDefinition> columns() {
    return clauses.elements().stream()
        .filter(ColumnDefinition.class::isInstance)
        .map(ColumnDefinition.class::cast)
        .toList();
  }

  /** Returns the tables whose columns this one takes over. */
  public List<LikeTable> models() {
    return clauses.elements().stream()
        .filter(LikeTable.class::isInstance)
        .map(LikeTable.class::cast)
        .toList();
  }

  /** Returns all constraints, those of columns first. */
  public List<TableConstraint> constraints() {
    List<TableConstraint> constraints = new ArrayList<>();
    columns().forEach(column -> constraints.addAll(column.constraints()));
    for (SqlNode element : clauses.elements()) {
      if (element instanceof TableConstraint constraint) {
        constraints.add(constraint);
      }
    }
    return constraints;
  }

  /** Returns the names that INHERITS or OF gives. */
  public List<SqlIdentifier> lineage(SetLineage.Kind kind) {
    return clauses.elements().stream()
        .filter(SetLineage.class::isInstance)
        .map(SetLineage.class::cast)
        .filter(each -> each.action() == kind)
        .map(SetLineage::name)
        .toList();
  }

  /** Returns the periods that are declared. */
  public List<PeriodDefinition> periods() {
    return clauses.elements().stream()
        .filter(PeriodDefinition.class::isInstance)
        .map(PeriodDefinition.class::cast)
        .toList();
  }

  /** Returns the column names given before {@code AS query}; empty where there are none. */
  public List<SqlIdentifier> queryColumns() {
    return clauses.elements().stream()
        .filter(SqlIdentifier.class::isInstance)
        .map(SqlIdentifier.class::cast)
        .toList();
  }

  /** Returns the tiering clause, or null. */
  public @Nullable TieringClause tiering() {
    return clauses.tiering();
  }

  /** Returns how the table keeps its history, or null. */
  public @Nullable VersioningClause versioning() {
    return clauses.versioning();
  }

  /** Returns the query that gives columns and rows, or null. */
  public @Nullable SqlNode query() {
    return clauses.query();
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(clauses.temporary() ? "CREATE TEMPORARY TABLE" : title());
    wordsIf(clauses.ifNotExists(), writer, "IF NOT EXISTS");
    Texts.write(writer, clauses.name());
    List<SqlIdentifier> type = lineage(SetLineage.Kind.OF);
    List<SqlIdentifier> parents = lineage(SetLineage.Kind.INHERIT);
    List<SqlNode> own =
        clauses.elements().stream().filter(each -> !(each instanceof SetLineage)).toList();
    type.forEach(name -> clause(writer, "OF", name));
    listClause(
        writer, "", own.isEmpty() && (clauses.query() != null || !type.isEmpty()) ? null : own);
    listClause(writer, "INHERITS", parents.isEmpty() ? null : parents);
    clause(writer, "", clauses.partitioning());
    clause(writer, "", clauses.tiering());
    clause(writer, "WITH", clauses.versioning());
    listClause(writer, "WITH", clauses.options().isEmpty() ? null : clauses.options());
    wordsIf(
        clauses.onCommit() != CommitAction.PRESERVE_ROWS,
        writer,
        "ON COMMIT " + clauses.onCommit().name().replace('_', ' '));
    clause(writer, "", clauses.distribution());
    Texts.queryClause(writer, clauses.query());
    wordsIf(!clauses.withData(), writer, "WITH NO DATA");
  }
}
