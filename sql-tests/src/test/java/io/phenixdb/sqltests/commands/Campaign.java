package io.phenixdb.sqltests.commands;

import io.phenixdb.tests.script.RealPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs sequences of commands, and collects what they find. Confined to one thread. */
public final class Campaign {
  final Rules rules = new Rules();
  final Pattern knownErrors = patterns("known-errors.txt");

  private final RealPostgres postgres;
  private final Pattern knownRefusals = patterns("known-refusals.txt");
  private final List<String> judged = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();

  public Campaign(RealPostgres postgres) throws IOException {
    this.postgres = postgres;
  }

  private static Pattern patterns(String file) throws IOException {
    return Pattern.compile(
        Files.readAllLines(Rules.folder().resolve(file)).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .collect(Collectors.joining("|")));
  }

  public void run(long seed) throws IOException, SQLException {
    Path folder = Files.createTempDirectory("phenix-commands");
    try (Sequence sequence = new Sequence(this, seed, folder, newDatabase())) {
      sequence.run();
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.toList().reversed()) {
          Files.delete(file);
        }
      }
    }
  }

  /** The statements that lead to a finding go to {@code target/commands}. */
  void found(long seed, List<String> script, Sessions.Finding finding) {
    String name = seed + "-" + script.size() + ".sql";
    try {
      Path file = Files.createDirectories(Path.of("target/commands")).resolve(name);
      Files.writeString(file, String.join(";\n", script) + ";\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    findings.add("-- %s, after %s\n-- %s".formatted(name, script.getLast(), finding.getMessage()));
    System.out.println(findings.getLast());
  }

  private String newDatabase() throws IOException, SQLException {
    try (Connection connection = postgres.connectToNewDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute(Files.readString(Rules.folder().resolve("oracle.sql")));
      return connection.getMetaData().getURL();
    }
  }

  /** Whether the engine lacks a feature, and a checked-in line says so. */
  boolean isKnownRefusal(Answer answer) {
    boolean known = answer.failed() && knownRefusals.matcher(answer.message()).find();
    if (known) {
      counts.merge("known refusals", 1, Integer::sum);
    }
    return known;
  }

  void count(String statement, Answer agreed) {
    counts.merge(agreed.failed() ? agreed.state() : "succeeded", 1, Integer::sum);
    if (!agreed.failed()) {
      judged.add(statement);
    } else if (Boolean.getBoolean("phenix.test.errors")) {
      System.out.println(
          "-- Both fail: " + agreed.state() + " " + agreed.message() + ": " + statement);
    }
  }

  /** The number of seeds in which each topic is the first once. */
  public int round() {
    return rules.topics().size();
  }

  /** The statements that succeeded as in PostgreSQL, without the probes. */
  public List<String> judged() {
    return List.copyOf(judged);
  }

  public List<String> findings() {
    return List.copyOf(findings);
  }

  /** The statements by their outcomes. */
  public Map<String, Integer> counts() {
    return new TreeMap<>(counts);
  }
}
