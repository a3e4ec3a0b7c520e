package io.phenixdb.planner.ddl.follow;

import io.phenixdb.parser.expression.MergedAlias;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.time.PastTable;
import io.phenixdb.planner.query.ResolvedNames;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the meaning of a view's query when a relation gains, loses or renames a column. Lists of
 * column aliases follow the positions, and a relation gets such a list where a name would clash
 * with one in USING. Changes one tree in place.
 *
 * <pre>{@code
 * a JOIN b USING (id) JOIN c USING (z)   ->   a AS a (id, z_1) JOIN b USING (id) JOIN c USING (z)
 * }</pre>
 */
final class ColumnLists {
  private final ColumnChange change;
  private final ResolvedNames resolved;

  /** The names in USING anywhere in the query: no other column of a join may take one. */
  private final Set<String> joinColumns = new HashSet<>();

  ColumnLists(ColumnChange change, ResolvedNames resolved) {
    this.change = change;
    this.resolved = resolved;
  }

  void follow(SqlNode query) {
    List<SqlSelect> selects = new ArrayList<>();
    query.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            if (call instanceof SqlSelect select) {
              selects.add(select);
            } else if (call instanceof SqlJoin join
                && join.getCondition() instanceof SqlNodeList using) {
              joinColumns.addAll(SqlIdentifier.simpleNames(using));
            }
            return super.visit(call);
          }
        });
    for (SqlSelect select : selects) {
      if (select.getFrom() instanceof SqlNode from) {
        select.setFrom(item(from, Set.of()));
      }
    }
  }

  private SqlNode item(SqlNode node, Set<String> reserved) {
    if (node instanceof SqlJoin join) {
      join.setLeft(item(join.getLeft(), joinColumns));
      join.setRight(item(join.getRight(), joinColumns));
    } else if (node instanceof SqlCall call
        && (call.getOperator() == MergedAlias.INSTANCE || call.getKind() == SqlKind.TABLESAMPLE)) {
      call.setOperand(0, item(call.operand(0), reserved));
    } else {
      List<SqlNode> parts =
          node.getKind() == SqlKind.AS ? ((SqlCall) node).getOperandList() : List.of(node);
      if (changedName(parts.getFirst()) instanceof SqlIdentifier name) {
        List<String> aliases = SqlIdentifier.simpleNames(parts.subList(1, parts.size()));
        List<String> list =
            list(columns(parts.getFirst()), aliases.stream().skip(1).toList(), reserved);
        String alias = aliases.isEmpty() ? name.names.getLast() : aliases.getFirst();
        return list == null ? node : Trees.as(parts.getFirst(), alias, list);
      }
    }
    return node;
  }

  /** The name of the changed relation, if an item without an alias reads that; else null. */
  private @Nullable SqlIdentifier changedName(SqlNode item) {
    return switch (item) {
      case SqlIdentifier name ->
          name.names.size() == 2
                  && change
                      .relations()
                      .contains(new QualifiedName(name.names.get(0), name.names.get(1)))
              ? name
              : null;
      case TieredTable tiered -> changedName(tiered.table());
      case PastTable past -> changedName(past.table());
      case SqlCall hinted when hinted.getKind() == SqlKind.TABLE_REF ->
          changedName(hinted.operand(0));
      default -> null;
    };
  }

  /** An attached partition may show its columns in an order of its own. */
  private List<String> columns(SqlNode relation) {
    return resolved.item(relation) instanceof ResolvedNames.Item item
        ? item.columns()
        : change.columns();
  }

  /** The aliases of all columns after the change; null if the relation needs none. */
  private @Nullable List<String> list(
      List<String> columns, List<String> aliases, Set<String> reserved) {
    String oldName = change.oldName();
    String newName = change.newName();
    boolean clashes =
        newName != null
            && (reserved.contains(newName) || (oldName != null && reserved.contains(oldName)));
    if (aliases.isEmpty() && !clashes && !change.keepsNames()) {
      return null;
    }
    List<String> list = new ArrayList<>(aliases);
    list.addAll(columns.subList(aliases.size(), columns.size()));
    if (newName == null) {
      list.remove(columns.indexOf(oldName));
    } else if (oldName == null) {
      String name = newName;
      for (int number = 1; list.contains(name) || reserved.contains(name); number++) {
        name = newName + "_" + number;
      }
      list.add(name);
    }
    return list;
  }
}
