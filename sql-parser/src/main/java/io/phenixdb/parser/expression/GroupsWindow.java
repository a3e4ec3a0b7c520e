package io.phenixdb.parser.expression;

import static java.util.Objects.requireNonNull;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.util.SqlVisitor;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/** A window whose frame counts groups of peers. Calcite's node knows only ROWS and RANGE. */
public final class GroupsWindow extends SqlWindow {
  private static final SqlOperator OPERATOR = new Operator();

  /** Creates the node with the parts of a window that has a frame of ROWS. */
  public GroupsWindow(SqlWindow rows) {
    super(
        rows.getParserPosition(),
        rows.getDeclName(),
        rows.getRefName(),
        rows.getPartitionList(),
        rows.getOrderList(),
        SqlLiteral.createBoolean(true, rows.getParserPosition()),
        rows.getLowerBound(),
        rows.getUpperBound(),
        null,
        rows.getExclude());
  }

  @Override
  public SqlOperator getOperator() {
    return OPERATOR;
  }

  @Override
  public boolean equalsDeep(@Nullable SqlNode node, Litmus litmus) {
    return node instanceof GroupsWindow
        ? super.equalsDeep(node, litmus)
        : litmus.fail("{} != {}", this, node);
  }

  /** Keeps the class of the node in its copies. */
  private static final class Operator extends SqlSpecialOperator {
    private static final SqlOperator PLAIN =
        SqlWindow.create(
                null,
                null,
                SqlNodeList.EMPTY,
                SqlNodeList.EMPTY,
                SqlLiteral.createBoolean(false, SqlParserPos.ZERO),
                null,
                null,
                null,
                SqlParserPos.ZERO)
            .getOperator();

    Operator() {
      super("GROUPS WINDOW", SqlKind.WINDOW, 2);
    }

    @Override
    public SqlCall createCall(
        @Nullable SqlLiteral quantifier, SqlParserPos position, @Nullable SqlNode... operands) {
      return new GroupsWindow((SqlWindow) PLAIN.createCall(quantifier, position, operands));
    }

    @Override
    public <R> void acceptCall(
        SqlVisitor<R> visitor,
        SqlCall call,
        boolean onlyExpressions,
        SqlBasicVisitor.ArgHandler<R> handler) {
      PLAIN.acceptCall(visitor, call, onlyExpressions, handler);
    }

    @Override
    public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
      SqlWindow window = (SqlWindow) call;
      SqlWriter.Frame frame = writer.startList(SqlWriter.FrameTypeEnum.WINDOW, "(", ")");
      if (window.getRefName() instanceof SqlIdentifier base) {
        base.unparse(writer, 0, 0);
      }
      keys(writer, "PARTITION BY", window.getPartitionList());
      keys(writer, "ORDER BY", window.getOrderList());
      writer.sep(window.getUpperBound() == null ? "GROUPS" : "GROUPS BETWEEN");
      requireNonNull(window.getLowerBound()).unparse(writer, 0, 0);
      if (window.getUpperBound() instanceof SqlNode upper) {
        writer.keyword("AND");
        upper.unparse(writer, 0, 0);
      }
      if (!SqlWindow.isExcludeNoOthers(window.getExclude())) {
        window.getExclude().unparse(writer, 0, 0);
      }
      writer.endList(frame);
    }

    private static void keys(SqlWriter writer, String clause, SqlNodeList keys) {
      if (!keys.isEmpty()) {
        writer.sep(clause);
        SqlWriter.Frame frame = writer.startList("", "");
        keys.unparse(writer, 0, 0);
        writer.endList(frame);
      }
    }
  }
}
