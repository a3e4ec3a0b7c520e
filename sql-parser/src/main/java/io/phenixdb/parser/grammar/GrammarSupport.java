package io.phenixdb.parser.grammar;

import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.dml.WithStatement;
import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.expression.ArraySlice;
import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.statement.ExplainStatement;
import io.phenixdb.parser.statement.PrepareNamed;
import io.phenixdb.parser.tree.BuiltInName;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.parser.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.parser.SqlParserUtil.ToTreeListItem;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the generated parser: it keeps what is known of the statement so far, and
 * builds the trees that take more than a constructor.
 */
abstract class GrammarSupport extends Lookahead {

  /** Syntax that looks like a call. PostgreSQL takes no schema before these words. */
  private static final Set<String> SPECIAL_FORMS =
      Set.of("coalesce", "nullif", "greatest", "least", "grouping");

  /**
   * Whether the parenthesised expression just parsed was a difference: only then is a following
   * unit an interval qualifier, as in {@code (a - b) DAY}, and no alias.
   */
  boolean differenceParsed;

  /** The names that were qualified by {@code pg_catalog}. */
  BuiltInMarks builtIns = BuiltInMarks.NONE;

  /** Whether the join being parsed still needs its condition, behind the table on its right. */
  boolean conditionDue;

  /** Statements in a WITH that change rows, and are not known to stand where they may. */
  final List<SqlNode> modificationsInWith = new ArrayList<>();

  /** A SELECT INTO that is not known to stand where it may; or null. */
  @Nullable SelectInto selectInto;

  /** The position of a locking clause of the statement, or null. */
  private @Nullable SqlParserPos lockingClause;

  /** Gives the node that stands for a parameter in an expression. */
  UnaryOperator<SqlNode> leaves = UnaryOperator.identity();

  private final Set<Integer> missedKinds = new TreeSet<>();
  private @Nullable Token missedToken;
  private boolean recording;

  SqlNode leaf(SqlNode written) {
    return leaves.apply(written);
  }

  /**
   * Makes the parser record the alternatives that fail; for the second run over a text with an
   * error.
   */
  void recordMisses() {
    recording = true;
  }

  /**
   * Notes that a token is not of a kind; only the farthest token counts. The generated code calls
   * this.
   */
  final void missed(Token found, int kind) {
    if (!recording || kind < 0) {
      return;
    }
    Token farthest = missedToken;
    if (farthest == null || isBehind(found, farthest)) {
      missedKinds.clear();
      missedToken = found;
    } else if (isBehind(farthest, found)) {
      return;
    }
    missedKinds.add(kind);
  }

  private static boolean isBehind(Token token, Token other) {
    if (token.kind == EOF || other.kind == EOF) {
      return token.kind == EOF && other.kind != EOF; // the end bears the place of the last token
    }
    return token.beginLine > other.beginLine
        || (token.beginLine == other.beginLine && token.beginColumn > other.beginColumn);
  }

  /** Returns the farthest token that fitted nowhere, or null. */
  @Nullable Token farthestMiss() {
    return missedToken;
  }

  /** Returns the kinds that were tried at {@link #farthestMiss()}. */
  Set<Integer> missedKinds() {
    return missedKinds;
  }

  /** Refuses ASOF JOIN without MATCH_CONDITION and ON. */
  static void requireNoAsof(SqlLiteral joinType) {
    JoinType type = joinType.getValueAs(JoinType.class);
    if (type == JoinType.ASOF || type == JoinType.LEFT_ASOF) {
      throw ParseError.syntax(
          joinType.getParserPosition(),
          "ASOF JOIN lacks its conditions",
          "write MATCH_CONDITION t.ts >= u.ts ON t.key = u.key after the table");
    }
  }

  /** Returns whether a join is one with ON or USING. */
  static boolean needsCondition(SqlLiteral natural, SqlLiteral joinType) {
    return !natural.booleanValue()
        && switch (joinType.getValueAs(JoinType.class)) {
          case CROSS, COMMA -> false;
          default -> true;
        };
  }

  /** Returns a join without ON and USING. */
  static SqlNode unconditional(
      SqlNode left, SqlLiteral natural, SqlLiteral joinType, SqlNode right) {
    SqlParserPos position = joinType.getParserPosition();
    return new SqlJoin(
        position, left, natural, joinType, right, JoinConditionType.NONE.symbol(position), null);
  }

  /** Returns the operator of the brackets that follow the operand at the end of a list. */
  static SqlOperator subscription(List<Object> list, SqlNode subscript) {
    int first = list.size();
    boolean slice = subscript instanceof SqlNodeList;
    while (first > 2
        && list.get(first - 2) instanceof ToTreeListItem item
        && (item.getOperator() instanceof ArraySlice
            || item.getOperator() == SqlStdOperatorTable.ITEM)) {
      slice |= item.getOperator() instanceof ArraySlice;
      first -= 2;
    }
    if (!slice) {
      return SqlStdOperatorTable.ITEM;
    }
    // If any dimension has a range, then all are slices.
    for (int at = first; at < list.size(); at += 2) {
      list.set(
          at,
          new ToTreeListItem(new ArraySlice((at - first) / 2 + 1), subscript.getParserPosition()));
    }
    return new ArraySlice((list.size() - first) / 2 + 1);
  }

  /** Returns PostgreSQL's {@code JSON_OBJECT(array)}; 42601 for a name without a value. */
  static SqlCall objectOfArray(List<SqlNode> arguments, SqlParserPos position) {
    if (arguments.size() > 1) {
      throw ParseError.syntax(position, "the last name in JSON_OBJECT has no value", null);
    }
    return FunctionOperator.call("$json_object", position, arguments);
  }

  /** Returns the query of a recursive view, which reads itself by the view's name. */
  static SqlNode recursiveView(SqlIdentifier view, @Nullable SqlNodeList columns, SqlNode query) {
    SqlParserPos position = view.getParserPosition();
    if (columns == null) {
      throw ParseError.syntax(position, "a recursive view needs a list of its columns", null);
    }
    SqlIdentifier name = new SqlIdentifier(view.names.getLast(), position);
    SqlNode item =
        new SqlWithItem(position, name, columns, query, SqlLiteral.createBoolean(true, position));
    return new SqlWith(position, SqlNodeList.of(item), everythingFrom(name, position));
  }

  /** Returns the rows of a function in FROM with their numbers. */
  static SqlNode numberedRows(SqlNode function, SqlParserPos position) {
    return SqlStdOperatorTable.UNNEST_WITH_ORDINALITY.createCall(position, function);
  }

  /** Returns a value in FROM as a table of one row and column with the value's name. */
  static SqlNode valueAsTable(SqlIdentifier value) {
    SqlParserPos position = value.getParserPosition();
    String name = value.getSimple().toLowerCase(Locale.ROOT);
    SqlNode row = Selects.of(position, SqlNodeList.of(value), null, null);
    return SqlStdOperatorTable.AS.createCall(
        position, row, new SqlIdentifier(name, position), new SqlIdentifier(name, position));
  }

  /** Returns a query with a locking clause. */
  SqlNode locked(
      SqlNode query, RowLock.Mode mode, List<SqlIdentifier> names, SqlParserPos position) {
    lockingClause = position;
    return RowLock.attach(query, mode, names, position);
  }

  /** Returns whether one of the statements that WITH names changes rows. */
  static boolean hasModification(SqlNodeList withItems) {
    return withItems.stream()
        .map(item -> ((SqlWithItem) item).query)
        .anyMatch(WithStatement::isModification);
  }

  /**
   * Returns a statement with WITH that changes rows; its own modifications stand where they may.
   */
  SqlNode modifying(SqlNodeList withItems, SqlNode body) {
    for (SqlNode item : withItems) {
      SqlNode query = ((SqlWithItem) item).query;
      modificationsInWith.removeIf(each -> isSame(each, query));
    }
    return new WithStatement(
        withItems.getParserPosition().plus(body.getParserPosition()), withItems, body);
  }

  @SuppressWarnings("ReferenceEquality") // an equal statement elsewhere is another one
  private static boolean isSame(SqlNode node, SqlNode other) {
    return node == other;
  }

  private static boolean mayLock(Statement statement) {
    return statement instanceof WithStatement
        || statement instanceof ExplainStatement
        || statement instanceof PrepareNamed
        || (statement instanceof CreateTable table && table.query() != null);
  }

  /** Refuses a statement with a lock or a modification where it would do nothing. */
  SqlNode withoutInnerWrites(SqlNode statement) {
    if (lockingClause != null && statement instanceof Statement other && !mayLock(other)) {
      throw ParseError.unsupported(
          lockingClause,
          "a locking clause is not supported in " + other.title(),
          "lock the rows in a query or in a statement that changes rows");
    }
    SelectInto into = selectInto;
    if (into != null) {
      throw ParseError.syntax(
          into.table().getParserPosition(),
          "SELECT ... INTO is no part of another statement",
          "write CREATE TABLE " + into.table() + " AS before the whole query");
    }
    if (!modificationsInWith.isEmpty()) {
      SqlNode inner = modificationsInWith.getFirst();
      throw ParseError.unsupported(
          inner.getParserPosition(),
          inner.getKind() + " inside the WITH of a subquery is not supported",
          "put it into a WITH at the beginning of the statement");
    }
    return statement;
  }

  /** Returns CREATE TABLE AS for a whole query with INTO, any other query as it is. */
  SqlNode intoTable(SqlNode query) {
    SelectInto into = selectInto;
    if (into == null || !into.isPartOf(query)) {
      return query;
    }
    selectInto = null;
    return into.statement(query);
  }

  /** Returns {@code SELECT * FROM t} for {@code TABLE t}. */
  static SqlNode wholeTable(SqlNode explicitTable) {
    return everythingFrom(((SqlCall) explicitTable).operand(0), explicitTable.getParserPosition());
  }

  static SqlNode everythingFrom(SqlNode from, SqlParserPos position) {
    return selectFrom(position, List.of(), List.of(), from, null, null, null);
  }

  /** Returns a query; without items it has all columns. */
  static SqlNode selectFrom(
      SqlParserPos position,
      List<SqlLiteral> keywords,
      List<SqlNode> items,
      SqlNode from,
      @Nullable SqlNode where,
      @Nullable SqlNodeList groupBy,
      @Nullable SqlNode having) {
    return new SqlSelect(
        position,
        new SqlNodeList(keywords, position),
        new SqlNodeList(items.isEmpty() ? List.of(SqlIdentifier.star(position)) : items, position),
        from,
        where,
        groupBy,
        having,
        SqlNodeList.EMPTY,
        null,
        null,
        null,
        null,
        SqlNodeList.EMPTY);
  }

  /** Returns the name of the type that bounds a sequence. */
  static String sequenceType(SqlDataTypeSpec type) {
    String name = type.getTypeName().getSimple().toUpperCase(Locale.ROOT);
    return switch (name) {
      case "SMALLINT", "INTEGER", "BIGINT" -> name;
      default ->
          throw ParseError.of(
              "22023",
              ParseError.Place.of(type.getParserPosition()),
              "a sequence cannot have the type " + name,
              "use SMALLINT, INTEGER or BIGINT");
    };
  }

  private boolean isBuiltIn(SqlIdentifier function) {
    return function.isSimple()
        && (builtIns.has(function.getParserPosition())
            || (SPECIAL_FORMS.contains(function.getSimple()) && !function.isComponentQuoted(0)));
  }

  /** The second argument of NORMALIZE may be a keyword. */
  @Override
  protected SqlCall createCall(
      SqlIdentifier name,
      SqlParserPos position,
      SqlFunctionCategory category,
      SqlLiteral quantifier,
      SqlNode[] operands) {
    if (operands.length == 2
        && name.names.equals(List.of("normalize"))
        && operands[1] instanceof SqlIdentifier form
        && form.isSimple()
        && !form.isComponentQuoted(0)
        && form.getSimple().matches("nfk?[cd]")) {
      operands[1] =
          SqlLiteral.createCharString(
              form.getSimple().toUpperCase(Locale.ROOT), form.getParserPosition());
    }
    SqlIdentifier function =
        isBuiltIn(name) ? new BuiltInName(name.getSimple(), name.getParserPosition()) : name;
    return super.createCall(function, position, category, quantifier, operands);
  }
}
