package io.phenixdb.executor.function.array;

import static io.phenixdb.executor.function.array.ArrayElementFunctions.start;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.type.DataType;

/** Functions of arrays. */
public final class ArrayFunctions {
  private ArrayFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(ArrayFunction function) {
    return switch (function) {
      case ARRAY -> ArrayFunctions::array;
      case ARRAY_ELEMENT -> ArrayFunctions::element;
      case ARRAY_SLICE -> ArrayDimensions::slice;
      case ARRAY_FLATTENED -> ArrayDimensions::flattened;
      case ARRAY_MERGED -> ArrayDimensions::merged;
      case ARRAY_UNPADDED -> ArrayFunctions::unpadded;
      case ARRAY_TRUNCATED -> ArrayFunctions::truncated;
      case CARDINALITY ->
          args -> (row, out) -> out.appendLong(ArrayElements.of(args, 0, row).count());
      case ARRAY_CONTAINS, ARRAY_COMPARISON -> ArrayComparisons::quantified;
      case ARRAY_BUCKET -> ArrayComparisons::bucket;
      case ARRAY_LOWER -> ArrayDimensions::lowerBound;
      case TRIM_ARRAY -> ArrayDimensions::trim;
      case ARRAY_FILL -> ArrayDimensions::fill;
      case ARRAY_CONCAT -> ArrayFunctions::concat;
      case ARRAY_TO_STRING -> ArrayFunctions::toText;
      case ARRAY_OR_EMPTY -> ArrayFunctions::orEmpty;
      case ARRAY_SUBSCRIPTS -> ArrayDimensions::subscripts;
      case ARRAY_PAIRS -> ArrayFunctions::pairs;
      case ARRAY_LENGTH -> ArrayDimensions::length;
      case ARRAY_POSITION -> args -> (row, out) -> ArrayElementFunctions.position(args, row, out);
      case ARRAY_POSITIONS -> args -> (row, out) -> ArrayElementFunctions.positions(args, row, out);
      case ARRAY_SET_SLICE -> args -> (row, out) -> ArrayElementFunctions.setSlice(args, row, out);
      case ARRAY_SET_BLOCK -> ArrayBlock::set;
      case ARRAY_SET -> args -> (row, out) -> ArrayElementFunctions.set(args, row, out);
      case ARRAY_DIMS -> ArrayDimensions::bounds;
      case ARRAY_NDIMS -> ArrayDimensions::count;
      case ARRAY_APPEND -> args -> (row, out) -> ArrayElementFunctions.extended(args, row, 0, out);
      case ARRAY_PREPEND -> args -> (row, out) -> ArrayElementFunctions.extended(args, row, 1, out);
      case ARRAY_REMOVE ->
          args -> (row, out) -> ArrayElementFunctions.replaced(args, row, false, out);
      case ARRAY_REPLACE ->
          args -> (row, out) -> ArrayElementFunctions.replaced(args, row, true, out);
      case CONTAINS_ALL ->
          args ->
              (row, out) -> out.appendLong(ArrayElementFunctions.containsAll(args, row) ? 1 : 0);
      case ARRAYS_OVERLAP ->
          args -> (row, out) -> out.appendLong(ArrayElementFunctions.overlap(args, row) ? 1 : 0);
      case SERIES -> SeriesArray::open;
      case ENUM_RANGE -> args -> (row, out) -> EnumFunctions.range(args, row, out);
      case ENUM_FIRST ->
          args -> (row, out) -> out.appendLong(EnumFunctions.type(args).labels().getFirst().code());
      case ENUM_LAST ->
          args -> (row, out) -> out.appendLong(EnumFunctions.type(args).labels().getLast().code());
    };
  }

  private static int end(Arguments args, int argument, int row) {
    return args.arrays(argument).offsets()[args.position(argument, row) + 1];
  }

  private static RowFunction unpadded(Arguments args) {
    BytesColumn texts = (BytesColumn) args.arrays(0).elements();
    return (row, out) -> {
      for (int i = start(args, 0, row); i < end(args, 0, row); i++) {
        if (texts.isNull(i)) {
          out.elements().appendNull();
        } else {
          byte[] text = PaddedTexts.unpadded(texts, i);
          out.elements().appendBytes(text, 0, text.length);
        }
      }
      out.endArray();
    };
  }

  private static RowFunction truncated(Arguments args) {
    return (row, out) ->
        appendTruncated(
            args.arrays(0), args.position(0, row), DataType.varchar(args.intAt(1, row)), out);
  }

  private static void appendTruncated(
      ColumnVector values, int row, DataType type, ColumnBuilder out) {
    if (values.isNull(row)) {
      out.appendNull();
    } else if (values instanceof ArrayColumn arrays) {
      for (int i = arrays.offsets()[row]; i < arrays.offsets()[row + 1]; i++) {
        appendTruncated(arrays.elements(), i, type, out.elements());
      }
      out.endArray();
    } else {
      byte[] text = CastText.fitText(((BytesColumn) values).string(row), type, true);
      out.appendBytes(text, 0, text.length);
    }
  }

  private static RowFunction array(Arguments args) {
    return (row, out) -> {
      for (int i = 0; i < args.count(); i++) {
        if (args.isNull(i, row)) {
          out.elements().appendNull();
        } else {
          out.elements().appendFrom(args.column(i), args.position(i, row));
        }
      }
      out.endArray();
    };
  }

  private static RowFunction element(Arguments args) {
    ArrayColumn arrays = args.arrays(0);
    return (row, out) -> {
      long position = args.longAt(1, row);
      int start = start(args, 0, row);
      if (position < 1 || position > end(args, 0, row) - start) {
        out.appendNull();
      } else {
        out.appendFrom(arrays.elements(), start + (int) position - 1);
      }
    };
  }

  private static RowFunction concat(Arguments args) {
    return (row, out) -> {
      if (args.isNull(0, row) && args.isNull(args.count() - 1, row)) {
        out.appendNull();
        return;
      }
      for (int i = 0; i < args.count(); i++) {
        if (args.isNull(i, row)) {
          continue;
        }
        ColumnBuilder elements = out.elements();
        ColumnVector source = args.arrays(i).elements();
        for (int k = start(args, i, row); k < end(args, i, row); k++) {
          elements.appendFrom(source, k);
        }
      }
      out.endArray();
    };
  }

  private static RowFunction orEmpty(Arguments args) {
    return (row, out) -> {
      if (args.isNull(0, row)) {
        out.endArray();
      } else {
        out.appendFrom(args.column(0), args.position(0, row));
      }
    };
  }

  private static RowFunction pairs(Arguments args) {
    ColumnVector elements = args.arrays(0).elements();
    if (!Casts.isInteger(elements.type())) {
      throw Errors.notSupported("_pg_expandarray takes integers; use UNNEST WITH ORDINALITY");
    }
    return (row, out) -> {
      int start = start(args, 0, row);
      for (int i = start; i < end(args, 0, row); i++) {
        ColumnBuilder pair = out.elements().elements();
        BoxedValues.append(pair, BoxedValues.get(elements, i));
        pair.appendLong(i - start + 1L);
        out.elements().endArray();
      }
      out.endArray();
    };
  }

  private static RowFunction toText(Arguments args) {
    return (row, out) -> {
      if (args.isNull(0, row) || args.isNull(1, row)) {
        out.appendNull();
        return;
      }
      ArrayElements elements = ArrayElements.of(args, 0, row);
      StringBuilder text = new StringBuilder();
      String separator = args.string(1, row);
      boolean first = true;
      for (int i = elements.start(); i < elements.end(); i++) {
        String element = ValueText.standard(elements.column(), i, args.context().zone());
        if (element == null && args.count() > 2 && !args.isNull(2, row)) {
          element = args.string(2, row);
        }
        if (element != null) {
          text.append(first ? "" : separator).append(element);
          first = false;
        }
      }
      out.appendString(text.toString());
    };
  }
}
