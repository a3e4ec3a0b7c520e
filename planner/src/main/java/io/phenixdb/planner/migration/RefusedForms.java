package io.phenixdb.planner.migration;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;

/**
 * Spells out the forms that both dialects of an earlier release had and PostgreSQL lacks.
 * Stateless.
 */
final class RefusedForms {
  private RefusedForms() {}

  /** The text of a row or an array was the name of a JSON member. */
  static void memberNames(Site site) {
    if (site.name.equals("JSON_BUILD_OBJECT") || site.name.equals("JSONB_BUILD_OBJECT")) {
      for (int i = 0; i < site.operands.size(); i += 2) {
        if (site.type(i).row() != null || site.type(i).component() != null) {
          site.cast(site.operands.get(i), DataType.VARCHAR);
        }
      }
    }
  }

  /** A function that returned the rows of a table or view had the column names of its query. */
  static void resultNames(Site site) {
    PlanningContext context = site.trace.context;
    if (site.parent != null
        || site.trace.text.kind() != StoredText.Kind.BODY
        || !(site.trace.text.owner(context.catalog()) instanceof FunctionDefinition function)
        || function.result() == null) {
      return;
    }
    List<String> type = Identifiers.folded(function.result());
    List<String> declared =
        context.find(type, context.catalog()::table) instanceof TableDefinition table
            ? table.visibleColumns().stream().map(ColumnDefinition::name).toList()
            : context.find(type, context.catalog()::view) instanceof ViewDefinition view
                ? view.columnNames()
                : List.of();
    SqlNode query = site.node instanceof SqlOrderBy ordered ? ordered.query : site.node;
    if (query instanceof SqlSelect select
        && declared.size() > 1
        && select.getSelectList().size() == declared.size()
        && !select.getSelectList().stream().map(ItemNames::of).toList().equals(declared)) {
      site.doubt("other column names than its result, or another order");
    }
  }

  /** The row of a table had the aliases of its columns, as that of a subquery has. */
  static void rowNames(Site site) {
    if (site.has(Semantics.STANDARD)
        && site.node.getKind() == SqlKind.AS
        && site.operands.size() > 2
        && site.trace.names.objects.get(site.operands.getFirst()) instanceof TableDefinition table
        && site.trace.names.steps.stream()
            .anyMatch(step ->
                step.node() instanceof SqlIdentifier name
                    && name.names.getFirst().equals(site.operands.get(1).toString())
                    && (name.isSimple() || name.isStar())
                    && site.type(name).row() != null)) {
      List<SqlNode> all =
          Trees.names(table.visibleColumns().stream().map(ColumnDefinition::name).toList());
      site.edit(site.operands.getFirst(), each -> SelectBuilder.select(all).from(each).build());
    }
  }

  /** A string that was no value of the common type made texts of all values beside it. */
  static void unfitStrings(Site site) {
    for (List<SqlNode> values : CommonTypeRules.together(site)) {
      if (values.stream()
          .anyMatch(each ->
              each instanceof SqlCharStringLiteral literal
                  && site.trace.refused(literal.getValueAs(String.class)))) {
        for (SqlNode value : values) {
          if (site.type(value).kind() != TypeKind.NULL && !site.type(value).isCharacter()) {
            TextRules.asText(site, value);
            site.cast(value, DataType.VARCHAR);
          }
        }
      }
    }
  }

  /** A text in a column of a set operation made texts of the other values. */
  static void mixedColumns(Site site) {
    List<List<SqlNode>> columns =
        site.node.isA(SqlKind.SET_QUERY) ? CommonTypeRules.together(site) : List.of();
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).stream().map(site::type).anyMatch(Casts::isText)
          || hasStrings(site.node, i)) {
        columnAsText(site, site.node, i);
      }
    }
  }

  /**
   * Whether a VALUES in a set operation has only string literals in a column, which make a text.
   */
  private static boolean hasStrings(SqlNode query, int column) {
    return query.isA(SqlKind.SET_QUERY)
        ? Site.children(query).stream().anyMatch(input -> hasStrings(input, column))
        : query.getKind() == SqlKind.VALUES
            && CommonTypeRules.rows(query).stream()
                .allMatch(row -> row.get(column) instanceof SqlCharStringLiteral);
  }

  private static void columnAsText(Site site, SqlNode query, int column) {
    if (query.isA(SqlKind.SET_QUERY)) {
      Site.children(query).forEach(input -> columnAsText(site, input, column));
      return;
    }
    for (List<SqlNode> row : CommonTypeRules.rows(query)) {
      SqlNode value = row.get(column);
      if (WiderTypes.of(site.type(value), DataType.VARCHAR) != null) {
        continue;
      }
      UnaryOperator<SqlNode> text =
          each ->
              Trees.cast(
                  TextRules.hadOtherText(site, value) ? Trees.call("standard_text", each) : each,
                  DataType.VARCHAR);
      if (query instanceof SqlOrderBy) {
        // Its keys must still sort the values, and not their texts.
        List<String> names = columnNames(query);
        site.edit(query, each -> QueryRules.converting(each, names, column, text));
        return;
      }
      site.edit(value, text);
    }
  }

  private static List<String> columnNames(SqlNode query) {
    return query instanceof SqlSelect select
        ? select.getSelectList().stream()
            .map(item -> Objects.requireNonNullElse(ItemNames.of(item), "?column?"))
            .toList()
        : query.getKind() == SqlKind.VALUES
            ? IntStream.rangeClosed(1, CommonTypeRules.rows(query).getFirst().size())
                .mapToObj(i -> "column" + i)
                .toList()
            : columnNames(
                query instanceof SqlWith with ? with.body : Site.children(query).getFirst());
  }

  /**
   * An unnamed column was named by its position. This writes those names where others can read
   * them: in the queries of FROM and WITH, and in that of a view.
   */
  static void nameColumns(SqlNode tree, boolean isView) {
    if (isView) {
      nameItems(tree);
    }
    Site.walk(
        tree,
        null,
        (node, _) -> {
          if (node instanceof SqlSelect select && select.getFrom() instanceof SqlNode from) {
            nameItems(from);
          } else if (node instanceof SqlWithItem item && item.columnList == null) {
            nameItems(item.query);
          }
        });
  }

  private static void nameItems(SqlNode relation) {
    switch (relation) {
      case SqlSelect select -> {
        SqlNodeList items = select.getSelectList();
        for (int i = 0; i < items.size(); i++) {
          SqlNode last = items.get(i);
          last = last.getKind() == SqlKind.DOT ? Site.children(last).getLast() : last;
          if (!(last instanceof SqlIdentifier) && ItemNames.of(items.get(i)) == null) {
            items.set(i, Trees.as(items.get(i), "column" + (i + 1)));
          }
        }
      }
      case SqlOrderBy ordered -> nameItems(ordered.query);
      case SqlWith with -> nameItems(with.body);
      case SqlJoin join ->
          List.of(join.getLeft(), join.getRight()).forEach(RefusedForms::nameItems);
      default -> {
        if (relation.isA(SqlKind.SET_QUERY) || relation.isA(Set.of(SqlKind.AS, SqlKind.LATERAL))) {
          nameItems(Site.children(relation).getFirst());
        }
      }
    }
  }
}
