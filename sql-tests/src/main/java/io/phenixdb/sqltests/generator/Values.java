package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws scalar expressions. */
record Values(Grammar grammar, Draw draw) {
  /** How deep functions and operators nest. */
  private static final int DEPTH = 2;

  /** Mostly the type of a column in the scope. */
  Type type(Scope scope) {
    List<Column> columns = scope.own().isEmpty() ? scope.outer() : scope.own();
    return columns.isEmpty() || draw.chance(10)
        ? draw.of(List.of(Type.INT, Type.INT, Type.TEXT, Type.BOOLEAN))
        : draw.of(columns).type();
  }

  /** A column of the scope, or sometimes an expression. */
  Column any(Scope scope) {
    if (!scope.own().isEmpty() && draw.chance(65)) {
      return draw.of(scope.own());
    }
    Type type = type(scope);
    return Column.computed(of(type, scope), type);
  }

  /** An expression of exactly a type. */
  Sql of(Type type, Scope scope) {
    return of(type, scope, DEPTH);
  }

  private Sql of(Type type, Scope scope, int depth) {
    Sql leaf = leaf(type, scope);
    if (draw.grows(depth == DEPTH ? 25 : 8)) {
      return grammar.selects().scalar(type, scope.nested()).or(leaf);
    }
    if (scope.mayFail() && type == Type.INT && draw.chance(30)) {
      String failing =
          draw.of(
              "(60 / ({} - {}))",
              "(60 / ({} - {}))",
              "CAST(CAST({} * {} * 6000 AS SMALLINT) AS INT)",
              "length(substring('abc', 1, {} - {}))");
      return Sql.of(failing, leaf, draw.number(1, 5)).or(leaf);
    }
    if (depth == 0 || draw.chance(50)) {
      return leaf;
    }
    Sql call = draw.chance(65) ? call(type, scope, depth - 1) : null;
    return call == null ? choice(type, scope, depth - 1) : call.or(leaf);
  }

  /** A column of a type, or else a constant. */
  Sql leaf(Type type, Scope scope) {
    Sql constant = draw.chance(6) ? type.nullValue() : type.literal(draw);
    List<Column> own = ofType(type, scope.own());
    List<Column> outer = ofType(type, scope.outer());
    List<Column> columns = own.isEmpty() || (!outer.isEmpty() && draw.chance(20)) ? outer : own;
    return columns.isEmpty() || draw.chance(12) ? constant : draw.of(columns).sql().or(constant);
  }

  private static List<Column> ofType(Type type, List<Column> columns) {
    return columns.stream().filter(column -> column.type() == type && !column.isRank()).toList();
  }

  /** A built-in or user-defined function over a column of the scope; null if none fits. */
  @Nullable Sql call(Type type, Scope scope, int depth) {
    List<Column> columns = Scope.concat(scope.own(), scope.outer());
    Stream<Form> routines =
        grammar.schema().routines.stream()
            .filter(routine -> routine.kind() == Schema.Kind.VALUE)
            .map(routine ->
                new Form(
                    routine.results().getFirst(),
                    routine.name() + "({})",
                    List.of(routine.argument())));
    List<Form> forms =
        Stream.concat(Form.ALL.stream(), routines)
            .filter(form -> form.result() == type)
            .filter(
                form -> form.operands().stream().anyMatch(each -> !ofType(each, columns).isEmpty()))
            .toList();
    if (forms.isEmpty()) {
      return null;
    }
    Form form = draw.of(forms);
    List<Sql> operands = form.operands().stream().map(each -> of(each, scope, depth)).toList();
    Sql call = form.applied(operands);
    return form.operands().getFirst() == type ? call.or(operands.getFirst()) : call;
  }

  private Sql choice(Type type, Scope scope, int depth) {
    if (type == Type.BOOLEAN) {
      return grammar.conditions().of(scope.failing(false), depth);
    }
    Sql first = of(type, scope, depth);
    Sql second = of(type, scope, depth);
    Sql choice =
        switch (draw.number(0, 5)) {
          case 0, 1 -> Sql.of("COALESCE({}, {})", first, second);
          case 2 -> Sql.of("{}({}, {})", draw.of("NULLIF", "GREATEST", "LEAST"), first, second);
          default ->
              Sql.of(
                  "CASE WHEN {} THEN {}{} END",
                  grammar.conditions().of(scope.failing(false), 0),
                  first,
                  draw.sometimes(80, () -> Sql.of(" ELSE {}", second)));
        };
    return choice.or(first, second);
  }
}
