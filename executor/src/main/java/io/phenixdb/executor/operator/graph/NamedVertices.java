package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.function.cast.CastEvaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.plan.physical.ElementIdentifier;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the vertices that the values of SEEDS or SOURCE name in an algorithm's subgraph.
 *
 * <p>A text that is the {@link ElementIdentifier} of a vertex names that vertex. Any other value is
 * a key, and names its vertex in each table. A composite key is a row, or a text such as {@code
 * (7,2)}. Used once.
 */
final class NamedVertices {
  private final AlgorithmGraph graph;
  private final ColumnVector values;
  private final ExecutionContext context;

  /** The positions of the values that could name a vertex, whether it exists or not. */
  private final BitSet wellFormed = new BitSet();

  /** A vertex, and the position of a value that names it. */
  record Found(int position, int vertex) {}

  NamedVertices(AlgorithmGraph graph, ColumnVector values, ExecutionContext context) {
    this.graph = graph;
    this.values = values;
    this.context = context;
  }

  /** The vertices; 22023 for a value that fits the key of no vertex table. */
  List<Found> find() {
    int tables = graph.definition().vertexTables().size();
    List<Found> found = new ArrayList<>();
    for (int table = 0; tables > 1 && values.type().isCharacter() && table < tables; table++) {
      found.addAll(
          lookUp(table, parsed(table, ElementIdentifier.vertexTable(graph.definition(), table))));
    }
    BitSet identified = new BitSet();
    found.forEach(each -> identified.set(each.position()));
    for (int table = 0; table < tables; table++) {
      boolean plain = keyTypes(table).size() == 1 && values.type().row() == null;
      lookUp(table, plain ? List.of(values) : parsed(table, "")).stream()
          .filter(each -> !identified.get(each.position()))
          .forEach(found::add);
    }
    for (int i = 0; i < values.size(); i++) {
      if (!wellFormed.get(i) && !values.isNull(i)) {
        throw Errors.invalidArgument(
            "%s is neither a key nor an identifier of the vertices of %s"
                .formatted(text(i), graph.definition().name()));
      }
    }
    return found;
  }

  private @Nullable String text(int position) {
    return ValueText.standard(values, position, context.zone());
  }

  private List<DataType> keyTypes(int table) {
    PropertyGraphDefinition.VertexTable vertices = graph.definition().vertexTables().get(table);
    TableDefinition definition = ElementTable.of(vertices.tableId(), context);
    return vertices.keyColumns().stream()
        .map(column -> definition.columns().get(column).type())
        .toList();
  }

  /** The key columns of a table as texts; NULL for the values that have another form. */
  private List<ColumnVector> parsed(int table, String alias) {
    int width = keyTypes(table).size();
    List<ColumnBuilder> columns =
        Stream.generate(() -> new ColumnBuilder(DataType.VARCHAR)).limit(width).toList();
    for (int i = 0; i < values.size(); i++) {
      List<String> key = key(i, alias, width);
      for (int column = 0; column < width; column++) {
        if (key.size() == width) {
          columns.get(column).appendString(key.get(column));
        } else {
          columns.get(column).appendNull();
        }
      }
    }
    return columns.stream().map(ColumnBuilder::build).toList();
  }

  /** The columns of one value; none if it has another form or a NULL. */
  private List<String> key(int position, String alias, int width) {
    if (values.type().row() instanceof RowType row
        && BoxedValues.get(values, position) instanceof byte[] value) {
      @Nullable Object[] fields = RowCodec.fields(value);
      List<String> key = new ArrayList<>();
      for (int i = 0; i < fields.length; i++) {
        if (!(fields[i] instanceof Object field)) {
          wellFormed.set(position);
          return List.of();
        }
        key.add(ValueText.standard(row.fields().get(i).type(), field, context.zone()));
      }
      return key;
    }
    return text(position) instanceof String text
            && ElementIdentifier.parse(text, alias, width) instanceof ElementIdentifier identifier
        ? identifier.key()
        : List.of();
  }

  private List<Found> lookUp(int table, List<ColumnVector> given) {
    List<DataType> types = keyTypes(table);
    List<ColumnVector> columns = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      columns.add(cast(given.get(i), types.get(i)));
    }
    int[] ids =
        GraphKeys.vertices(
            graph.reader(), table, columns.toArray(ColumnVector[]::new), values.size());
    for (int i = 0; i < types.size(); i++) {
      dropRounded(given.get(i), columns.get(i), ids);
    }
    int[] present = graph.retained(Arrays.stream(ids).filter(id -> id >= 0).sorted().toArray());
    List<Found> found = new ArrayList<>();
    for (int i = 0; i < ids.length; i++) {
      if (isWellFormed(given, columns, i)) {
        wellFormed.set(i);
      }
      if (Arrays.binarySearch(present, ids[i]) >= 0) {
        found.add(new Found(i, ids[i]));
      }
    }
    return found;
  }

  /** With NULL for the values that do not convert. */
  private ColumnVector cast(ColumnVector column, DataType type) {
    return new CastEvaluator(new ColumnEvaluator(0, column.type()), type, true)
        .evaluate(Batch.of(values.size(), column), context);
  }

  /** A number that was rounded to an integer or decimal key names no vertex. */
  private void dropRounded(ColumnVector given, ColumnVector key, int[] ids) {
    if (key.type().isNumeric()
        && !(key instanceof DoubleColumn)
        && !given.type().equals(key.type())
        && (given.type().isNumeric() || given.type().isCharacter())
        && cast(given, DataType.DOUBLE) instanceof DoubleColumn before
        && cast(key, DataType.DOUBLE) instanceof DoubleColumn after) {
      for (int i = 0; i < ids.length; i++) {
        if (ids[i] >= 0 && Math.abs(before.get(i) - after.get(i)) > 0) {
          ids[i] = -1;
        }
      }
    }
  }

  /** A text that is too long for a key is only absent. */
  private static boolean isWellFormed(
      List<ColumnVector> given, List<ColumnVector> cast, int position) {
    return IntStream.range(0, cast.size())
        .noneMatch(i -> (cast.get(i).type().isCharacter() ? given : cast).get(i).isNull(position));
  }
}
