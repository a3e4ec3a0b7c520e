package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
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
    List<TsQuery> parts = rest == null ? operands(chain, new ArrayList<>()) : rest;
    parts.replaceAll(this::apply);
    if (rest != null) {
      parts.add(substitute);
    }
    TsQuery result = new TsQuery.Empty();
    for (TsQuery part : parts) {
      result = TsQuery.simplified(operator.apply(result, part));
    }
    return result;
  }

  /** Adds the operands of a chain to a list, and returns that. */
  private static List<TsQuery> operands(TsQuery.Binary chain, List<TsQuery> out) {
    for (TsQuery side : new TsQuery[] {chain.left(), chain.right()}) {
      if (side.getClass() == chain.getClass()) {
        operands((TsQuery.Binary) side, out);
      } else {
        out.add(side);
      }
    }
    return out;
  }

  /** The operands of a chain that another one lacks; null unless it has all of the other's. */
  private static @Nullable List<TsQuery> without(TsQuery.Binary chain, TsQuery.Binary part) {
    List<TsQuery> rest = operands(chain, new ArrayList<>());
    for (TsQuery wanted : operands(part, new ArrayList<>())) {
      int found = 0;
      while (found < rest.size() && !areEqual(rest.get(found), wanted)) {
        found++;
      }
      if (found == rest.size()) {
        return null;
      }
      rest.remove(found);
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
