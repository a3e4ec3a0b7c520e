package io.phenixdb.planner.logical.lookup;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.time.PastTable;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.planner.syntax.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Copies a query and renames the tables, views and graphs in its FROM clauses. Other identifiers
 * are taken as columns.
 */
public class TableNameShuttle extends SqlShuttle {
  /** The operand of a select that holds its FROM clause. */
  private static final int FROM_OPERAND = 2;

  /** The operand of a select that holds hints; Calcite does not let it be replaced. */
  private static final int HINTS_OPERAND = 11;

  /** Calls in FROM whose first operand stands in FROM too. */
  static final Set<SqlKind> FROM_WRAPPERS = Set.of(SqlKind.AS, SqlKind.LATERAL, SqlKind.TABLE_REF);

  /** Gives the name to write in the place of one; the same for what stays. */
  private final UnaryOperator<SqlIdentifier> renaming;

  /** Whether a table without an alias gets its old name as one. */
  private final boolean keepsNames;

  TableNameShuttle(UnaryOperator<SqlIdentifier> renaming, boolean keepsNames) {
    this.renaming = renaming;
    this.keepsNames = keepsNames;
  }

  /** A copy of a query that reads other relations under the old names. */
  public static SqlNode redirected(SqlNode query, UnaryOperator<SqlIdentifier> target) {
    return Objects.requireNonNull(query.accept(new TableNameShuttle(target, true)));
  }

  private SqlNode withoutAlias(SqlNode table, SqlIdentifier name) {
    return keepsNames ? Trees.as(table, name.names.getLast()) : table;
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    return switch (call) {
      case SqlSelect select -> select(select);
      case GraphTable graphTable -> {
        GraphTable inner = (GraphTable) super.visit(graphTable);
        yield inner == null
            ? null
            : new GraphTable(
                inner.getParserPosition(),
                renaming.apply(inner.graph),
                inner.patterns,
                inner.where,
                inner.rows,
                inner.columns);
      }
      default -> super.visit(call);
    };
  }

  private @Nullable SqlNode select(SqlSelect select) {
    SqlSelect copy = (SqlSelect) select.clone(select.getParserPosition());
    for (int i = 0; i < select.operandCount(); i++) {
      SqlNode operand = select.getOperandList().get(i);
      if (operand != null && i != FROM_OPERAND && i != HINTS_OPERAND) {
        copy.setOperand(i, operand.accept(this));
      }
    }
    SqlNode from = select.getFrom();
    if (from != null) {
      copy.setFrom(from(from, false));
    }
    return copy;
  }

  private SqlNode from(SqlNode node, boolean aliased) {
    return switch (node) {
      case SqlIdentifier name -> aliased ? table(name) : withoutAlias(table(name), name);
      case SqlJoin join -> {
        SqlJoin copy = (SqlJoin) join.clone(join.getParserPosition());
        SqlNode condition = join.getCondition();
        copy.setLeft(from(join.getLeft(), false));
        copy.setRight(from(join.getRight(), false));
        if (condition != null) {
          copy.setOperand(5, condition.accept(this));
        }
        yield copy;
      }
      case TieredTable tiered -> {
        TieredTable copy =
            new TieredTable(tiered.getParserPosition(), table(tiered.table()), tiers(tiered));
        yield aliased ? copy : withoutAlias(copy, tiered.table());
      }
      case PastTable past -> {
        SqlNode moments = Objects.requireNonNull(super.visit(past));
        PastTable copy = ((PastTable) moments).of(renaming.apply(past.table));
        yield aliased ? copy : withoutAlias(copy, past.table);
      }
      case SqlCall call when FROM_WRAPPERS.contains(call.getKind()) -> {
        List<SqlNode> operands = new ArrayList<>(call.getOperandList());
        operands.set(0, from(call.operand(0), aliased || call.getKind() == SqlKind.AS));
        yield call.getOperator().createCall(call.getParserPosition(), operands);
      }
      default -> {
        SqlNode result = node.accept(this);
        yield result == null ? node : result;
      }
    };
  }

  private SqlIdentifier table(SqlIdentifier name) {
    return OnlyName.like(name, renaming.apply(name));
  }

  private static SqlNodeList tiers(TieredTable tiered) {
    SqlParserPos position = tiered.getParserPosition();
    List<SqlIdentifier> tiers =
        tiered.tierNames().stream().map(tier -> new SqlIdentifier(tier, position)).toList();
    return new SqlNodeList(tiers, position);
  }
}
