package io.phenixdb.planner.migration;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.binder.expression.AggregateSyntax;
import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** A node that the rules of a {@link Translation} examine, and the edits that they ask for. */
final class Site {
  final SqlNode node;
  final @Nullable SqlNode parent;
  final Trace trace;

  /** The node without OVER, FILTER and the other clauses of an aggregate. */
  final SqlNode bare;

  /** That of its built-in function or operator in upper case; else empty. */
  final String name;

  /** The arguments of {@link #bare}, without the names of named notation. */
  final List<SqlNode> operands;

  private final Semantics semantics;
  private final Set<String> doubts;
  private final IdentityHashMap<SqlNode, List<UnaryOperator<SqlNode>>> edits =
      new IdentityHashMap<>();

  Site(
      SqlNode node,
      @Nullable SqlNode parent,
      Trace trace,
      Semantics semantics,
      Set<String> doubts) {
    this.node = node;
    this.parent = parent;
    this.trace = trace;
    this.semantics = semantics;
    this.doubts = doubts;
    this.bare = bare(node);
    this.name =
        bare instanceof SqlCall call && !trace.names.calls.containsKey(call.getOperator())
            ? nameOf(call)
            : "";
    this.operands =
        children(bare).stream()
            .map(each ->
                each.getKind() == SqlKind.ARGUMENT_ASSIGNMENT ? children(each).getFirst() : each)
            .toList();
  }

  static String nameOf(@Nullable SqlNode node) {
    return node instanceof SqlCall call
        ? call.getOperator().getName().toUpperCase(Locale.ROOT)
        : "";
  }

  private static SqlNode bare(SqlNode node) {
    return node instanceof SqlCall call && AggregateSyntax.isClause(call)
        ? bare(call.operand(0))
        : node;
  }

  /** The operands of a call, with the elements of lists in place of the lists. */
  static List<SqlNode> children(SqlNode node) {
    List<SqlNode> direct =
        node instanceof SqlCall call
            ? call.getOperandList()
            : node instanceof SqlNodeList list ? list : List.of();
    return direct.stream()
        .filter(Objects::nonNull)
        .flatMap(each -> each instanceof SqlNodeList ? children(each).stream() : Stream.of(each))
        .toList();
  }

  /** Visits each node after its operands. An aggregate and its clauses count as one node. */
  static void walk(
      SqlNode node, @Nullable SqlNode parent, BiConsumer<SqlNode, @Nullable SqlNode> visitor) {
    children(node).forEach(child -> walk(child, node, visitor));
    if (!(parent instanceof SqlCall clause
        && AggregateSyntax.isClause(clause)
        && clause.operand(0).equals(node))) {
      visitor.accept(node, parent);
    }
  }

  boolean has(Semantics differences) {
    return semantics.includes(differences);
  }

  /** The type of an expression. It is NULL for an untyped one, and for one that was not bound. */
  DataType type(SqlNode expression) {
    return trace.value(expression) instanceof RexNode value && !Expressions.isFlexible(value)
        ? Expressions.typeOf(value)
        : DataType.NULL;
  }

  /** The type of an operand, or NULL if there is none. */
  DataType type(int operand) {
    return operand < operands.size() ? type(operands.get(operand)) : DataType.NULL;
  }

  /** The type that the node has today. */
  DataType type() {
    return type(node);
  }

  /** The value of an operand that is a string literal or a keyword; else null. */
  @Nullable String text(int operand) {
    return operand < operands.size() && trace.value(operands.get(operand)) instanceof RexNode value
        ? Untyped.valueOf(value)
        : null;
  }

  /** Replaces the node or a part of it, after the edits within that. */
  void edit(SqlNode part, UnaryOperator<SqlNode> change) {
    edits.computeIfAbsent(part, _ -> new ArrayList<>()).add(change);
  }

  void cast(SqlNode part, DataType type) {
    edit(part, each -> Trees.cast(each, type));
  }

  /** Casts the node to the type that it had, unless it still has that or was not bound. */
  void restore(DataType old) {
    if (!type().equals(old) && type().kind() != TypeKind.NULL) {
      cast(node, old);
    }
  }

  void wrap(SqlNode part, String function, SqlNode... more) {
    edit(
        part,
        each -> Trees.call(function, Stream.concat(Stream.of(each), Stream.of(more)).toList()));
  }

  /** Calls another function with the same arguments. */
  void rename(String function) {
    edit(bare, each -> Trees.call(function, ((SqlCall) each).getOperandList()));
  }

  /** Reports a construct whose old result has no spelling. */
  void doubt(String construct) {
    doubts.add("may give other results, because it has " + construct);
  }

  boolean hasEdits() {
    return !edits.isEmpty();
  }

  /** A copy of the whole tree with the edits. The items of select lists keep their names. */
  SqlNode edited(SqlNode tree) {
    return Objects.requireNonNull(
        tree.accept(
            new CopyingShuttle() {
              @Override
              public SqlNode visit(SqlLiteral literal) {
                return replaced(literal, literal);
              }

              @Override
              public SqlNode visit(SqlIdentifier name) {
                return replaced(name, name);
              }

              @Override
              public SqlNode visit(SqlDataTypeSpec type) {
                return replaced(type, type);
              }

              @Override
              public SqlNode visit(SqlCall call) {
                SqlNode copy = Objects.requireNonNull(super.visit(call));
                if (call instanceof SqlSelect select) {
                  ((SqlSelect) copy)
                      .setSelectList(
                          Trees.list(
                              named(((SqlSelect) copy).getSelectList(), select.getSelectList())));
                } else if (call instanceof GraphTable pattern) {
                  List<SqlNode> columns = ((GraphTable) copy).columns;
                  Collections.copy(columns, named(columns, pattern.columns));
                }
                return replaced(call, copy);
              }
            }));
  }

  /** A replacement gets a position of its own, by which the next {@link Trace} knows it. */
  private SqlNode replaced(SqlNode original, SqlNode copy) {
    SqlParserPos at = original.getParserPosition();
    SqlNode result = copy;
    for (UnaryOperator<SqlNode> change : edits.getOrDefault(original, List.of())) {
      result =
          change
              .apply(result)
              .clone(
                  new SqlParserPos(
                      at.getLineNum(),
                      at.getColumnNum(),
                      at.getEndLineNum(),
                      at.getEndColumnNum()));
    }
    return result;
  }

  private static List<SqlNode> named(List<SqlNode> items, List<SqlNode> originals) {
    List<SqlNode> named = new ArrayList<>(items);
    for (int i = 0; i < named.size(); i++) {
      String old = ItemNames.of(originals.get(i));
      if (!Objects.equals(old, ItemNames.of(named.get(i)))) {
        named.set(i, Trees.as(named.get(i), Objects.requireNonNullElse(old, "column" + (i + 1))));
      }
    }
    return named;
  }
}
