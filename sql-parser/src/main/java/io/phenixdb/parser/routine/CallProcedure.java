package io.phenixdb.parser.routine;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code CALL procedure(arguments)}. */
public final class CallProcedure extends Statement {
  private final SqlCall call;

  /** Creates the node. */
  public CallProcedure(SqlParserPos position, SqlCall call) {
    super(position);
    this.call = call;
  }

  /** Returns the procedure with its arguments. */
  public SqlCall call() {
    return call;
  }

  @Override
  public String title() {
    return "CALL";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return List.of(call);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new CallProcedure(position, (SqlCall) children.node(0));
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("CALL");
    call.unparse(writer, 0, 0);
  }
}
