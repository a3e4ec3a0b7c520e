package io.phenixdb.migration.source.mysql;

import com.github.shyiko.mysql.binlog.event.deserialization.ColumnType;
import com.github.shyiko.mysql.binlog.event.deserialization.json.JsonBinary;
import com.github.shyiko.mysql.binlog.event.deserialization.json.JsonFormatter;
import com.github.shyiko.mysql.binlog.event.deserialization.json.JsonStringFormatter;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Base64;

/** Prints the binary JSON of the log as MySQL does, where the library's text differs. Used once. */
final class LoggedJson extends JsonBinary {
  private static final int FRACTION_BITS = 24;
  private static final int CLOCK_BITS = 17;

  /** From here on, MySQL writes a whole double with an exponent instead of ".0". */
  private static final double WITH_EXPONENT = 1e15;

  private LoggedJson(byte[] bytes) {
    super(bytes);
  }

  static String text(byte[] bytes) throws IOException {
    if (bytes.length == 0) {
      return "null";
    }
    Printer printer = new Printer();
    new LoggedJson(bytes).parse(printer);
    return printer.getString();
  }

  @Override
  protected void parseDate(JsonFormatter out) throws IOException {
    out.value(date(readInt64()));
  }

  @Override
  protected void parseTime(JsonFormatter out) throws IOException {
    long packed = readInt64();
    out.value((packed < 0 ? "-" : "") + clock(Math.abs(packed)));
  }

  @Override
  protected void parseDatetime(JsonFormatter out) throws IOException {
    long packed = readInt64();
    out.value(date(packed) + " " + clock(packed % (1L << (FRACTION_BITS + CLOCK_BITS))));
  }

  private static String date(long packed) {
    long days = packed >> (FRACTION_BITS + CLOCK_BITS);
    return RowImages.date((days >> 5) / 13, (days >> 5) % 13, days & 31);
  }

  private static String clock(long packed) {
    return RowImages.clock(packed >> FRACTION_BITS, packed % (1L << FRACTION_BITS));
  }

  private static final class Printer extends JsonStringFormatter {
    @Override
    public void value(double number) {
      BigDecimal shortest = BigDecimal.valueOf(number).stripTrailingZeros();
      value(
          shortest.scale() <= 0 && Math.abs(number) < WITH_EXPONENT
              ? shortest.setScale(1)
              : shortest);
    }

    @Override
    public void valueOpaque(ColumnType type, byte[] bytes) {
      value(
          "base64:type"
              + type.getCode()
              + ":"
              + Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(bytes));
    }
  }
}
