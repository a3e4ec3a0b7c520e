package io.phenixdb.planner.ddl.follow;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.error.PlanningErrors;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.routine.RowVariables;
import io.phenixdb.planner.stored.StoredSql;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.List;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * An SQL text in the catalog, with what its names refer to.
 *
 * @param owner the definition that it is a part of, for messages
 * @param object the table, view or domain in whose scope its names are resolved
 * @param table the table that the definition belongs to, or null
 * @param type the type of a {@link Kind#VALUE} or of a domain's value; else null
 */
public record StoredText(
    String owner,
    Kind kind,
    String sql,
    QualifiedName object,
    long objectId,
    @Nullable TableDefinition table,
    @Nullable DataType type) {
  private static final SqlParserPos NOWHERE = SqlParserPos.ZERO;

  /** What a text is. */
  public enum Kind {
    /** The query of a view or of a materialized view. */
    QUERY,
    /** An expression over a row of the table. */
    ROW,
    /** An expression over a row of the table whose value is stored. */
    GENERATED,
    /** The condition of a trigger, over the rows {@code new} and {@code old}. */
    TRIGGER,
    /** A default, or a bound of a partition. */
    VALUE,
    /** A condition of a domain, over {@code value}. */
    DOMAIN
  }

  /** The scope of the text's names in a catalog. */
  public DdlScope scopeIn(Catalog catalog, DdlScope statement) {
    PlanningContext context =
        statement.context().ofDefinition(catalog, object.schema()).inside(object, objectId);
    return DdlScope.of(context, statement.queries().in(context));
  }

  /** Why the text cannot be bound in a catalog; null when it can. */
  @Nullable String error(Catalog catalog, DdlScope statement) {
    try {
      var unused = scopeIn(catalog, statement).queries().columns(asQuery());
      return null;
    } catch (RuntimeException e) {
      return String.valueOf(PlanningErrors.translate(e).getMessage());
    }
  }

  /** A new syntax tree of the text. */
  public SqlNode parse() {
    return kind == Kind.QUERY ? StoredSql.query(sql) : StoredSql.expression(sql);
  }

  /** Whether the database stores what the text computes, and relies on that to stay right. */
  boolean isMaterialized() {
    return kind == Kind.GENERATED
        || (kind == Kind.QUERY && table != null && table.continuous() != null);
  }

  /** A query in which the names of the text mean what they mean in its definition. */
  public SqlNode asQuery() {
    SqlNode tree = parse();
    return switch (kind) {
      case QUERY -> tree;
      case ROW -> select(tree, row(requireNonNull(table).name().name()));
      case GENERATED ->
          select(type == null ? tree : assigned(tree), row(requireNonNull(table).name().name()));
      case TRIGGER ->
          select(
              RowVariables.withFields(tree, requireNonNull(table)),
              new SqlJoin(
                  NOWHERE,
                  row(RowVariables.NEW),
                  SqlLiteral.createBoolean(false, NOWHERE),
                  JoinType.CROSS.symbol(NOWHERE),
                  row(RowVariables.OLD),
                  JoinConditionType.NONE.symbol(NOWHERE),
                  null));
      case VALUE -> select(assigned(tree), null);
      case DOMAIN ->
          select(
              tree,
              SqlStdOperatorTable.AS.createCall(
                  NOWHERE,
                  select(assigned(SqlLiteral.createNull(NOWHERE)), null),
                  new SqlIdentifier("$domain", NOWHERE),
                  new SqlIdentifier(TypeDefinition.VALUE, NOWHERE)));
    };
  }

  private SqlNode assigned(SqlNode value) {
    return Assigned.to(requireNonNull(type), value);
  }

  private SqlNode row(String alias) {
    QualifiedName name = requireNonNull(table).name();
    return SqlStdOperatorTable.AS.createCall(
        NOWHERE,
        new SqlIdentifier(List.of(name.schema(), name.name()), NOWHERE),
        new SqlIdentifier(alias, NOWHERE));
  }

  private static SqlNode select(SqlNode item, @Nullable SqlNode from) {
    return Selects.of(NOWHERE, SqlNodeList.of(item), from, null);
  }

  /** The error that a change is not possible because of this text (2BP01). */
  DatabaseException refusal(SqlNode place, String change, String reason) {
    return StatementErrors.at(
        place,
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "cannot " + change + ": " + owner + " " + reason,
        "drop that first and create it again afterwards");
  }
}
