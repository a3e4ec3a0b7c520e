package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Draws search conditions. Most of them hold for many rows, and many fit an index. */
record Conditions(Grammar grammar, Draw draw) {

  Sql of(Scope scope) {
    return of(scope, 2);
  }

  Sql of(Scope scope, int depth) {
    if (depth == 0 || draw.chance(60)) {
      return (draw.grows(30) ? subquery(scope) : predicate(scope)).or(Sql.TRUE);
    }
    Sql first = of(scope, depth - 1);
    Sql second = of(scope, depth - 1);
    Sql both =
        switch (draw.number(0, 9)) {
          case 0, 1, 2, 3 -> Sql.of("({} AND {})", first, second);
          case 4, 5, 6 -> Sql.of("({} OR {})", first, second);
          case 7 -> Sql.of("(({} AND {}) OR ({} AND {}))", first, second, first, of(scope, 0));
          case 8 -> Sql.of("(NOT {})", first);
          default -> Sql.of("({} IS {})", first, draw.of("TRUE", "NOT TRUE", "NOT FALSE", "NULL"));
        };
    return both.or(first, second);
  }

  String operator() {
    return draw.of("=", "=", "<>", "<", "<=", "<=", ">", ">=", ">=");
  }

  private Sql predicate(Scope scope) {
    Values values = grammar.values();
    Column left = values.any(scope);
    Sql value = left.sql();
    Type type = left.type();
    if (draw.chance(3)) {
      return draw.chance(40) ? Sql.of("FALSE") : Sql.of("(random() < 2)").meaning(Sql.TRUE);
    }
    if (left.role() == Column.Role.MATCH) {
      return value;
    }
    if (left.role() == Column.Role.SCORE && draw.chance(50)) {
      return Sql.of("({} > 0)", value);
    }
    if (left.isRank()) {
      return Sql.of(
          "({} {} {})",
          value,
          draw.of("<", "<", "<=", ">", ">="),
          draw.of("0", "0.6", "2.6", "4.1"));
    }
    Supplier<Sql> constant = () -> constant(type);
    return switch (draw.number(0, 15)) {
      case 0, 1, 2, 3, 4 -> Sql.of("({} {} {})", value, operator(), constant.get());
      case 5, 6, 7 ->
          Sql.of("({} {} {})", value, operator(), values.of(comparable(type, scope), scope));
      case 8 -> Sql.of("({} IS {})", value, draw.of("NULL", "NOT NULL", "NOT NULL"));
      case 9 ->
          Sql.of(
              "({} IS {}DISTINCT FROM {})", value, draw.of("", "NOT "), values.leaf(type, scope));
      case 10 ->
          Sql.of(
              "({} {}BETWEEN {} AND {})",
              value,
              draw.of("", "", "NOT "),
              constant.get(),
              values.leaf(type, scope));
      case 11, 12 ->
          Sql.of(
              "({} {}IN ({}{}))",
              value,
              draw.of("", "", "NOT "),
              Sql.list(
                  draw.times(
                      1,
                      6,
                      () -> draw.chance(50) ? type.literal(draw) : type.untypedLiteral(draw))),
              draw.sometimes(10, ", NULL"));
      case 13 -> {
        Column second = values.any(scope);
        yield Sql.of(
            "(({}, {}) {} ({}, {}))",
            value,
            second.sql(),
            operator(),
            type.literal(draw),
            second.type().literal(draw));
      }
      default ->
          Objects.requireNonNullElseGet(
              values.call(Type.BOOLEAN, scope, 0),
              () -> Sql.of("({} >= {})", value, constant.get()));
    };
  }

  private Sql constant(Type type) {
    if (draw.chance(70)) {
      return type.untypedLiteral(draw);
    }
    return draw.of(Stream.of(Type.values()).filter(type::isComparableWith).toList()).literal(draw);
  }

  /** The type of a column in the scope that can be compared with a type. */
  private Type comparable(Type type, Scope scope) {
    List<Type> types =
        Scope.concat(scope.own(), scope.outer()).stream()
            .map(Column::type)
            .filter(type::isComparableWith)
            .toList();
    return types.isEmpty() ? type : draw.of(types);
  }

  /** EXISTS, IN or a quantified comparison. */
  Sql subquery(Scope scope) {
    Scope inner = scope.nested().failing(false);
    Queries queries = grammar.queries();
    if (draw.chance(40)) {
      return Sql.of(
          "({}EXISTS ({}))", draw.of("", "NOT "), queries.of(inner, List.of(Type.INT)).sql());
    }
    List<Column> left = draw.times(1, draw.chance(20) ? 2 : 1, () -> grammar.values().any(scope));
    List<Type> types = left.stream().map(each -> comparable(each.type(), scope)).toList();
    String operator =
        left.size() > 1 || draw.chance(70)
            ? draw.of("IN", "IN", "NOT IN")
            : operator() + draw.of(" ANY", " ALL");
    Sql operands = Sql.joined(", ", left.stream().map(Column::sql).toList());
    return Sql.of("(({}) {} ({}))", operands, operator, queries.of(inner, types).sql());
  }

  /**
   * A condition between two sets of columns: mostly the equality of a key and a reference to it.
   * TRUE if nothing can be compared.
   */
  Sql link(List<Column> left, List<Column> right, boolean onlyEquality) {
    List<List<Column>> pairs =
        left.stream()
            .flatMap(first -> right.stream().map(second -> List.of(first, second)))
            .filter(pair -> pair.stream().noneMatch(Column::isRank))
            .filter(pair -> pair.getFirst().type().isComparableWith(pair.getLast().type()))
            .toList();
    boolean hasSecret = pairs.stream().anyMatch(Conditions::readsSecret);
    List<List<Column>> preferred =
        pairs.stream()
            .filter(
                hasSecret && draw.chance(35)
                    ? Conditions::readsSecret
                    : draw.chance(70)
                        ? Conditions::isReference
                        : pair -> pair.stream().noneMatch(each -> each.type() == Type.INT))
            .toList();
    if (pairs.isEmpty()) {
      return Sql.TRUE;
    }
    List<Column> pair =
        draw.shuffled(draw.of(preferred.isEmpty() || draw.chance(15) ? pairs : preferred));
    String operator =
        onlyEquality || draw.chance(80)
            ? "="
            : draw.chance(25) ? "IS NOT DISTINCT FROM" : operator();
    return Sql.of("({} {} {})", pair.getFirst().sql(), operator, pair.getLast().sql()).or(Sql.TRUE);
  }

  private static boolean readsSecret(List<Column> pair) {
    return pair.stream().anyMatch(each -> each.role() == Column.Role.SECRET);
  }

  private static boolean isReference(List<Column> pair) {
    return !pair.getFirst().link().isEmpty()
        && pair.getFirst().link().equals(pair.getLast().link());
  }

  /** Compares a column with a function of the outer row. */
  private Sql linkToFunction(Scope scope) {
    Scope outer = scope.with(List.of()).failing(false);
    for (Column own : draw.shuffled(scope.own())) {
      if (own.isName() && grammar.values().call(own.type(), outer, 0) instanceof Sql call) {
        return Sql.of("({} {} {})", own.sql(), operator(), call).or(Sql.TRUE);
      }
    }
    return Sql.TRUE;
  }

  /** A WHERE clause, or nothing. In a subquery it mostly reads the outer row. */
  Sql where(Scope scope) {
    List<Sql> terms = new ArrayList<>();
    if (!scope.outer().isEmpty()
        && draw.chance(scope.own().stream().anyMatch(Column::isRank) ? 40 : 70)) {
      terms.add(link(scope.own(), scope.outer(), false));
    }
    if (!scope.outer().isEmpty() && draw.chance(20)) {
      terms.add(linkToFunction(scope));
    }
    scope.own().stream()
        .filter(column -> column.role() == Column.Role.PREDICATE && draw.chance(50))
        .forEach(column -> terms.add(column.sql().or(Sql.TRUE)));
    List<Column> ranks = scope.own().stream().filter(Column::isRank).toList();
    if (!ranks.isEmpty() && draw.chance(25)) {
      terms.add(predicate(scope.with(ranks).failing(false)).or(Sql.TRUE));
    }
    if (draw.chance(scope.outer().isEmpty() ? 50 : 30)) {
      terms.add(of(scope.failing(false)));
    }
    return terms.isEmpty()
        ? Sql.NOTHING
        : Sql.of(" WHERE {}", Sql.joined(" AND ", terms)).optional();
  }
}
