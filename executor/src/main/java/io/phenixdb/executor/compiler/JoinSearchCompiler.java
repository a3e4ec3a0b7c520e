package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.join.AnyKeyIndex;
import io.phenixdb.executor.operator.join.CandidateIndex;
import io.phenixdb.executor.operator.join.RangeIndex;
import io.phenixdb.planner.plan.physical.JoinSearch;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compiles the search of a join that has no common equality keys. */
record JoinSearchCompiler(ExpressionCompiler expressions) {
  /** What builds the index for a search; null without one. */
  CandidateIndex.@Nullable Factory compile(@Nullable JoinSearch search) {
    return switch (search) {
      case null -> null;
      case JoinSearch.Range range -> {
        CandidateIndex.Operands start = operands(range.start());
        CandidateIndex.Operands end = operands(range.end());
        yield (right, context) -> new RangeIndex(start, end, right, context);
      }
      case JoinSearch.AnyKey any -> {
        List<CandidateIndex.Operands> keys = any.keys().stream().map(this::operands).toList();
        yield (right, context) -> new AnyKeyIndex(keys, right, context);
      }
    };
  }

  private CandidateIndex.Operands operands(JoinSearch.Operands operands) {
    Evaluator left = expressions.compile(operands.left());
    Evaluator right = expressions.compile(operands.right());
    DataType common = CommonType.of(left.type(), right.type());
    return new CandidateIndex.Operands(
        FunctionCompiler.fit(left, common), FunctionCompiler.fit(right, common));
  }
}
