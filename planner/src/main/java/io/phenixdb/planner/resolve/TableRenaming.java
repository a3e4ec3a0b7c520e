package io.phenixdb.planner.resolve;

import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/**
 * Gives a table another name in the texts of views, which hold full names. Its columns may be
 * qualified by the old name: that becomes an alias.
 *
 * <pre>{@code
 * SELECT old.a FROM main.old     ->     SELECT old.a FROM main.new AS old
 * }</pre>
 */
public final class TableRenaming {
  private final QualifiedName oldName;
  private final QualifiedName newName;

  /** A renaming. */
  public TableRenaming(QualifiedName oldName, QualifiedName newName) {
    this.oldName = oldName;
    this.newName = newName;
  }

  /** A query or an expression with the new name. */
  public SqlNode in(SqlNode tree) {
    return Objects.requireNonNull(tree.accept(new Renaming()));
  }

  /**
   * An expression over the rows of the table itself, as a policy has it. There the name of the
   * table qualifies columns, unless a subquery has an item of that name.
   */
  public SqlNode inConditionOfTable(SqlNode condition) {
    return Objects.requireNonNull(in(condition).accept(new OwnQualifier()));
  }

  private final class OwnQualifier extends SqlShuttle {
    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      SqlNode query = call instanceof SqlOrderBy ordered ? ordered.query : call;
      return query instanceof SqlSelect select && hasOldName(select.getFrom())
          ? call
          : super.visit(call);
    }

    private boolean hasOldName(@Nullable SqlNode from) {
      return from instanceof SqlJoin join
          ? hasOldName(join.getLeft()) || hasOldName(join.getRight())
          : from != null && oldName.name().equals(SqlValidatorUtil.alias(from));
    }

    @Override
    public SqlNode visit(SqlIdentifier column) {
      return column.names.size() == 2 && column.names.getFirst().equals(oldName.name())
          ? column.setName(0, newName.name())
          : column;
    }
  }

  private boolean isOld(SqlIdentifier name) {
    return name.names.size() == 2
        && name.names.getFirst().equals(oldName.schema())
        && name.names.getLast().equals(oldName.name());
  }

  private final class Renaming extends TableNameShuttle {
    @Override
    protected SqlIdentifier renamed(SqlIdentifier name) {
      return isOld(name)
          ? new SqlIdentifier(List.of(newName.schema(), newName.name()), name.getParserPosition())
          : name;
    }

    @Override
    protected SqlNode withoutAlias(SqlNode table, SqlIdentifier name) {
      return isOld(name)
          ? SqlStdOperatorTable.AS.createCall(
              name.getParserPosition(),
              table,
              new SqlIdentifier(oldName.name(), name.getParserPosition()))
          : table;
    }

    /** A column with the table's full name before it is qualified by the alias. */
    @Override
    public SqlNode visit(SqlIdentifier column) {
      return column.names.size() == 3 && isOld(column.getComponent(0, 2))
          ? column.getComponent(1, 3)
          : column;
    }
  }
}
