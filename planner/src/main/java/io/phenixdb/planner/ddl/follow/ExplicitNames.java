package io.phenixdb.planner.ddl.follow;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.planner.query.QueryPlanning;
import io.phenixdb.planner.query.ResolvedNames;
import io.phenixdb.planner.stored.StoredSql;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/**
 * Writes into the query of a view what its names mean, so that columns that tables get later do not
 * change it. Stars become lists, columns are qualified, and NATURAL becomes USING. Used once.
 *
 * <pre>{@code
 * SELECT * FROM a NATURAL JOIN b   ->   SELECT a.id, a.x, b.y FROM a JOIN b USING (id)
 * }</pre>
 */
public final class ExplicitNames extends SqlBasicVisitor<@Nullable Void> {
  private static final int NATURAL_OPERAND = 1;
  private static final int TYPE_OPERAND = 2;
  private static final int CONDITION_TYPE_OPERAND = 4;
  private static final int CONDITION_OPERAND = 5;

  private final ResolvedNames resolved;

  private ExplicitNames(ResolvedNames resolved) {
    this.resolved = resolved;
  }

  /**
   * The canonical text of a query with explicit names. A query stays as it is if it is invalid, or
   * if it expands into other syntax whose names do not exist in its own text.
   */
  public static String of(String sql, QueryPlanning queries) {
    try {
      SqlNode query = StoredSql.query(sql);
      query.accept(new ExplicitNames(queries.resolvedNames(query)));
      String explicit = CanonicalText.of(query);
      return explicit.equals(sql) || shape(explicit, queries).equals(shape(sql, queries))
          ? explicit
          : sql;
    } catch (DatabaseException invalid) {
      if (!invalid.state().code().startsWith("42")) {
        throw invalid;
      }
      return sql;
    }
  }

  private static List<List<Object>> shape(String sql, QueryPlanning queries) {
    return queries.columns(StoredSql.query(sql)).stream()
        .map(column -> List.<Object>of(column.label(), column.type()))
        .toList();
  }

  @Override
  public @Nullable Void visit(SqlIdentifier name) {
    if (name.isSimple()
        && resolved.columnsOf(name) instanceof List<List<String>> found
        && found.getFirst().size() > 1) {
      // A hidden column is written by another name than its own.
      name.setNames(List.of(found.getFirst().getFirst(), name.getSimple()), null);
    }
    return null;
  }

  @Override
  public @Nullable Void visit(SqlCall call) {
    if (call instanceof GraphTable) {
      return null; // Its names are those of variables and properties.
    }
    super.visit(call);
    if (call instanceof SqlSelect select) {
      select.setSelectList(
          Trees.list(select.getSelectList().stream().flatMap(i -> expanded(i).stream()).toList()));
      if (select.getFrom() instanceof SqlNode from) {
        select.setFrom(explicit(from));
      }
    }
    return null;
  }

  private List<SqlNode> expanded(SqlNode item) {
    return item instanceof SqlIdentifier star
            && star.isStar()
            && resolved.columnsOf(star) instanceof List<List<String>> columns
            && !columns.isEmpty()
        ? columns.stream()
            .<SqlNode>map(names -> new SqlIdentifier(names, SqlParserPos.ZERO))
            .toList()
        : List.of(item);
  }

  private SqlNode explicit(SqlNode item) {
    if (item instanceof SqlJoin join) {
      if (join.isNatural()) {
        nameCommonColumns(join);
      }
      join.setLeft(explicit(join.getLeft()));
      join.setRight(explicit(join.getRight()));
    } else if (item instanceof SqlCall as && as.getKind() == SqlKind.AS) {
      if (as.operandCount() == 2
          && resolved.item(as) instanceof ResolvedNames.Item function
          && function.scalar()) {
        return Trees.as(
            as.operand(0), as.<SqlIdentifier>operand(1).getSimple(), function.columns());
      }
      as.setOperand(0, explicit(as.operand(0)));
    }
    return item;
  }

  private void nameCommonColumns(SqlJoin join) {
    if (resolved.item(join.getLeft()) instanceof ResolvedNames.Item left
        && resolved.item(join.getRight()) instanceof ResolvedNames.Item right) {
      List<String> common = left.columns().stream().filter(right.columns()::contains).toList();
      boolean cross = common.isEmpty() && join.getJoinType() == JoinType.INNER;
      join.setOperand(NATURAL_OPERAND, Trees.truth(false));
      if (cross) {
        join.setOperand(TYPE_OPERAND, JoinType.CROSS.symbol(SqlParserPos.ZERO));
        return;
      }
      JoinConditionType type = common.isEmpty() ? JoinConditionType.ON : JoinConditionType.USING;
      join.setOperand(CONDITION_TYPE_OPERAND, type.symbol(SqlParserPos.ZERO));
      join.setOperand(
          CONDITION_OPERAND,
          common.isEmpty() ? Trees.truth(true) : Trees.list(Trees.names(common)));
    }
  }
}
