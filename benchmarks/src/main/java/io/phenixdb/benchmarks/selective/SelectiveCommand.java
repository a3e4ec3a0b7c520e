package io.phenixdb.benchmarks.selective;

import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./phenix bench selective}: prints the median time of each {@link ShortStatement}. */
@Command(
    name = "bench selective",
    mixinStandardHelpOptions = true,
    description =
        "Prepared statements that need few rows of large tables, through the PostgreSQL port.")
public final class SelectiveCommand implements Callable<Integer> {
  private static final int LEAST_ROWS = 1_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--rows", paramLabel = "N", description = "of each table (default: 1000000)")
  private int rows = 1_000_000;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description = "for each statement, after a warm-up as long (default: 2)")
  private double seconds = 2;

  @Option(names = "--peers", description = "PostgreSQL too, where it is installed")
  private boolean peers;

  /** The first answer of a statement, and its median time. */
  private record Result(List<String> answer, double micros) {}

  @Override
  public Integer call() throws Exception {
    if (rows < LEAST_ROWS || !(seconds > 0)) {
      spec.commandLine()
          .getErr()
          .println("phenix: --rows takes at least 1000, --seconds more than 0");
      return 2;
    }
    List<Result> own;
    Path folder = Files.createTempDirectory("phenix-selective");
    try (DatabaseServer server =
        ServerProcess.phenixForPostgres(folder, List.of("-Xms2g", "-Xmx2g"))) {
      own = run(server);
    } finally {
      FileTrees.delete(folder);
    }
    try (DatabaseServer postgres = peers ? PostgresServer.start() : null) {
      return print(own, postgres == null ? List.of() : run(postgres)) ? 0 : 1;
    }
  }

  /** Returns whether all answers are equal. */
  private boolean print(List<Result> own, List<Result> theirs) {
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        "%-26s %10s%s%n", "microseconds", "PhenixDB", theirs.isEmpty() ? "" : " PostgreSQL  ratio");
    boolean equal = true;
    for (int i = 0; i < own.size(); i++) {
      out.printf(Locale.ROOT, "%-26s %10.0f", ShortStatement.ALL.get(i).name(), own.get(i).micros);
      if (!theirs.isEmpty()) {
        boolean same = own.get(i).answer.equals(theirs.get(i).answer);
        equal &= same;
        out.printf(
            Locale.ROOT,
            " %10.0f %6.2f%s",
            theirs.get(i).micros,
            own.get(i).micros / theirs.get(i).micros,
            same ? "" : " DIFFERENT ROWS");
      }
      out.println();
    }
    out.flush();
    return equal;
  }

  private List<Result> run(DatabaseServer server) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement setup = connection.createStatement()) {
      for (String sql : ShortStatement.schema(rows)) {
        setup.execute(sql);
      }
      List<PreparedStatement> statements = new ArrayList<>();
      List<List<String>> answers = new ArrayList<>();
      for (ShortStatement each : ShortStatement.ALL) {
        statements.add(connection.prepareStatement(each.sql()));
        answers.add(answer(statements.getLast(), each, 1));
      }
      List<Result> results = new ArrayList<>();
      for (int pass = 0; pass < 2; pass++) {
        results.clear();
        for (int i = 0; i < statements.size(); i++) {
          results.add(
              new Result(
                  answers.get(i), medianMicros(statements.get(i), ShortStatement.ALL.get(i))));
        }
      }
      return results;
    }
  }

  private double medianMicros(PreparedStatement prepared, ShortStatement statement)
      throws SQLException {
    Random random = new Random(1);
    List<Long> nanos = new ArrayList<>();
    long end = System.nanoTime() + Math.round(seconds * 1e9);
    do {
      long start = System.nanoTime();
      answer(prepared, statement, random.nextInt(rows / 10));
      nanos.add(System.nanoTime() - start);
    } while (System.nanoTime() < end);
    Collections.sort(nanos);
    return nanos.get(nanos.size() / 2) / 1e3;
  }

  private static List<String> answer(
      PreparedStatement prepared, ShortStatement statement, int account) throws SQLException {
    for (int at = 0, number = 1; (at = statement.sql().indexOf('?', at) + 1) > 0; number++) {
      prepared.setInt(number, account);
    }
    List<String> values = new ArrayList<>();
    try (ResultSet result = prepared.executeQuery()) {
      while (result.next()) {
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          values.add(result.getString(i));
        }
      }
    }
    return values;
  }
}
