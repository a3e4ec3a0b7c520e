package io.phenixdb.executor.operator.json;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.json.NumberCast;
import io.phenixdb.storage.column.json.PathColumn;
import io.phenixdb.storage.column.json.ShreddedDocuments;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An expression that reads nothing of a row but one {@link DocumentAccess}. For a batch that has
 * the columns of its paths, it takes the first of these ways that applies:
 *
 * <ol>
 *   <li>The stored numbers stand for a cast of the extracted value.
 *   <li>The stored values stand for the extracted value.
 *   <li>The documents are reduced to the paths, with a dictionary where values repeat.
 * </ol>
 *
 * <p>Before that, a condition drops the rows that its {@link PathBound}s exclude, which often
 * decides it.
 */
public final class PathEvaluator implements Evaluator {
  /** With fewer than one row in this many left, those are gathered first. */
  private static final int SPARSE = 8;

  private final AccessedPaths paths;
  private final Evaluator ofDocuments;
  private final @Nullable NumberCast cast;
  private final @Nullable Evaluator ofNumbers;
  private final @Nullable Evaluator ofValues;
  private final List<PathBound> bounds;
  private final boolean hasOnlyBounds;

  /** An evaluator with the batch that it reads. */
  private record Way(Evaluator expression, Batch rows) {}

  /**
   * An evaluator.
   *
   * @param expression gives equal values for equal documents
   * @param ofDocuments evaluates it without the columns of paths
   */
  public PathEvaluator(
      Expression expression,
      DocumentAccess access,
      Evaluator ofDocuments,
      Function<Expression, Evaluator> compiler) {
    this.paths = AccessedPaths.of(access, compiler);
    this.ofDocuments = ofDocuments;
    Expression value = access.expression();
    Expression number = access.extracts() ? firstCast(expression, value) : null;
    this.cast = number == null ? null : NumberCast.of(value.type(), number.type());
    this.ofNumbers = number == null || cast == null ? null : variant(expression, number, compiler);
    this.ofValues = access.extracts() ? variant(expression, value, compiler) : null;
    List<Expression> conjuncts = Operands.terms(LogicOperator.AND, expression);
    this.bounds = PathBound.among(conjuncts, compiler);
    this.hasOnlyBounds = bounds.size() == conjuncts.size();
  }

  /** The first cast of a value, or null. */
  private static @Nullable Expression firstCast(Expression expression, Expression value) {
    if (expression instanceof Expression.Cast cast && cast.operand().equals(value)) {
      return cast;
    }
    for (Expression operand : Operands.of(expression)) {
      if (firstCast(operand, value) instanceof Expression cast) {
        return cast;
      }
    }
    return null;
  }

  /** The expression with column 0 in the place of a part; null if the rest reads the documents. */
  private static @Nullable Evaluator variant(
      Expression expression, Expression part, Function<Expression, Evaluator> compiler) {
    Expression rest =
        Operands.substituted(expression, part, new Expression.Constant(null, part.type()));
    Expression column = new Expression.Column(0, part.type());
    return ColumnPositions.of(rest).isEmpty()
        ? compiler.apply(Operands.substituted(expression, part, column))
        : null;
  }

  @Override
  public DataType type() {
    return ofDocuments.type();
  }

  @Override
  public boolean neverFails() {
    return ofDocuments.neverFails();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    return shredded(input) instanceof ShreddedDocuments documents
            && way(documents, context) instanceof Way way
        ? way.expression.evaluate(way.rows, context)
        : ofDocuments.evaluate(input, context);
  }

  @Override
  public int filter(Batch input, int[] positions, int count, EvaluationContext context) {
    if (count == 0 || shredded(input) == null) {
      return ofDocuments.filter(input, positions, count, context);
    }
    long[] mask = new long[NullBits.words(input.size())];
    for (int i = 0; i < count; i++) {
      NullBits.set(mask, positions[i]);
    }
    int kept = narrow(input, mask, context);
    NullBits.positions(mask, kept, positions);
    return kept;
  }

  @Override
  public boolean narrows() {
    return type().kind() == TypeKind.BOOLEAN;
  }

  @Override
  public int narrow(Batch input, long[] mask, EvaluationContext context) {
    Way all = new Way(ofDocuments, input);
    if (!(shredded(input) instanceof ShreddedDocuments documents)) {
      return narrow(all, mask, context);
    }
    boolean decided = hasOnlyBounds;
    for (PathBound bound : bounds) {
      decided &= bound.narrow(documents, mask, context);
    }
    int count = count(mask);
    if (decided || count == 0) {
      return count;
    }
    if (count >= input.size() / SPARSE) {
      return narrow(Objects.requireNonNullElse(way(documents, context), all), mask, context);
    }
    int[] rows = positions(mask);
    if (!(way(documents.gather(rows, count), context) instanceof Way few)) {
      return narrow(all, mask, context);
    }
    int[] passed = new int[count];
    int kept = Selection.positions(few.expression, few.rows, passed, context);
    Arrays.setAll(passed, i -> rows[passed[i]]);
    return set(mask, passed, kept);
  }

  private static int narrow(Way way, long[] mask, EvaluationContext context) {
    if (way.expression.narrows()) {
      return way.expression.narrow(way.rows, mask, context);
    }
    int[] rows = positions(mask);
    return set(mask, rows, way.expression.filter(way.rows, rows, rows.length, context));
  }

  private static int count(long[] mask) {
    int count = 0;
    for (long word : mask) {
      count += Long.bitCount(word);
    }
    return count;
  }

  private static int[] positions(long[] mask) {
    int[] positions = new int[count(mask)];
    NullBits.positions(mask, positions.length, positions);
    return positions;
  }

  private static int set(long[] mask, int[] positions, int count) {
    Arrays.fill(mask, 0);
    for (int i = 0; i < count; i++) {
      NullBits.set(mask, positions[i]);
    }
    return count;
  }

  private @Nullable ShreddedDocuments shredded(Batch input) {
    return input.column(paths.access().column()) instanceof BytesColumn column
            && column.parts() instanceof ShreddedDocuments documents
        ? documents
        : null;
  }

  /** Null unless the documents have all paths that are needed. */
  private @Nullable Way way(ShreddedDocuments documents, EvaluationContext context) {
    Set<List<String>> wanted = paths.in(context);
    if (wanted.isEmpty()) {
      return null;
    }
    if (ofValues != null && documents.column(wanted.iterator().next()) instanceof PathColumn path) {
      if (ofNumbers != null && cast != null && path.numbers(cast) instanceof ColumnVector numbers) {
        return new Way(ofNumbers, Batch.of(numbers.size(), numbers));
      }
      DataType type = paths.access().expression().type();
      ColumnVector values = type.kind() == TypeKind.JSON ? path.json() : path.texts();
      return new Way(ofValues, Batch.of(values.size(), values.as(type)));
    }
    if (!(documents.assembled(wanted) instanceof BytesColumn reduced)) {
      return null;
    }
    ColumnVector[] columns = new ColumnVector[paths.access().column() + 1];
    Arrays.fill(columns, reduced); // The others are not read.
    return new Way(ofDocuments, Batch.of(reduced.size(), columns));
  }
}
