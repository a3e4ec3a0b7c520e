package io.phenixdb.executor.function;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.function.PreparedArguments.Entry;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a call over one batch. An argument that is constant is held once. Positions are
 * rows of the batch; the caller has checked for NULL where a method does not say otherwise.
 * Confined to one thread.
 */
public final class Arguments {
  private final ColumnVector[] columns;
  private final int[] steps;
  private final int rows;
  private final EvaluationContext context;
  private final PreparedArguments ofCall;

  /** By argument, what this batch has prepared last; null until the first. */
  private @Nullable Entry @Nullable [] prepared;

  /** By argument, the texts of constants; null until the first. */
  private @Nullable String @Nullable [] constantTexts;

  Arguments(
      ColumnVector[] columns,
      int[] steps,
      int rows,
      EvaluationContext context,
      PreparedArguments ofCall) {
    this.rows = rows;
    this.ofCall = ofCall;
    this.columns = columns;
    this.steps = steps;
    this.context = context;
  }

  /** The statement that runs. */
  public EvaluationContext context() {
    return context;
  }

  /** Number of arguments. */
  public int count() {
    return columns.length;
  }

  /** Number of rows in the batch. */
  public int rows() {
    return rows;
  }

  /** Whether an argument has one value for the whole batch. */
  public boolean constant(int argument) {
    return steps[argument] == 0;
  }

  public DataType type(int argument) {
    return columns[argument].type();
  }

  /** The column that holds an argument; its row is {@link #position}. */
  public ColumnVector column(int argument) {
    return columns[argument];
  }

  /** The row of {@link #column} that holds the argument of a row of the batch. */
  public int position(int argument, int row) {
    return row * steps[argument];
  }

  public boolean isNull(int argument, int row) {
    return columns[argument].isNull(position(argument, row));
  }

  public long longAt(int argument, int row) {
    return ((LongColumn) columns[argument]).get(position(argument, row));
  }

  /** An integer argument clipped to the range of int. */
  public int intAt(int argument, int row) {
    return (int) Math.clamp(longAt(argument, row), Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  public double doubleAt(int argument, int row) {
    return ((DoubleColumn) columns[argument]).get(position(argument, row));
  }

  /** A text argument; one of type CHAR without the blanks at its end. */
  public String string(int argument, int row) {
    if (!constant(argument)) {
      return decoded(argument, row);
    }
    if (constantTexts == null) {
      constantTexts = new String[columns.length];
    }
    String text = constantTexts[argument];
    if (text == null) {
      text = decoded(argument, row);
      constantTexts[argument] = text;
    }
    return text;
  }

  private String decoded(int argument, int row) {
    int start = start(argument, row);
    return new String(bytes(argument), start, end(argument, row) - start, StandardCharsets.UTF_8);
  }

  /**
   * What a preparation makes of a text argument. It runs only when the text differs from the one
   * before: once in the life of a plan for a literal, and once for each new value of a parameter.
   */
  public <T> T prepared(int argument, int row, Preparation.OfText<T> preparation) {
    return preparedBytes(argument, row, preparation);
  }

  /** As {@link #prepared}, for a preparation that reads the bytes of the text. */
  @SuppressWarnings("unchecked") // Equal preparations give one type.
  public <T> T preparedBytes(int argument, int row, Preparation<T> preparation) {
    if (prepared == null) {
      prepared = new Entry[columns.length];
    }
    Entry entry = prepared[argument];
    if (entry == null
        || !entry.isBy(preparation)
        || !(constant(argument)
            || entry.isOf(bytes(argument), start(argument, row), end(argument, row)))) {
      entry = prepare(argument, row, preparation, entry == null && preparation.isThreadSafe());
      prepared[argument] = entry;
    }
    return (T) entry.value();
  }

  /**
   * Only the first text of a batch is shared, so that varying texts do not make threads contend.
   */
  private Entry prepare(int argument, int row, Preparation<?> preparation, boolean shared) {
    byte[] bytes = bytes(argument);
    int start = start(argument, row);
    int end = end(argument, row);
    Entry known = shared ? ofCall.get(argument) : null;
    if (known != null && known.isBy(preparation) && known.isOf(bytes, start, end)) {
      return known;
    }
    byte[] text =
        constant(argument) && end - start == bytes.length
            ? bytes
            : Arrays.copyOfRange(bytes, start, end);
    Entry entry = new Entry(preparation, text, preparation.prepare(text));
    if (shared) {
      ofCall.put(argument, entry);
    }
    return entry;
  }

  /** A text argument as patterns see it: one of type CHAR with the blanks that fill it up. */
  public String filledString(int argument, int row) {
    return ((BytesColumn) columns[argument]).string(position(argument, row));
  }

  /** The array that holds a text or binary argument between {@link #start} and {@link #end}. */
  public byte[] bytes(int argument) {
    return ((BytesColumn) columns[argument]).bytes();
  }

  public int start(int argument, int row) {
    return ((BytesColumn) columns[argument]).offsets()[position(argument, row)];
  }

  /** Where an argument ends; one of type CHAR does before the blanks that its type adds. */
  public int end(int argument, int row) {
    BytesColumn column = (BytesColumn) columns[argument];
    int end = filledEnd(argument, row);
    if (column.type().kind() == TypeKind.CHAR) {
      int start = start(argument, row);
      while (end > start && column.bytes()[end - 1] == ' ') {
        end--;
      }
    }
    return end;
  }

  /** Where an argument ends; one of type CHAR does behind the blanks that fill it up. */
  public int filledEnd(int argument, int row) {
    return ((BytesColumn) columns[argument]).keyEnd(position(argument, row));
  }

  /** Where an argument of an extended type ends, behind its tail. */
  public int valueEnd(int argument, int row) {
    return ((BytesColumn) columns[argument]).offsets()[position(argument, row) + 1];
  }

  /** A copy of an argument whose layout is BYTES. */
  public byte[] value(int argument, int row) {
    return ((BytesColumn) columns[argument]).get(position(argument, row));
  }

  /** An argument in the layout of its type, or null. */
  public @Nullable Object boxed(int argument, int row) {
    return BoxedValues.get(columns[argument], position(argument, row));
  }

  /** The elements of an array of texts. */
  public List<@Nullable String> strings(int argument, int row) {
    ArrayColumn arrays = arrays(argument);
    int array = position(argument, row);
    List<@Nullable String> texts = new ArrayList<>();
    for (int i = arrays.offsets()[array]; i < arrays.offsets()[array + 1]; i++) {
      texts.add(arrays.elements().isNull(i) ? null : ((BytesColumn) arrays.elements()).string(i));
    }
    return texts;
  }

  /** An argument of any numeric type, as a NUMERIC. */
  public Number number(int argument, int row) {
    return NumericCodec.get(columns[argument], position(argument, row));
  }

  /** An argument of any type of intervals. */
  public Interval interval(int argument, int row) {
    return IntervalCodec.get(columns[argument], position(argument, row));
  }

  public VectorColumn vectors(int argument) {
    return (VectorColumn) columns[argument];
  }

  public ArrayColumn arrays(int argument) {
    return (ArrayColumn) columns[argument];
  }
}
