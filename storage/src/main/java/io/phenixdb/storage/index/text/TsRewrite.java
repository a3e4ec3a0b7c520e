package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code ts_rewrite}: replaces a part of a query. The operands of nested {@code &} or {@code |}
 * match in any order, also if the target has only some of them.
 */
public record TsRewrite(TsQuery target, TsQuery substitute) {
  /** The query with each occurrence of the target replaced. */
  public TsQuery apply(TsQuery query) {
    if (target instanceof TsQuery.Empty) {
      return query;
    }
    if (areEqual(query, target)) {
      return substitute;
    }
    return switch (query) {
      case TsQuery.Empty _, TsQuery.Lexeme _ -> query;
      case TsQuery.Not not -> apply(not.operand()).negated();
      case TsQuery.Follows phrase ->
          TsQuery.simplified(
              new TsQuery.Follows(apply(phrase.left()), apply(phrase.right()), phrase.distance()));
      case TsQuery.And and -> inChain(and, TsQuery.And::new);
      case TsQuery.Or or -> inChain(or, TsQuery.Or::new);
    };
  }

  private TsQuery inChain(
      TsQuery.Binary chain, BiFunction<TsQuery, TsQuery, TsQuery.Binary> operator) {
    List<TsQuery> rest =
        chain.getClass() == target.getClass() ? without(chain, (TsQuery.Binary) target) : null;
    return Stream.concat(
            (rest == null ? operands(chain) : rest.stream()).map(this::apply),
            Stream.ofNullable(rest == null ? null : substitute))
        .reduce(
            new TsQuery.Empty(), (left, right) -> TsQuery.simplified(operator.apply(left, right)));
  }

  private static Stream<TsQuery> operands(TsQuery.Binary chain) {
    return Stream.of(chain.left(), chain.right())
        .flatMap(side ->
            side.getClass() == chain.getClass()
                ? operands((TsQuery.Binary) side)
                : Stream.of(side));
  }

  /** The operands of a chain that another one lacks; null unless it has all of the other's. */
  private static @Nullable List<TsQuery> without(TsQuery.Binary chain, TsQuery.Binary part) {
    List<TsQuery> rest = new ArrayList<>(operands(chain).toList());
    for (TsQuery wanted : operands(part).toList()) {
      Optional<TsQuery> found = rest.stream().filter(each -> areEqual(each, wanted)).findFirst();
      if (found.isEmpty()) {
        return null;
      }
      rest.remove(found.get());
    }
    return rest;
  }

  /** Weights and prefix marks do not count, as in PostgreSQL. */
  private static boolean areEqual(TsQuery one, TsQuery other) {
    return one.getClass() == other.getClass()
        && switch (one) {
          case TsQuery.Empty _ -> true;
          case TsQuery.Lexeme lexeme -> lexeme.word().equals(((TsQuery.Lexeme) other).word());
          case TsQuery.Not not -> areEqual(not.operand(), ((TsQuery.Not) other).operand());
          case TsQuery.Follows phrase ->
              other instanceof TsQuery.Follows second
                  && phrase.distance() == second.distance()
                  && areEqual(phrase.left(), second.left())
                  && areEqual(phrase.right(), second.right());
          case TsQuery.Binary chain -> List.of().equals(without(chain, (TsQuery.Binary) other));
        };
  }
}
