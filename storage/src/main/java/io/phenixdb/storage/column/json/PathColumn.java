package io.phenixdb.storage.column.json;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnGather;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.kernel.LongKernels;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The values of one path in some JSONB documents. Each row has a value and a form, which together
 * give its exact JSON text. The form of a number is its count of decimals. Immutable.
 */
public final class PathColumn {
  /** The form of a text that is JSON as it stands. */
  static final int LITERAL = 0;

  /** The form of a text that is the content of a string. */
  static final int STRING = 1;

  /** The form of a row whose document is NULL. The value is NULL, as for the next two. */
  static final int NO_DOCUMENT = -1;

  /** The form of JSON's null, and the smallest one that is stored. */
  static final int JSON_NULL = -2;

  /** The form of a document without the path. It is stored as NULL. */
  private static final int MISSING = -3;

  private static final int FORMS_WITHOUT_VALUE = 3;
  private static final byte[] NULL = {'n', 'u', 'l', 'l'};

  private final ColumnVector values;
  private final @Nullable LongColumn forms;
  private final int commonForm;
  private final @Nullable NumberRange range;

  /**
   * A column.
   *
   * @param values numbers, or texts as {@code ->>} gives them
   * @param forms null if all values have the common form, and the other rows lack the path
   * @param range of the numbers; null for texts
   */
  public PathColumn(
      ColumnVector values,
      @Nullable LongColumn forms,
      int commonForm,
      @Nullable NumberRange range) {
    this.values = values;
    this.forms = forms;
    this.commonForm = commonForm;
    this.range = range;
  }

  PathColumn gather(int[] positions, int count) {
    return new PathColumn(
        values.gather(positions, count),
        forms == null ? null : forms.gather(positions, count),
        commonForm,
        range);
  }

  /** The column of values that have just been shredded. */
  static PathColumn of(ColumnVector values, LongColumn forms) {
    return new PathColumn(
        values,
        forms,
        0,
        values instanceof LongColumn numbers ? NumberRange.of(numbers, forms) : null);
  }

  /**
   * Rows of several columns, as {@link ColumnGather} takes them; null unless all have texts, or all
   * have numbers of one scale.
   */
  static @Nullable PathColumn gather(
      PathColumn[] sources, int[] sourceOfRow, int[] positions, int count) {
    NumberRange all = sources[0].range;
    ColumnVector[] values = new ColumnVector[sources.length];
    for (int i = 0; i < sources.length; i++) {
      NumberRange own = sources[i].range;
      if (all != null && own != null && all.scale() == own.scale()) {
        all = all.union(own);
      } else if (all != null || own != null) {
        return null;
      }
      values[i] = sources[i].values;
    }
    long[] forms = new long[count];
    Arrays.setAll(forms, row -> sources[sourceOfRow[row]].form(positions[row]));
    return new PathColumn(
        new ColumnGather(values, sourceOfRow, positions, count).column(values[0].type()),
        new LongColumn(DataType.BIGINT, forms, null, count),
        0,
        all);
  }

  /** The values as {@code ->>} gives them. */
  public ColumnVector texts() {
    return range == null ? values : written(DataType.VARCHAR, values.nulls(), this::writeJson);
  }

  /** The values as {@code ->} gives them. */
  public ColumnVector json() {
    long[] nulls = forms == null ? values.nulls() : rowsWithoutValue(row -> !has(row));
    return written(DataType.JSONB, nulls, this::writeJson);
  }

  /** The results of a cast; null unless the values are numbers that fit it. */
  public @Nullable ColumnVector numbers(NumberCast cast) {
    if (range == null || !range.fit(cast)) {
      return null;
    }
    DataType type = cast.type();
    long[] stored = ((LongColumn) values).values();
    int size = values.size();
    return switch (type.layout()) {
      case DOUBLE -> {
        double[] quotients = new double[size];
        double divisor = (double) NumberRange.power(range.scale());
        for (int row = 0; row < size; row++) {
          quotients[row] = (double) stored[row] / divisor;
        }
        yield new DoubleColumn(type, quotients, values.nulls(), size);
      }
      case LONG -> scaled(type, NumberRange.power(Math.max(0, type.scale()) - range.scale()));
      default -> {
        byte[] buffer = new byte[Numerics.MAX_COMPACT_BYTES];
        yield written(
            type,
            values.nulls(),
            (out, row) -> out.putBytes(buffer, 0, Numerics.encode(digits(row), form(row), buffer)));
      }
    };
  }

  private ColumnVector scaled(DataType type, long factor) {
    if (factor == 1) {
      return values.as(type);
    }
    long[] stored = ((LongColumn) values).values();
    long[] products = new long[values.size()];
    for (int row = 0; row < products.length; row++) {
      products[row] = stored[row] * factor;
    }
    return new LongColumn(type, products, values.nulls(), products.length);
  }

  private BytesColumn written(
      DataType type, long @Nullable [] nulls, ObjIntConsumer<ByteWriter> writer) {
    return new WrittenValues(List.of(this), nulls, values.size()).column(type, writer);
  }

  /**
   * Clears the bits of the rows that do not satisfy a condition.
   *
   * @return false if it does nothing, because the values are no numbers that fit the cast
   */
  public boolean keep(PathRange.Numbers wanted, long[] mask) {
    if (range == null || !range.fit(wanted.cast())) {
      return false;
    }
    long first = range.first(wanted);
    long last = range.last(wanted);
    if (first > last) {
      Arrays.fill(mask, 0);
    } else {
      NullBits.clear(mask, values.nulls());
      LongKernels.best().between(((LongColumn) values).values(), values.size(), first, last, mask);
    }
    return true;
  }

  /**
   * Clears the bits of the rows that are not a certain string.
   *
   * @return false if it does nothing, because the values are numbers
   */
  public boolean keepString(byte[] text, long[] mask) {
    if (!(values instanceof BytesColumn texts)) {
      return false;
    }
    BytesColumn source = Objects.requireNonNullElse(texts.dictionary(), texts);
    int[] codes = texts.dictionary() == null ? null : texts.codes();
    byte[] bytes = source.bytes();
    int[] offsets = source.offsets();
    byte[] equal = new byte[source.size()];
    for (int i = 0; i < equal.length; i++) {
      if (offsets[i + 1] - offsets[i] == text.length
          && Arrays.equals(bytes, offsets[i], offsets[i + 1], text, 0, text.length)) {
        equal[i] = 1;
      }
    }
    for (int word = 0; word < mask.length; word++) {
      long bits = 0;
      for (int row = Math.min(values.size(), (word + 1) * Long.SIZE) - 1;
          row >= word * Long.SIZE;
          row--) {
        bits = bits << 1 | equal[codes == null ? row : codes[row]];
      }
      mask[word] &= bits;
    }
    NullBits.clear(mask, values.nulls());
    if (forms != null) {
      LongKernels.best().between(forms.values(), forms.size(), STRING, STRING, mask);
    } else if (commonForm != STRING) {
      Arrays.fill(mask, 0);
    }
    return true;
  }

  /** The rows whose documents are NULL, or null if there is none. */
  public long @Nullable [] nullDocuments() {
    return rowsWithoutValue(row -> form(row) == NO_DOCUMENT);
  }

  private long @Nullable [] rowsWithoutValue(IntPredicate wanted) {
    long[] rows = null;
    int size = values.size();
    for (int row = 0; (row = NullBits.next(values.nulls(), row, size)) < size; row++) {
      if (wanted.test(row)) {
        rows = rows == null ? new long[NullBits.words(size)] : rows;
        NullBits.set(rows, row);
      }
    }
    return rows;
  }

  private int form(int row) {
    if (forms == null) {
      return values.isNull(row) ? MISSING : commonForm;
    }
    return forms.isNull(row) ? MISSING : (int) forms.get(row);
  }

  /** Whether the document of a row has the path. */
  boolean has(int row) {
    return !values.isNull(row) || form(row) == JSON_NULL;
  }

  /** Appends the JSON text of a row that {@link #has} the path. */
  void writeJson(ByteWriter out, int row) {
    int form = form(row);
    if (form == JSON_NULL) {
      out.putBytes(NULL, 0, NULL.length);
    } else if (values instanceof BytesColumn texts) {
      BytesColumn source = Objects.requireNonNullElse(texts.dictionary(), texts);
      int entry = texts.dictionary() == null ? row : texts.codes()[row];
      if (form == STRING) {
        Escapes.quote(source.bytes(), source.start(entry), source.start(entry + 1), out);
      } else {
        out.putBytes(source.bytes(), source.start(entry), source.length(entry));
      }
    } else {
      writeNumber(out, digits(row), form);
    }
  }

  /** The number of a row without its point. */
  private long digits(int row) {
    long stored = ((LongColumn) values).get(row);
    int padding = Objects.requireNonNull(range).scale() - form(row);
    return padding == 0 ? stored : stored / NumberRange.power(padding);
  }

  private static void writeNumber(ByteWriter out, long digits, int decimals) {
    byte[] text = new byte[NumberRange.MAX_DIGITS + 3];
    int at = text.length;
    long rest = Math.abs(digits);
    for (int place = 0; rest != 0 || place <= decimals; place++, rest /= 10) {
      if (place == decimals && place > 0) {
        text[--at] = '.';
      }
      text[--at] = (byte) ('0' + rest % 10);
    }
    if (digits < 0) {
      text[--at] = '-';
    }
    out.putBytes(text, at, text.length - at);
  }

  /** A bound of the codes of {@link #addCodes}; beyond any int if there are none. */
  long codeCount() {
    long distinct =
        range != null
            ? range.max() - range.min() + 1
            : ((BytesColumn) values).dictionary() instanceof BytesColumn dictionary
                ? dictionary.size()
                : Integer.MAX_VALUE;
    return FORMS_WITHOUT_VALUE + Math.min(distinct, Integer.MAX_VALUE) * formCount();
  }

  private int formCount() {
    return forms == null ? 1 : 1 + (range == null ? STRING : range.scale());
  }

  /** Appends a digit in base {@link #codeCount} to each code. Equal digits mean equal rows. */
  void addCodes(int[] codes) {
    int base = (int) codeCount();
    int formCount = formCount();
    int[] entries = values instanceof BytesColumn texts ? texts.codes() : null;
    long min = range == null ? 0 : range.min();
    for (int row = 0; row < codes.length; row++) {
      int code = FORMS_WITHOUT_VALUE + (formCount == 1 && !values.isNull(row) ? 0 : form(row));
      if (code >= FORMS_WITHOUT_VALUE) {
        int value = entries == null ? (int) (((LongColumn) values).get(row) - min) : entries[row];
        code += value * formCount;
      }
      codes[row] = codes[row] * base + code;
    }
  }
}
