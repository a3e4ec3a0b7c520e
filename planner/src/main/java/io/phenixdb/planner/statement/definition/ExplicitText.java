package io.phenixdb.planner.statement.definition;

import io.phenixdb.parser.expression.MergedAlias;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectItems;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSetOperator;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Writes into a new text what it means, so that later objects, columns and settings do not change
 * that, even after a dump. Stars become lists, NATURAL becomes USING, arguments are cast to the
 * types of their parameters, and constants get their values. Used once.
 *
 * <pre>{@code
 * SELECT * FROM a NATURAL JOIN b   ->   SELECT a.id, a.x, b.y FROM main.a JOIN main.b USING (id)
 * }</pre>
 */
final class ExplicitText extends NameWriter {
  private static final int NATURAL_OPERAND = 1;
  private static final int TYPE_OPERAND = 2;
  private static final int CONDITION_TYPE_OPERAND = 4;
  private static final int CONDITION_OPERAND = 5;

  private final ConstantTexts constants;
  private final boolean plainView;
  private boolean namesColumns;
  private int mergedAliases;

  ExplicitText(ResolvedText source, ConstantTexts constants, boolean namesColumns) {
    super(source, source.context().catalog());
    Kind kind = source.text().kind();
    this.constants = constants;
    this.plainView = kind == Kind.VIEW || kind == Kind.MATERIALIZED_VIEW;
    // A function must not reveal the columns of a file that its author's session could not read.
    boolean unchecked =
        (kind == Kind.BODY || kind == Kind.PARAMETER_DEFAULT)
            && Calls.anyIn(source.tree(), call -> call.getKind() == SqlKind.COLLECTION_TABLE);
    this.namesColumns = namesColumns && kind != Kind.CONTINUOUS_AGGREGATE && !unchecked;
  }

  /** A view that keeps a star selects the columns that it has now, unless two have one name. */
  @Override
  SqlNode tree() {
    SqlNode tree = super.tree();
    List<String> labels = names.result.stream().map(ResolvedNames.Output::label).toList();
    return plainView
            && !needsAnotherPass()
            && hasStar(tree)
            && !labels.isEmpty()
            && Set.copyOf(labels).size() == labels.size()
        ? Selects.of(Trees.names(labels), Trees.as(tree, "frozen"), null)
        : tree;
  }

  /** Whether the text has new aliases, by which a star can be expanded once they are bound. */
  boolean needsAnotherPass() {
    return mergedAliases > 0;
  }

  private static boolean hasStar(SqlNode query) {
    return switch (query) {
      case SqlSelect select -> select.getSelectList().stream().anyMatch(SelectItems::isStar);
      case SqlOrderBy ordered -> hasStar(ordered.query);
      case SqlWith with -> hasStar(with.body);
      case SqlCall set when set.getOperator() instanceof SqlSetOperator ->
          set.getOperandList().stream().anyMatch(ExplicitText::hasStar);
      default -> false;
    };
  }

  @Override
  String constant(String literal, DataType type) {
    return constants.fixed(literal, type);
  }

  @Override
  public SqlNode visit(SqlIdentifier name) {
    return namesColumns
            && plainView
            && name.isSimple()
            && names.columns.get(name) instanceof List<List<String>> found
            && found.getFirst().size() > 1
        ? Trees.name(found.getFirst().getFirst(), name.getSimple())
        : super.visit(name);
  }

  @Override
  public SqlNode visit(SqlCall call) {
    boolean outer = namesColumns;
    namesColumns &= !(call instanceof GraphTable); // Its names are variables and properties.
    SqlCall copy = (SqlCall) super.visit(call);
    namesColumns = outer;
    if (names.calls.get(call.getOperator()) instanceof ResolvedNames.Overload overload) {
      overload.casts().forEach((index, type) -> cast(copy, index, type));
    } else if (isBuiltInWithUserSchema(call)) {
      return UserFunctionNames.renamed(copy, List.of(call.getOperator().getName()));
    } else if (namesColumns && copy instanceof GraphTable pattern) {
      List<SqlNode> columns = pattern.columns.stream().flatMap(this::expanded).toList();
      pattern.columns.clear();
      pattern.columns.addAll(columns);
    } else if (namesColumns && copy instanceof SqlSelect select) {
      select.setSelectList(
          Trees.list(select.getSelectList().stream().flatMap(this::expanded).toList()));
      if (plainView && hasStar(select) && select.getFrom() instanceof SqlNode from) {
        select.setFrom(withMergedAliases(from));
      }
    } else if (namesColumns && call instanceof SqlJoin join && join.isNatural()) {
      nameCommonColumns(join, copy);
    } else if (namesColumns
        && plainView
        && call.getKind() == SqlKind.AS
        && call.operandCount() == 2
        && names.items.get(call) instanceof ResolvedNames.Item function
        && function.scalar()) {
      return Trees.as(
          copy.operand(0), call.<SqlIdentifier>operand(1).getSimple(), function.columns());
    }
    return copy;
  }

  /** Any schema may qualify a built-in function, and may get a function of that name later. */
  private boolean isBuiltInWithUserSchema(SqlCall call) {
    return call.getOperator() instanceof SqlFunction function
        && function.getSqlIdentifier() instanceof SqlIdentifier name
        && name.names.size() == 2
        && !SystemTableDefinitions.isSystemSchema(name.names.getFirst())
        && BuiltInNames.contains(function.getName())
        && UserFunctionNames.find(call, source.context()) == null;
  }

  private static void cast(SqlCall call, int index, DataType type) {
    if (call.operand(index).getKind() == SqlKind.ARGUMENT_ASSIGNMENT) {
      cast(call.operand(index), 0, type);
    } else {
      call.setOperand(index, Trees.cast(call.operand(index), type));
    }
  }

  private Stream<SqlNode> expanded(SqlNode item) {
    return SelectItems.isStar(item)
            && names.columns.get(item) instanceof List<List<String>> columns
            && !columns.isEmpty()
        ? columns.stream().map(parts -> new SqlIdentifier(parts, SqlParserPos.ZERO))
        : Stream.of(item);
  }

  /**
   * A merged column belongs to no table, so only an alias of USING tells it from others of its
   * name.
   */
  private SqlNode withMergedAliases(SqlNode item) {
    if (!(item instanceof SqlJoin join)) {
      return item;
    }
    join.setLeft(withMergedAliases(join.getLeft()));
    join.setRight(withMergedAliases(join.getRight()));
    return join.getCondition() instanceof SqlNodeList
        ? Trees.apply(MergedAlias.INSTANCE, join, Trees.name("merged_" + ++mergedAliases))
        : join;
  }

  private void nameCommonColumns(SqlJoin join, SqlCall copy) {
    if (names.items.get(join.getLeft()) != null && names.items.get(join.getRight()) != null) {
      List<String> common = names.commonColumns(join);
      copy.setOperand(NATURAL_OPERAND, Trees.truth(false));
      if (common.isEmpty() && join.getJoinType() == JoinType.INNER) {
        copy.setOperand(TYPE_OPERAND, JoinType.CROSS.symbol(SqlParserPos.ZERO));
        return;
      }
      JoinConditionType type = common.isEmpty() ? JoinConditionType.ON : JoinConditionType.USING;
      copy.setOperand(CONDITION_TYPE_OPERAND, type.symbol(SqlParserPos.ZERO));
      copy.setOperand(
          CONDITION_OPERAND,
          common.isEmpty() ? Trees.truth(true) : Trees.list(Trees.names(common)));
    }
  }
}
