package io.phenixdb.planner.validate;

import io.phenixdb.parser.CancelPoint;
import io.phenixdb.planner.catalog.HiddenColumns;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.function.Concatenation;
import io.phenixdb.planner.function.EmptyIsNull;
import io.phenixdb.planner.function.NamedNotation;
import io.phenixdb.planner.syntax.ColumnNames;
import io.phenixdb.planner.syntax.CommonColumns;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlAsofJoin;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.calcite.sql.SqlPostfixOperator;
import org.apache.calcite.sql.SqlPrefixOperator;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlLikeOperator;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.validate.AggregatingSelectScope;
import org.apache.calcite.sql.validate.SelectScope;
import org.apache.calcite.sql.validate.SqlConformanceEnum;
import org.apache.calcite.sql.validate.SqlDelegatingConformance;
import org.apache.calcite.sql.validate.SqlValidatorCatalogReader;
import org.apache.calcite.sql.validate.SqlValidatorImpl;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/**
 * Calcite's validator with our habits: hidden columns stay out of {@code *}, a parameter without
 * any context is text.
 */
public final class PhenixValidator extends SqlValidatorImpl {
  /** Calls whose parameters got their types from the call itself; each is asked once. */
  private final Set<SqlNode> told = Collections.newSetFromMap(new IdentityHashMap<>());

  private final Set<SqlNode> inferredLinks = Collections.newSetFromMap(new IdentityHashMap<>());

  private boolean validating;

  private boolean keepHidden;

  /** A validator for one statement. */
  public PhenixValidator(
      SqlOperatorTable operators, SqlValidatorCatalogReader reader, RelDataTypeFactory types) {
    super(
        operators,
        reader,
        types,
        Config.DEFAULT
            .withConformance(new Conformance())
            .withIdentifierExpansion(true)
            .withTypeCoercionFactory(ImplicitConversions::new)
            .withDefaultNullCollation(org.apache.calcite.config.NullCollation.HIGH));
  }

  @Override
  public void validateAggregateParams(
      SqlCall call,
      @Nullable SqlNode filter,
      @Nullable SqlNodeList distinct,
      @Nullable SqlNodeList order,
      SqlValidatorScope scope) {
    super.validateAggregateParams(EmptyIsNull.ofAnyOrder(call), filter, distinct, order, scope);
  }

  /** Calcite lets an ASOF join have equalities of columns alone; it does not see the condition. */
  @Override
  protected void validateJoin(SqlJoin join, SqlValidatorScope scope) {
    SqlNode condition = join.getCondition();
    if (!(join instanceof SqlAsofJoin) || condition == null) {
      super.validateJoin(join, scope);
      return;
    }
    join.setOperand(5, SqlLiteral.createBoolean(true, condition.getParserPosition()));
    super.validateJoin(join, scope);
    SqlValidatorScope both = getJoinScope(join);
    SqlNode expanded = expand(condition, both);
    join.setOperand(5, expanded);
    validateWhereOrOn(both, expanded, "ON");
  }

  @Override
  protected void addToSelectList(
      List<SqlNode> list,
      Set<String> aliases,
      List<Map.Entry<String, RelDataType>> fieldList,
      SqlNode expression,
      SelectScope scope,
      boolean includeSystemVars) {
    if (keepHidden || !isHidden(expression)) {
      // Names that stand twice are told apart when the whole list is known.
      Set<String> own = new HashSet<>();
      super.addToSelectList(list, own, fieldList, expression, scope, includeSystemVars);
      aliases.addAll(own);
    }
  }

  /**
   * Calcite permutes the columns of {@code *} over a join with USING or NATURAL by their positions
   * in the tables, so that hidden columns must be there until it is done.
   */
  @Override
  protected RelDataType validateSelectList(
      SqlNodeList selectItems, SqlSelect select, RelDataType targetRowType) {
    boolean outer = keepHidden;
    keepHidden = CommonColumns.joinsByName(select.getFrom());
    try {
      RelDataType type = super.validateSelectList(selectItems, select, targetRowType);
      return visible(select, type);
    } finally {
      keepHidden = outer;
    }
  }

  /** The columns that a query shows, by names that differ. */
  private RelDataType visible(SqlSelect select, RelDataType type) {
    List<SqlNode> items = new ArrayList<>();
    List<RelDataType> types = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (int i = 0; i < select.getSelectList().size(); i++) {
      SqlNode item = select.getSelectList().get(i);
      if (!(keepHidden && isHidden(item))) {
        items.add(item);
        types.add(type.getFieldList().get(i).getType());
        names.add(type.getFieldNames().get(i));
      }
    }
    List<String> distinct = ColumnNames.distinct(names);
    if (items.size() == type.getFieldCount() && distinct.equals(names)) {
      return type;
    }
    for (int i = 0; i < items.size(); i++) {
      if (!distinct.get(i).equals(names.get(i))) {
        SqlNode item = SqlValidatorUtil.addAlias(SqlUtil.stripAs(items.get(i)), distinct.get(i));
        setValidatedNodeType(item, types.get(i));
        items.set(i, item);
      }
    }
    select.setSelectList(new SqlNodeList(items, select.getSelectList().getParserPosition()));
    SelectScope scope = getRawSelectScope(select);
    if (scope != null) {
      scope.setExpandedSelectList(items);
    }
    return typeFactory.createStructType(types, distinct);
  }

  /**
   * Whether a select item is a hidden column that {@code *} brought in: the text itself gives such
   * a column another name.
   */
  private static boolean isHidden(SqlNode item) {
    SqlNode expression = item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
    boolean hidden =
        expression instanceof SqlIdentifier id
            && HiddenColumns.isHidden(id.names.get(id.names.size() - 1));
    return hidden
        && (expression == item
            || HiddenColumns.isHidden(((SqlIdentifier) ((SqlCall) item).operand(1)).getSimple()));
  }

  @Override
  public RelDataType deriveType(SqlValidatorScope scope, SqlNode expression) {
    if (getValidatedNodeTypeIfKnown(expression) == null) {
      CancelPoint.check();
    }
    return super.deriveType(scope, expression);
  }

  @Override
  protected @Nullable SqlNode performUnconditionalRewrites(
      @Nullable SqlNode node, boolean underFrom) {
    CancelPoint.check();
    if (node != null && node.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
      UntypedTexts.readArray(typeFactory, (SqlCall) node);
    }
    return super.performUnconditionalRewrites(
        node instanceof SqlCall call ? NamedNotation.positional(call) : node, underFrom);
  }

  @Override
  public SqlNode validate(SqlNode statement) {
    ExpandedSize.check(statement);
    validating = true;
    try {
      return super.validate(statement);
    } finally {
      validating = false;
    }
  }

  @Override
  public SqlNode expand(SqlNode expression, SqlValidatorScope scope) {
    SqlNode expanded = super.expand(expression, scope);
    return validating && scope instanceof AggregatingSelectScope grouping
        ? OuterColumns.marked(expanded, grouping, getCatalogReader().nameMatcher())
        : expanded;
  }

  @Override
  public @Nullable SqlCall makeNullaryCall(SqlIdentifier id) {
    SqlCall subquery = validating ? OuterColumns.asSubquery(id) : null;
    return subquery == null ? super.makeNullaryCall(id) : subquery;
  }

  @Override
  protected void inferUnknownTypes(
      RelDataType inferredType, SqlValidatorScope scope, SqlNode node) {
    CancelPoint.check();
    RelDataType inferred = inferredType;
    if (node instanceof SqlCall call) {
      boolean link =
          SqlKind.BINARY_ARITHMETIC.contains(call.getKind())
              || call.getOperator() instanceof Concatenation;
      if (link && !inferredLinks.add(call) && !ParameterContext.hasParameter(call)) {
        return; // Each link of a chain would go over all links below it again.
      }
      // Before the types of its operands are compared, their own parameters need theirs.
      for (SqlNode operand : comparedOperands(call)) {
        if (operand instanceof SqlCall part && tellsItsParameters(part) && told.add(part)) {
          inferUnknownTypes(unknownType, scope, part);
        }
      }
      ParameterContext.infer(this, scope, call);
      UntypedTexts.read(this, scope, call);
    }
    if (node instanceof SqlDynamicParam) {
      RelDataType known = getValidatedNodeTypeIfKnown(node);
      boolean isKnown = known != null && !known.equals(unknownType);
      // IS NULL takes its operand for text: what the parameter is elsewhere says more.
      boolean guessed =
          inferredType.equals(unknownType)
              || SqlTypeFamily.CHARACTER.getTypeNames().contains(inferredType.getSqlTypeName());
      if (isKnown && guessed) {
        inferred = known;
      } else if (inferredType.equals(unknownType)) {
        inferred = typeFactory.createSqlType(SqlTypeName.VARCHAR);
      }
    }
    super.inferUnknownTypes(inferred, scope, node);
  }

  /** The operands whose types a call looks at. */
  private static List<SqlNode> comparedOperands(SqlCall call) {
    if (call instanceof SqlCase choice) {
      List<SqlNode> results = new ArrayList<>(choice.getThenOperands());
      if (choice.getElseOperand() != null) {
        results.add(choice.getElseOperand());
      }
      return results;
    }
    return switch (call.getOperator()) {
      case SqlBinaryOperator operator -> call.getOperandList();
      case SqlFunction function -> call.getOperandList();
      case SqlPrefixOperator sign -> call.getOperandList();
      case SqlPostfixOperator test -> call.getOperandList();
      case SqlLikeOperator like -> call.getOperandList();
      case SqlBetweenOperator between -> call.getOperandList();
      default -> List.of();
    };
  }

  @Override
  protected void validateValues(
      SqlCall values, RelDataType targetRowType, SqlValidatorScope scope) {
    if (targetRowType.equals(unknownType)) {
      UntypedTexts.readRows(this, scope, values);
    }
    super.validateValues(values, targetRowType, scope);
  }

  /** Calcite infers no types in ORDER BY. */
  @Override
  protected void validateOrderList(SqlSelect select) {
    SqlNodeList order = select.getOrderList();
    SqlValidatorScope scope = order == null ? null : getOrderScope(select);
    if (order != null && scope != null) {
      for (SqlNode item : order) {
        if (ParameterContext.hasParameter(item)) {
          inferUnknownTypes(unknownType, scope, item);
        }
      }
    }
    super.validateOrderList(select);
  }

  /** Functions and CASE do, and other operators where not every operand is a parameter. */
  private static boolean tellsItsParameters(SqlCall call) {
    return call.getOperator() instanceof SqlFunction
        || call.getKind() == SqlKind.CASE
        || (SqlKind.BINARY_ARITHMETIC.contains(call.getKind())
                || SqlKind.BINARY_COMPARISON.contains(call.getKind())
                || call.getOperator() instanceof SqlPrefixOperator
                || call.getOperator() == Concatenation.INSTANCE)
            && !call.getOperandList().stream().allMatch(SqlDynamicParam.class::isInstance);
  }

  /** Calcite would cut a precision that is too large down to its limit without a word. */
  @Override
  public void validateDataType(SqlDataTypeSpec type) {
    if (type.getTypeNameSpec() instanceof SqlBasicTypeNameSpec basic
        && basic.getTypeName().getSimple().matches("(?i)decimal|numeric|dec")
        && basic.getPrecision() > DataType.MAX_DECIMAL_PRECISION) {
      throw StatementErrors.at(
          type,
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "DECIMAL("
              + basic.getPrecision()
              + ") has more digits than the limit of "
              + DataType.MAX_DECIMAL_PRECISION);
    }
    super.validateDataType(type);
  }

  /**
   * What PostgreSQL allows: ordinals and aliases in GROUP BY, aliases in HAVING, LIMIT with an
   * offset.
   */
  private static final class Conformance extends SqlDelegatingConformance {
    Conformance() {
      super(SqlConformanceEnum.BABEL);
    }

    @Override
    public SelectAliasLookup isSelectAlias() {
      return SelectAliasLookup.UNSUPPORTED;
    }

    @Override
    public boolean isNonStrictGroupBy() {
      return false;
    }

    @Override
    public boolean isGroupByOrdinal() {
      return true;
    }

    @Override
    public boolean isSortByOrdinal() {
      return true;
    }

    @Override
    public boolean isSortByAlias() {
      return true;
    }

    @Override
    public boolean isSortByAliasObscures() {
      return true;
    }

    @Override
    public boolean isInsertSubsetColumnsAllowed() {
      return true;
    }

    @Override
    public boolean allowNiladicParentheses() {
      return true;
    }

    @Override
    public boolean allowAliasUnnestItems() {
      return true;
    }
  }
}
