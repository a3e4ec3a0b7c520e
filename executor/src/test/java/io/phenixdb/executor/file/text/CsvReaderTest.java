package io.phenixdb.executor.file.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvReaderTest {
  private static List<List<String>> read(String text, int width) {
    return read(new CsvReader(new StringReader(text), CsvDialect.STANDARD, width > 1, "test.csv"));
  }

  private static List<List<String>> read(RecordReader reader) {
    List<List<String>> out = new ArrayList<>();
    try (reader) {
      while (reader.next()) {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < reader.record().size(); i++) {
          fields.add(reader.isNull(i) ? null : reader.record().text(i));
        }
        out.add(fields);
      }
    }
    return out;
  }

  @Test
  void fieldsMayBeQuotedAndHoldDelimitersQuotesAndLineEnds() {
    assertEquals(
        List.of(List.of("a", "b,c"), List.of("say \"hi\"", "two\r\nlines")),
        read("a,\"b,c\"\r\n\"say \"\"hi\"\"\",\"two\r\nlines\"\r\n", 2));
  }

  @Test
  void blanksMayStandAroundQuotes() {
    assertEquals(
        List.of(List.of("1", " z", " b "), List.of("2", " y", "")),
        read("1, \" z\" , b \n2, y,\"\"", 3));
  }

  @Test
  void anEmptyFieldIsNullUnlessItIsQuoted() {
    assertEquals(List.of(Arrays.asList(null, "")), read(",\"\"", 2));
  }

  @Test
  void everyLineEndEndsARecordAndTheLastOneMayLackIt() {
    List<List<String>> expected = List.of(List.of("1"), List.of("2"), List.of("3"), List.of("4"));
    assertEquals(expected, read("1\n2\r3\r\n4", 1));
  }

  @Test
  void emptyLinesAreRecordsOfOneColumnAlone() {
    assertEquals(List.of(List.of("1", "2"), List.of("3", "4")), read("1,2\n\n\n3,4\n\n", 2));
    assertEquals(
        List.of(List.of("1"), Collections.singletonList(null), List.of("2")), read("1\n\n2\n", 1));
  }

  @Test
  void anEmptyFileHasNoRecord() {
    assertEquals(List.of(), read("", 3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1,2\n\"3,4", "1,2\n\"3\"x,4"})
  void aBadRecordIsReportedWithItsLine(String text) {
    DatabaseException failure = assertThrows(DatabaseException.class, () -> read(text, 2));
    assertEquals(SqlState.BAD_COPY_FILE_FORMAT, failure.state());
    assertTrue(failure.getMessage().contains("line 2 of test.csv"), failure.getMessage());
  }

  @Test
  void linesAreCountedThroughQuotedLineEnds() {
    try (CsvReader reader =
        new CsvReader(
            new StringReader("\"a\nb\r\nc\",1\nx,2\n"), CsvDialect.STANDARD, true, "test.csv")) {
      assertTrue(reader.next());
      assertEquals(1, reader.record().line());
      assertTrue(reader.next());
      assertEquals(4, reader.record().line());
      assertFalse(reader.next());
    }
  }

  @Test
  void backslashesMayEscapeQuotes() {
    CsvDialect dialect = new CsvDialect(',', '"', '\\', List.of(""), CsvDialect.NONE, false);
    assertEquals(
        List.of(List.of("a \"b\" \\", "c")),
        read(new CsvReader(new StringReader("\"a \\\"b\\\" \\\\\",c"), dialect, true, "")));
  }

  /** Gives a few characters at a time, so that records cross the ends of what was read. */
  private static Reader slowly(String text, Random random) {
    return new FilterReader(new StringReader(text)) {
      @Override
      public int read(char[] target, int offset, int length) throws IOException {
        return super.read(target, offset, Math.min(length, 1 + random.nextInt(3)));
      }
    };
  }

  @Test
  void whatIsWrittenIsReadBack() {
    long seed = 20_261;
    Random random = new Random(seed);
    String[] alphabet = {"a", "\"", ",", "\n", "\r", "ä", "€", " ", "0", ";", "\\N", "\\", "\t"};
    for (int round = 0; round < 1_000; round++) {
      int width = 1 + random.nextInt(4);
      List<FileColumn> columns = Collections.nCopies(width, new FileColumn("c", DataType.VARCHAR));
      boolean tabbed = random.nextBoolean();
      FileOptions options =
          new FileOptions(
              Map.of(
                  FileOption.DELIMITER,
                  List.of(random.nextBoolean() ? "," : ";"),
                  FileOption.NULL,
                  List.of(tabbed || random.nextBoolean() ? "\\N" : "")));
      var text =
          tabbed
              ? new TabText(columns, options, ZoneOffset.UTC)
              : new CsvText(columns, options, ZoneOffset.UTC);
      List<List<String>> records = new ArrayList<>();
      StringBuilder out = new StringBuilder();
      for (int i = random.nextInt(6); i >= 0; i--) {
        List<String> record = new ArrayList<>();
        for (int field = 0; field < width; field++) {
          record.add(random.nextInt(5) == 0 ? null : text(random, alphabet));
        }
        records.add(record);
        text.append(batch(record), 0, out);
        out.append(text.lineEnd());
      }
      Reader slow = slowly(out.toString(), random);
      RecordReader reader =
          tabbed
              ? new TabReader(slow, TabFormat.delimiter(options), "\\N", "")
              : new CsvReader(slow, CsvDialect.of(options), width > 1, "");
      assertEquals(records, read(reader), "seed " + seed + ", round " + round + ": " + out);
    }
  }

  private static Batch batch(List<String> record) {
    List<ColumnVector> columns = new ArrayList<>();
    for (String field : record) {
      ColumnBuilder column = new ColumnBuilder(DataType.VARCHAR);
      if (field == null) {
        column.appendNull();
      } else {
        column.appendString(field);
      }
      columns.add(column.build());
    }
    return Batch.of(1, columns);
  }

  private static String text(Random random, String[] alphabet) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(5); i > 0; i--) {
      text.append(alphabet[random.nextInt(alphabet.length)]);
    }
    return text.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delimiter=,,", "delimiter=\"", "quote=,", "null=a,b"})
  void badOptionsAreRefused(String option) {
    String[] parts = option.split("=", 2);
    FileOptions options = new FileOptions(Map.of(FileOption.named(parts[0]), List.of(parts[1])));
    DatabaseException failure = assertThrows(DatabaseException.class, () -> CsvDialect.of(options));
    assertEquals(SqlState.INVALID_ARGUMENT, failure.state());
  }

  @Test
  void numbersThatAreParsedWhileSplittingEqualTheirTexts() {
    Random random = new Random(Long.getLong("phenix.test.seed", 1));
    String[] alphabet = {"0", "7", "999999999", "-", ".", " ", "e", "/", ":", ",", "\n", "\r\n"};
    String text =
        Stream.generate(() -> text(random, alphabet))
            .limit(100_000)
            .collect(Collectors.joining(",", "", "\n"));
    int numbers = 0;
    try (CsvReader reader = new CsvReader(new StringReader(text), CsvDialect.STANDARD, false, "")) {
      for (String line : text.lines().toList()) {
        assertTrue(reader.next());
        TextRecord record = reader.record();
        assertEquals(
            List.of(line.split(",", -1)),
            IntStream.range(0, record.size()).mapToObj(record::text).toList());
        for (int i = 0; i < record.size(); i++) {
          if (record.scale(i) >= 0) {
            numbers++;
            assertEquals(
                new BigDecimal(record.text(i)),
                BigDecimal.valueOf(record.digits(i), record.scale(i)));
          }
        }
      }
    }
    assertTrue(numbers > 1_000, numbers + " numbers");
  }

  @Test
  void aNumberThatStandsForNullIsNotParsed() {
    CsvDialect dialect = new CsvDialect(',', '"', '"', List.of("-999"), CsvDialect.NONE, false);
    try (CsvReader reader = new CsvReader(new StringReader("-999\n"), dialect, false, "")) {
      assertTrue(reader.next() && reader.isNull(0) && reader.record().scale(0) < 0);
    }
  }
}
