package io.phenixdb.parser.grammar;

import io.phenixdb.parser.ddl.CreateTable;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code SELECT ... INTO [TEMPORARY] [TABLE] name ...}: another spelling of CREATE TABLE AS.
 *
 * @param select where the word SELECT stands
 */
record SelectInto(SqlParserPos select, SqlIdentifier table, boolean temporary) {

  /** Returns whether it belongs to the first SELECT of a whole query. */
  boolean isPartOf(SqlNode query) {
    return switch (query) {
      case SqlOrderBy ordered -> isPartOf(ordered.query);
      case SqlWith with -> isPartOf(with.body);
      case SqlSelect first -> startsAt(first.getParserPosition());
      case SqlCall call when call.operandCount() == 2 -> isPartOf(call.operand(0));
      default -> false;
    };
  }

  private boolean startsAt(SqlParserPos position) {
    return position.getLineNum() == select.getLineNum()
        && position.getColumnNum() == select.getColumnNum();
  }

  /** Returns the statement that creates and fills the table. */
  SqlNode statement(SqlNode query) {
    return new CreateTable(
        query.getParserPosition(),
        new CreateTable.Clauses(
            table,
            temporary,
            false,
            SqlNodeList.EMPTY,
            null,
            null,
            null,
            SqlNodeList.EMPTY,
            null,
            query,
            true,
            CreateTable.CommitAction.PRESERVE_ROWS));
  }
}
