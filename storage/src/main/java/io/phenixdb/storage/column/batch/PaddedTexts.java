package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Arrays;

/** Converts keys between CHAR, which is padded with blanks, and other text types. Stateless. */
public final class PaddedTexts {
  private static final byte BLANK = ' ';

  private PaddedTexts() {}

  /** Whether equal texts of two types can have different bytes. */
  public static boolean differ(DataType one, DataType other) {
    boolean anyPadded = one.kind() == TypeKind.CHAR || other.kind() == TypeKind.CHAR;
    return anyPadded
        && one.isText()
        && other.isText()
        && (one.kind() != other.kind() || one.precision() != other.precision());
  }

  /** Whether the first type is CHAR and the second is VARCHAR. */
  public static boolean onlyFirstIsPadded(DataType first, DataType second) {
    return first.kind() == TypeKind.CHAR && second.kind() == TypeKind.VARCHAR;
  }

  /** Whether a text is not NULL and ends with a blank. */
  public static boolean endsWithBlank(BytesColumn texts, int row) {
    return !texts.isNull(row)
        && texts.length(row) > 0
        && texts.bytes()[texts.start(row) + texts.length(row) - 1] == BLANK;
  }

  /** A text that is not NULL, without its trailing blanks. */
  public static byte[] unpadded(BytesColumn texts, int row) {
    byte[] text = texts.get(row);
    int end = text.length;
    while (end > 0 && text[end - 1] == BLANK) {
      end--;
    }
    return end == text.length ? text : Arrays.copyOf(text, end);
  }

  /** A text with a number of blanks after it. */
  public static byte[] withBlanks(byte[] text, int blanks) {
    byte[] longer = Arrays.copyOf(text, text.length + blanks);
    Arrays.fill(longer, text.length, longer.length, BLANK);
    return longer;
  }

  /** A text that is not NULL, as a column of a type stores it. A text that is too long stays so. */
  public static byte[] converted(BytesColumn texts, int row, DataType type) {
    if (!differ(texts.type(), type)) {
      return texts.get(row);
    }
    byte[] text = unpadded(texts, row);
    return type.kind() == TypeKind.CHAR
        ? withBlanks(text, Math.max(0, type.precision() - characters(text)))
        : text;
  }

  /** The same for a whole column; the column itself unless its type {@link #differ differs}. */
  public static ColumnVector converted(ColumnVector column, DataType type) {
    if (!differ(column.type(), type)) {
      return column;
    }
    ColumnBuilder out = new ColumnBuilder(type, column.size());
    for (int row = 0; row < column.size(); row++) {
      if (column.isNull(row)) {
        out.appendNull();
      } else {
        byte[] text = converted((BytesColumn) column, row, type);
        out.appendBytes(text, 0, text.length);
      }
    }
    return out.build();
  }

  private static int characters(byte[] utf8) {
    int count = 0;
    for (byte unit : utf8) {
      count += (unit & 0xC0) == 0x80 ? 0 : 1;
    }
    return count;
  }
}
