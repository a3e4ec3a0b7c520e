package io.phenixdb.executor.operator.text;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.MatchCombination;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.IndexQueries;
import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.TsQueries;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A query of a full-text index, whose text is known once the statement runs. Thread-safe. */
public record CompiledMatch(
    MatchCombination.Match plan,
    Evaluator text,
    @Nullable Evaluator synonyms,
    List<Evaluator> tenants) {
  /** A query with the values of one run. */
  public record Bound(TextIndexDefinition index, QueryText query) {
    /** The query with the weights that the statement uses. */
    public TextReader.Prepared prepared(ExecutionContext context) {
      return context.textQuery(index.id(), query);
    }
  }

  /** Compiles the text and the synonyms of a query. */
  public static CompiledMatch of(
      MatchCombination.Match plan, Function<Expression, Evaluator> constants) {
    return of(plan, plan.query().tenants(), constants);
  }

  /** Compiles a query with other arrays of tenants than its own. */
  public static CompiledMatch of(
      MatchCombination.Match plan,
      List<Expression> tenants,
      Function<Expression, Evaluator> constants) {
    return new CompiledMatch(
        plan,
        constants.apply(plan.query().text()),
        Optional.ofNullable(plan.query().synonyms()).map(constants).orElse(null),
        tenants.stream().map(constants).toList());
  }

  /** Evaluates the text and the synonyms. */
  public Bound bind(ExecutionContext context) {
    String query = value(text, context);
    if (plan.query().mode() == QueryMode.LEXEMES && !plan.index().hasExactLexemes()) {
      query = IndexQueries.relaxed(TsQueries.read(query)).text();
    }
    return new Bound(
        plan.index(),
        new QueryText(
            plan.query().mode(),
            query,
            plan.query().typos(),
            value(synonyms, context),
            context.tenants(
                plan.index().id(), tenants.stream().map(array -> array.single(context)).toList())));
  }

  private static String value(@Nullable Evaluator constant, ExecutionContext context) {
    if (constant == null || !(constant.value(context) instanceof byte[] bytes)) {
      return "";
    }
    return new String(
        constant.type().extension() == null ? bytes : ExtendedValues.key(bytes),
        StandardCharsets.UTF_8);
  }
}
