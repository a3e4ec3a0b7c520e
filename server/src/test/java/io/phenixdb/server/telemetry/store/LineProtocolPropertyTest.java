package io.phenixdb.server.telemetry.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.server.telemetry.format.LineProtocol;
import io.phenixdb.server.telemetry.format.Precision;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Random points survive writing and reading, and damaged lines are never lost unnoticed. */
class LineProtocolPropertyTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 109);
  private static final int[] CHARACTERS = "ab ,=\"\\'#é😀\t".codePoints().toArray();
  private static final byte[] DAMAGE = " ,=\"\\\n\r#-.eiu0t\0".getBytes(StandardCharsets.UTF_8);

  @AutoClose
  private static final Database DATABASE = EmbeddedDatabase.open(DatabaseOptions.inMemory());

  private final Random random = new Random(SEED);

  /** A point with its values by column, and the line that stands for it. */
  private record Point(String table, Map<String, Object> values, String line) {}

  @Test
  void pointsAreReadAsTheyWereWritten() {
    for (int round = 0; round < 300; round++) {
      StringBuilder body = new StringBuilder();
      Map<Integer, List<Object>> expected = new TreeMap<>();
      for (int i = random.nextInt(20); i >= 0; i--) {
        body.append(List.of("", "", "\n", "# a=\"\n", "  ").get(random.nextInt(5)));
        Point point = point(true);
        int line = 1 + (int) body.chars().filter(c -> c == '\n').count();
        expected.put(line, List.of(point.table(), point.values()));
        body.append(point.line()).append(random.nextBoolean() ? "\n" : " \r\n");
      }
      Points points = read(body.toString().getBytes(StandardCharsets.UTF_8));
      assertEquals(Map.of(), points.refusals().firstReasons(), "seed " + SEED);
      assertEquals(expected, rowsByLine(points), "seed " + SEED);
    }
  }

  @Test
  void aDamagedLineIsStoredOrRefusedAndLeavesTheLineBeforeItAlone() {
    for (int round = 0; round < 5000; round++) {
      Point good = point(false);
      byte[] first = (good.line() + "\n").getBytes(StandardCharsets.UTF_8);
      byte[] body = (good.line() + "\nx" + point(false).line()).getBytes(StandardCharsets.UTF_8);
      for (int i = random.nextInt(3); i >= 0; i--) {
        body[random.nextInt(first.length + 1, body.length)] =
            random.nextInt(4) == 0
                ? (byte) random.nextInt()
                : DAMAGE[random.nextInt(DAMAGE.length)];
      }
      int length =
          random.nextBoolean() ? body.length : random.nextInt(first.length + 1, body.length);
      Points points = read(Arrays.copyOf(body, length));
      Map<Integer, List<Object>> rows = rowsByLine(points);
      String context = "seed " + SEED + ": " + new String(body, 0, length, StandardCharsets.UTF_8);
      assertEquals(List.of(good.table(), good.values()), rows.get(1), context);
      assertEquals(!rows.containsKey(2), points.refusals().contains(2), context);
    }
  }

  private Point point(boolean lineFeeds) {
    String table = "m" + text(1) + "m";
    Map<String, Object> values = new HashMap<>();
    StringBuilder line = new StringBuilder(escaped(table, "[, ]"));
    for (int i = random.nextInt(4); i > 0; i--) {
      String name = text(1) + "tag" + i;
      String value = text(4) + "v";
      values.put(name, value);
      line.append(',').append(escaped(name, "[,= ]")).append('=').append(escaped(value, "[,= ]"));
    }
    List<String> fields = new ArrayList<>();
    for (int i = random.nextInt(4); i >= 0; i--) {
      Object value = value(lineFeeds);
      String name = "f" + text(1) + value.getClass().getSimpleName() + i;
      values.put(name, value);
      fields.add(escaped(name, "[,= ]") + "=" + written(value));
    }
    long nanos = random.nextLong() >> random.nextInt(64);
    Instant time = Instant.ofEpochSecond(0, nanos);
    values.put("time", time.minusNanos(time.getNano() % 1000).atOffset(ZoneOffset.UTC));
    values.put("_nanos", (short) (time.getNano() % 1000));
    return new Point(table, values, line + " " + String.join(",", fields) + " " + nanos);
  }

  private Object value(boolean lineFeeds) {
    return switch (random.nextInt(7)) {
      case 0 -> random.nextBoolean();
      case 1 ->
          List.of(Long.MIN_VALUE, Long.MAX_VALUE, random.nextLong() >> random.nextInt(64))
              .get(random.nextInt(3));
      case 2 -> new BigDecimal(Long.toUnsignedString(random.nextLong()));
      case 3 -> text(4) + (lineFeeds ? "\n" : "") + text(4);
      case 4 -> random.nextGaussian() * Math.pow(10, random.nextInt(-300, 300));
      default ->
          BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(18))
              .doubleValue();
    };
  }

  private String written(Object value) {
    return switch (value) {
      case Boolean truth -> random.nextBoolean() ? truth.toString() : truth ? "T" : "F";
      case Long number -> number + "i";
      case BigDecimal number -> number + "u";
      case Double number ->
          random.nextBoolean() ? number.toString() : BigDecimal.valueOf(number).toPlainString();
      default -> '"' + escaped(value.toString(), "[\"\\\\]") + '"';
    };
  }

  private String text(int maxLength) {
    return random
        .ints(random.nextInt(maxLength + 1), 0, CHARACTERS.length)
        .mapToObj(i -> Character.toString(CHARACTERS[i]))
        .collect(Collectors.joining());
  }

  private static String escaped(String text, String special) {
    return text.replaceAll(special, "\\\\$0");
  }

  private static Map<Integer, List<Object>> rowsByLine(Points points) {
    Map<Integer, List<Object>> rows = new TreeMap<>();
    for (TableRows table : points.tables()) {
      Batch batch = table.batch(0, table.size(), false);
      for (int row = 0; row < batch.size(); row++) {
        Map<String, Object> values = new HashMap<>();
        for (int i = 0; i < batch.width(); i++) {
          if (DATABASE.values().toJava(batch.column(i), row) instanceof Object value) {
            values.put(table.filledColumns().get(i).name(), value);
          }
        }
        values.remove("_series");
        rows.put(table.part(row), List.of(table.name(), values));
      }
    }
    return rows;
  }

  private static Points read(byte[] body) {
    Points points = new Points(new NoTables(), new MemoryBudget(Long.MAX_VALUE));
    LineProtocol.reader(body, Precision.NANOSECONDS, 0).read(points);
    return points;
  }

  @Test
  void aRequestThatNeedsTooMuchMemoryFailsAsAWhole() {
    byte[] body = "m v=1\n".repeat(1000).getBytes(StandardCharsets.UTF_8);
    Points points = new Points(new NoTables(), new MemoryBudget(10_000));
    Points.Reader reader = LineProtocol.reader(body, Precision.NANOSECONDS, 0);
    assertEquals("54000", assertThrows(DatabaseException.class, () -> reader.read(points)).code());
  }

  /** An empty schema in which everything can be created. */
  private static final class NoTables implements Destination {
    @Override
    public TableDefinition table(String name) {
      return null;
    }

    @Override
    public void requireCreatable(String table, String column) {}

    @Override
    public ValueConversion conversion() {
      return DATABASE.values();
    }
  }
}
