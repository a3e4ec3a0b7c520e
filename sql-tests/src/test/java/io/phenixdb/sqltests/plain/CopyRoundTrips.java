package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.expression.EdgeValue;
import io.phenixdb.sqltests.generator.Draw;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** COPY TO a file and back gives the rows that PostgreSQL has without copying. */
final class CopyRoundTrips implements Scenario {
  /** Texts that look like the syntax of a format, or like values of another type. */
  private static final List<String> TEXTS =
      List.of(
          "a\"b",
          "\"",
          "a\nb",
          "a\r\nb",
          "\r",
          "a\tb",
          "\\",
          "\\.",
          "\\N",
          "NULL",
          "NA",
          "#x",
          "c1",
          ";",
          "|",
          "007",
          "1e3",
          "true",
          "=1+1",
          "{\"a\": 1}",
          "[1]",
          "null",
          "\uFEFFa",
          " ");

  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    trial.setZone(draw.of(Timeline.ZONES));
    for (int table = 0; table < 4; table++) {
      List<String> all = List.copyOf(EdgeValue.BY_TYPE.keySet());
      List<String> types = draw.times(1, 4, () -> draw.chance(25) ? "text" : draw.of(all));
      String source = "source" + table;
      trial.define("CREATE TABLE %s (%s)".formatted(source, columns(types)));
      Supplier<String> row =
          () ->
              types.stream()
                  .map(type -> value(type, draw))
                  .collect(Collectors.joining(", ", "(", ")"));
      trial.change("INSERT INTO " + source + " VALUES " + String.join(", ", draw.times(1, 8, row)));
      copy(trial, source, types);
    }
  }

  private static String columns(List<String> types) {
    return IntStream.range(0, types.size())
        .mapToObj(i -> "c" + i + " " + types.get(i))
        .collect(Collectors.joining(", "));
  }

  private static String value(String type, Draw draw) {
    return type.equals("text") && draw.chance(60)
        ? "'" + draw.of(TEXTS) + "'"
        : draw.of(Objects.requireNonNull(EdgeValue.BY_TYPE.get(type))).literal();
  }

  /** What a format keeps of a value, as docs/guides/import-export.md says. */
  private static String kept(String format, String type) {
    return switch (format + " " + type) {
      case "json jsonb" -> "nullif(%s, 'null')";
      case "parquet numeric" -> "trim_scale(%s)";
      case "parquet numeric[]" -> "%s::numeric(38, 16)[]";
      default -> "%s";
    };
  }

  private static void copy(Trial trial, String source, List<String> types) {
    Draw draw = trial.draw();
    String format = draw.of("csv", "csv", "text", "json", "parquet");
    String options =
        switch (format) {
          case "csv" ->
              draw.of("", ", HEADER, SKIP_EMPTY_ROWS false")
                  + draw.of("", "", ", DELIMITER ';'", ", DELIMITER '|', QUOTE '''', ESCAPE '\\'")
                  + draw.of("", "", ", NULL 'NA'");
          case "text" -> draw.of("", ", DELIMITER '|'", ", NULL 'nothing'");
          default -> "";
        };
    String name =
        source + "." + format + (format.equals("parquet") ? "" : draw.of("", "", ".gz", ".zst"));
    String file = "'%s' (FORMAT %s%s)".formatted(trial.folder().resolve(name), format, options);
    String written = "COPY " + source + " TO " + file.replace(", SKIP_EMPTY_ROWS false", "");
    // Parquet lacks some types and values, and refuses them.
    if (format.equals("parquet") && trial.attempt(written).state().matches("0A000|22...")) {
      return;
    }
    trial.command(written);
    trial.command("CREATE TABLE copy_of_%1$s (LIKE %1$s)".formatted(source));
    trial.command("COPY copy_of_" + source + " FROM " + file);
    String texts =
        IntStream.range(0, types.size())
            .mapToObj(i -> kept(format, types.get(i)).formatted("c" + i) + "::text")
            .collect(Collectors.joining(", ", "SELECT ", " FROM "));
    trial.compare(texts + "copy_of_" + source, texts + source);
  }
}
