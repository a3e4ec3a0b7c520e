package io.phenixdb.benchmarks.forecast;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Measurements, and the windows of time in which they are anomalous.
 *
 * @param windows in their order; each begins and ends with the time of a measurement
 */
record LabelledSeries(String name, List<Reading> readings, List<Window> windows) {
  private static final String LABELS = "combined_windows.json";
  private static final String ENDING = ".csv";

  record Reading(LocalDateTime time, double value) {}

  record Window(LocalDateTime first, LocalDateTime last) {}

  /**
   * The labelled series below a folder, in the formats of the Numenta Anomaly Benchmark (NAB):
   * files of {@code timestamp,value}, and their windows in {@code combined_windows.json}. Without
   * that file the windows are those of NAB's seven series of known cause.
   */
  static List<LabelledSeries> in(Path folder) throws IOException {
    List<Path> files;
    try (Stream<Path> found = Files.walk(folder)) {
      files = found.filter(Files::isRegularFile).sorted().toList();
    }
    Path own = files.stream().filter(file -> file.endsWith(LABELS)).findFirst().orElse(null);
    Map<String, List<Window>> labels;
    try (InputStream text =
        own == null
            ? Objects.requireNonNull(LabelledSeries.class.getResourceAsStream(LABELS))
            : Files.newInputStream(own)) {
      labels = labels(text);
    }
    List<LabelledSeries> all = new ArrayList<>();
    for (Path file : files) {
      String name = file.getFileName().toString();
      List<Window> windows = labels.get(name);
      if (windows != null) {
        all.add(new LabelledSeries(name.replace(ENDING, ""), readings(file), windows));
      }
    }
    return all;
  }

  private static Map<String, List<Window>> labels(InputStream text) throws IOException {
    Map<String, List<Window>> labels = new HashMap<>();
    for (Map.Entry<String, JsonNode> file : new ObjectMapper().readTree(text).properties()) {
      List<Window> windows = new ArrayList<>();
      for (JsonNode window : file.getValue()) {
        windows.add(new Window(time(window.path(0).asText()), time(window.path(1).asText())));
      }
      labels.put(file.getKey().substring(file.getKey().lastIndexOf('/') + 1), windows);
    }
    return labels;
  }

  private static List<Reading> readings(Path file) throws IOException {
    List<Reading> readings = new ArrayList<>();
    for (String line : Files.readAllLines(file).stream().skip(1).toList()) {
      int comma = line.indexOf(',');
      try {
        LocalDateTime time = time(line.substring(0, Math.max(0, comma)));
        readings.add(new Reading(time, Double.parseDouble(line.substring(comma + 1))));
      } catch (DateTimeParseException | NumberFormatException e) {
        throw new IOException(file + " has a line that is no time and value: " + line, e);
      }
    }
    if (readings.isEmpty()) {
      throw new IOException(file + " has no measurements");
    }
    return readings;
  }

  private static LocalDateTime time(String text) {
    return LocalDateTime.parse(text.replace(' ', 'T'));
  }
}
