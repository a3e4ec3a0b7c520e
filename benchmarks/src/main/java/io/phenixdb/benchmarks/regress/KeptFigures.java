package io.phenixdb.benchmarks.regress;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file of figures, in JSON: for each kind of machine and each path, the path's time in times of
 * the calibration loop.
 */
record KeptFigures(Path file) {
  private static final int DIGITS = 4;

  /** The figures of a kind of machine; empty when it has none. */
  Map<String, Double> of(String kind) throws IOException {
    return read().getOrDefault(kind, Map.of());
  }

  /** Replaces the figures of one kind and leaves the others as they are. */
  void keep(String kind, Map<String, Double> ratios) throws IOException {
    Map<String, Double> rounded = new LinkedHashMap<>();
    ratios.forEach((path, ratio) ->
        rounded.put(path, BigDecimal.valueOf(ratio).round(new MathContext(DIGITS)).doubleValue()));
    Map<String, Map<String, Double>> kinds = new TreeMap<>(read());
    kinds.put(kind, rounded);
    Files.writeString(
        file, new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(kinds) + "\n");
  }

  private Map<String, Map<String, Double>> read() throws IOException {
    if (!Files.exists(file)) {
      return Map.of();
    }
    try {
      return new ObjectMapper().readValue(file.toFile(), new TypeReference<>() {});
    } catch (JsonProcessingException e) {
      throw new IOException(file + " is no file of figures: " + e.getOriginalMessage(), e);
    }
  }
}
