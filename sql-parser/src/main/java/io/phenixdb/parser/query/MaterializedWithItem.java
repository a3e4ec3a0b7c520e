package io.phenixdb.parser.query;

import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code name [(columns)] AS MATERIALIZED (query)} in a WITH clause. */
public final class MaterializedWithItem extends SqlWithItem {
  private static final SqlOperator OPERATOR =
      new SqlSpecialOperator("MATERIALIZED_WITH_ITEM", SqlKind.WITH_ITEM, 0) {
        @Override
        public SqlCall createCall(
            @Nullable SqlLiteral qualifier, SqlParserPos position, @Nullable SqlNode... operands) {
          return new MaterializedWithItem(
              position,
              (SqlIdentifier) Objects.requireNonNull(operands[0]),
              (SqlNodeList) operands[1],
              Objects.requireNonNull(operands[2]),
              (SqlLiteral) Objects.requireNonNull(operands[3]));
        }

        @Override
        public void unparse(SqlWriter writer, SqlCall call, int left, int right) {
          SqlWithItem item = (SqlWithItem) call;
          item.name.unparse(writer, getLeftPrec(), getRightPrec());
          if (item.columnList != null) {
            item.columnList.unparse(writer, getLeftPrec(), getRightPrec());
          }
          writer.keyword("AS MATERIALIZED");
          item.query.unparse(writer, MDX_PRECEDENCE, MDX_PRECEDENCE);
        }
      };

  /** Creates an item; {@code columns} is null without a list. */
  public MaterializedWithItem(
      SqlParserPos position,
      SqlIdentifier name,
      @Nullable SqlNodeList columns,
      SqlNode query,
      SqlLiteral recursive) {
    super(position, name, columns, query, recursive);
  }

  @Override
  public SqlOperator getOperator() {
    return OPERATOR;
  }
}
