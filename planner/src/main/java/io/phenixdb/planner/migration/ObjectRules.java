package io.phenixdb.planner.migration;

import io.phenixdb.planner.binder.value.ObjectNames;
import io.phenixdb.planner.logical.type.ReferenceSqlType;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * Keeps the OID of a computed {@code regclass} or its kin where that stood in a row, in the text of
 * an array, or in the JSON of the standard dialect. These have the name today. Stateless.
 */
final class ObjectRules {
  private ObjectRules() {}

  static void rewrite(Site site) {
    if (hadNames(site)) {
      return;
    }
    if (site.node instanceof SqlIdentifier name) {
      wholeRow(site, name);
    }
    boolean inJson = site.type().kind() == TypeKind.JSON;
    boolean inRow = site.node.getKind() == SqlKind.ROW && site.type().row() != null;
    for (SqlNode operand : site.operands) {
      if (!(site.trace.value(operand) instanceof RexNode value)) {
        continue;
      }
      if (value.getType() instanceof ReferenceSqlType) {
        if (inRow || (inJson && site.has(Semantics.STANDARD))) {
          site.cast(operand, DataType.BIGINT);
        }
      } else if (ObjectNames.hasNamedElements(value.getType())
          && (inJson || site.type().isCharacter())) {
        site.cast(operand, DataType.array(DataType.BIGINT));
      }
    }
  }

  /** The PostgreSQL dialect gave the names of a row that was the argument of a JSON function. */
  private static boolean hadNames(Site site) {
    return !site.has(Semantics.STANDARD)
        && Site.nameOf(site.parent).contains("JSON")
        && site.type().row() != null;
  }

  /** The row of a subquery or a view is replaced by that of a subquery over its columns. */
  private static void wholeRow(Site site, SqlIdentifier name) {
    if (!(site.type().row() instanceof RowType type
        && site.trace.value(name) instanceof RexCall value
        && site.parent != null
        && site.parent.getKind() != SqlKind.DOT)) {
      return;
    }
    // On the outer side of a join, the row is the result of a CASE.
    List<RexNode> fields =
        value.isA(SqlKind.CASE) && value.getOperands().get(1) instanceof RexCall row
            ? row.getOperands()
            : value.getOperands();
    if (fields.size() != type.fields().size() || fields.stream().noneMatch(ObjectNames::isName)) {
      return;
    }
    List<SqlNode> items = new ArrayList<>();
    for (int i = 0; i < fields.size(); i++) {
      String field = type.fields().get(i).name();
      SqlNode column = Trees.name(name.names.getFirst(), field);
      items.add(
          Trees.as(
              ObjectNames.isName(fields.get(i)) ? Trees.cast(column, DataType.BIGINT) : column,
              field));
    }
    site.edit(
        name,
        _ ->
            SelectBuilder.select(List.of(Trees.name("oids")))
                .from(Trees.as(SelectBuilder.select(items).build(), "oids"))
                .build());
  }
}
