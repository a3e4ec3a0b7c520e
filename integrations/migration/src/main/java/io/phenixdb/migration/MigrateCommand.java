package io.phenixdb.migration;

import io.phenixdb.migration.destination.Target;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.source.ServerAddress;
import io.phenixdb.migration.source.Source;
import io.phenixdb.migration.source.embedded.H2Source;
import io.phenixdb.migration.source.embedded.SqliteSource;
import io.phenixdb.migration.source.mysql.MySqlSource;
import io.phenixdb.migration.source.postgres.PostgresSource;
import io.phenixdb.migration.step.Options;
import io.phenixdb.migration.step.Steps;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code migrate [STEP] SOURCE_URL TARGET}: moves another database to PhenixDB. */
@Command(
    name = "migrate",
    customSynopsis = "migrate [STEP] SOURCE_URL TARGET [OPTIONS]",
    sortOptions = false,
    description = {
      "Moves a PostgreSQL, MySQL, MariaDB, SQLite or H2 database to PhenixDB.",
      "",
      "SOURCE_URL is a JDBC URL, postgresql://user@host/db or mysql://user@host/db.",
      "TARGET is a directory or a jdbc:phenix: URL. STEP may also follow them.",
      "Without a step, it runs plan, copy, verify and finish.",
      "",
      "  plan      report what maps, changes and is left out; writes nothing",
      "  copy      copy schema and rows from one snapshot; run it again to resume",
      "  follow    apply changes to the other side until stopped, and show the lag",
      "  verify    compare all rows and definitions, and name those that differ",
      "  recopy    copy again what the source has altered or added, and each --table",
      "  cutover   verify, make the source read-only, drain it, and set the sequences",
      "  rollback  verify, make the target read-only, drain it, and reopen the source",
      "  status    show the phase",
      "  finish    stay with the target, and clean up the source",
      "  abort     stay with the source, and clean it up",
      ""
    },
    footer = {
      "",
      "PHENIX_SOURCE_PASSWORD supplies the source's password if its URL has none.",
      "Exit code: 0 for success, 1 for a failure or a difference, 2 for wrong usage."
    })
public final class MigrateCommand {
  private static final int MOST_DEFAULT_JOBS = 8;

  /** Libraries whose log repeats the failures that the command reports, with URLs in them. */
  private static final List<Logger> SILENCED =
      Stream.of("org.postgresql", "org.mariadb", "com.github.shyiko")
          .map(Logger::getLogger)
          .toList();

  private enum Step {
    PLAN,
    COPY,
    FOLLOW,
    VERIFY,
    RECOPY,
    CUTOVER,
    ROLLBACK,
    STATUS,
    FINISH,
    ABORT
  }

  @Parameters(hidden = true)
  private List<String> words = new ArrayList<>();

  @Option(names = "--follow", description = "without a step: go on to follow instead of finish")
  private boolean follow;

  @Option(
      names = "--no-follow",
      description =
          "copy without creating anything on the source; no follow or cutover is possible")
  private boolean noFollow;

  @Option(names = "--until-caught-up", description = "end follow when it has reached the present")
  private boolean untilCaughtUp;

  @Option(
      names = "--exclude",
      paramLabel = "NAME",
      description = "leave out a table or another object; may be repeated")
  private Set<String> excluded = new TreeSet<>();

  @Option(
      names = "--as-text",
      paramLabel = "TABLE.COLUMN",
      description = "store a column's values as text; may be repeated")
  private Set<String> asText = new TreeSet<>();

  @Option(
      names = "--table",
      paramLabel = "NAME",
      description =
          "a table for recopy; after the cutover, it is copied to the source; may be repeated")
  private Set<String> tables = new TreeSet<>();

  @Option(
      names = "--skip",
      paramLabel = "POSITION",
      description = "pass the event of the source's log at which a step has stopped")
  private Set<String> skipped = new TreeSet<>();

  @Option(names = "--no-verify", description = "cutover or rollback without comparing the rows")
  private boolean noVerify;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "parallel connections (default: the cores, at most 8)")
  private int jobs = Math.min(MOST_DEFAULT_JOBS, Runtime.getRuntime().availableProcessors());

  @Option(
      names = "--chunk-rows",
      paramLabel = "N",
      description = "rows that the copy commits together (default: 100000)")
  private long chunkRows = 100_000;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "the longest wait for the source's answer (default: 300)")
  private int timeoutSeconds = 300;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "show this help")
  private boolean help;

  private MigrateCommand() {}

  /** Runs the command and exits with its code. */
  public static void main(String[] arguments) {
    Logger.getLogger("").setLevel(Level.WARNING);
    SILENCED.forEach(logger -> logger.setLevel(Level.OFF));
    System.exit(
        run(
            List.of(arguments),
            System.getenv("PHENIX_SOURCE_PASSWORD"),
            new PrintWriter(System.out, true, StandardCharsets.UTF_8),
            new PrintWriter(System.err, true, StandardCharsets.UTF_8)));
  }

  /** Returns the exit code: 0, 1 for a failure or a difference, 2 for wrong usage. */
  static int run(
      List<String> arguments, @Nullable String password, PrintWriter out, PrintWriter err) {
    Passwords passwords = new Passwords(arguments, password);
    MigrateCommand command = new MigrateCommand();
    CommandLine line = new CommandLine(command).setExpandAtFiles(false);
    try {
      line.parseArgs(arguments.toArray(String[]::new));
      if (command.help) {
        line.usage(out, CommandLine.Help.Ansi.OFF);
        return 0;
      }
      return command.execute(command.takeStep(line), password, out) ? 0 : 1;
    } catch (CommandLine.ParameterException e) {
      err.println(
          "phenix migrate: "
              + passwords.hide(String.valueOf(e.getMessage()))
              + ": see ./phenix migrate --help");
      return 2;
    } catch (MigrationException | SQLException e) {
      err.println("phenix migrate: " + passwords.hide(String.valueOf(e.getMessage())));
      return 1;
    } catch (RuntimeException e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      err.println("phenix migrate: internal error: " + passwords.hide(trace.toString()));
      return 1;
    }
  }

  /** Removes the step from the words, which leaves the source and the target. */
  private @Nullable Step takeStep(CommandLine line) {
    Step found = null;
    for (Step step : Step.values()) {
      String name = step.name().toLowerCase(Locale.ROOT);
      boolean first = !words.isEmpty() && words.getFirst().equals(name);
      if (found == null
          && (first
              || (words.size() == 3
                  && words.getLast().equals(name)
                  && words.getFirst().contains(":")))) {
        words.remove(first ? 0 : 2);
        found = step;
      }
    }
    if (words.size() != 2 && !(found == Step.PLAN && words.size() == 1)) {
      throw new CommandLine.ParameterException(
          line, "expected a source URL, a target and at most one known step");
    }
    if (timeoutSeconds < 1 || jobs < 1 || chunkRows < 1 || (follow && noFollow)) {
      throw new CommandLine.ParameterException(
          line, "numbers must be at least 1, and --follow excludes --no-follow");
    }
    if ((!tables.isEmpty() && found != Step.RECOPY)
        || (noVerify && found != Step.CUTOVER && found != Step.ROLLBACK)) {
      throw new CommandLine.ParameterException(
          line, "--table belongs to recopy, and --no-verify to cutover and rollback");
    }
    return found;
  }

  private boolean execute(@Nullable Step step, @Nullable String password, PrintWriter out)
      throws SQLException {
    Source source = source(words.getFirst(), password);
    Options options = new Options(asText, excluded, jobs, chunkRows, !noFollow, skipped);
    if (step == Step.PLAN) {
      Steps.plan(source, options, out);
      return true;
    }
    if (!Target.exists(words.get(1))) {
      if (step != null && step != Step.COPY) {
        throw new MigrationException("the target does not exist: the step copy creates it");
      }
      source.schema(); // a source that cannot be read leaves no empty directory behind
    }
    try (Target target = new Target(words.get(1))) {
      return execute(step, new Steps(source, target, options, out));
    }
  }

  private boolean execute(@Nullable Step step, Steps steps) throws SQLException {
    switch (step) {
      case null -> {
        // A migration that an earlier command has copied may be in use, and is not ended.
        boolean copied = copy(steps, false);
        boolean equal = steps.verify();
        if (equal && follow) {
          steps.follow(untilCaughtUp);
        } else if (copied && equal) {
          steps.finish();
        } else if (copied && !follow) {
          steps.end(false);
        }
        return equal;
      }
      case VERIFY -> {
        return steps.verify();
      }
      case PLAN -> Steps.plan(steps.source(), steps.options(), steps.out());
      case COPY -> copy(steps, true);
      case FOLLOW -> steps.follow(untilCaughtUp);
      case CUTOVER -> steps.cutover(!noVerify);
      case RECOPY -> steps.recopy(tables);
      case ROLLBACK -> steps.rollback(!noVerify);
      case STATUS -> steps.status();
      case FINISH -> steps.finish();
      case ABORT -> steps.end(true);
    }
    return true;
  }

  /** A replication slot that is forgotten fills the source's disk, so the user hears of it. */
  private static boolean copy(Steps steps, boolean last) throws SQLException {
    boolean copied = false;
    try {
      copied = steps.copy();
      return copied;
    } finally {
      if ((last || !copied) && steps.isFollowed()) {
        steps
            .out()
            .println(
                "note: the source must keep its changes for this migration until the step finish or abort");
      }
    }
  }

  private Source source(String url, @Nullable String password) {
    Duration timeout = Duration.ofSeconds(timeoutSeconds);
    String plain = url.startsWith("jdbc:") ? url.substring("jdbc:".length()) : url;
    return switch (plain.split(":", 2)[0]) {
      case "postgresql", "postgres" ->
          new PostgresSource(ServerAddress.parse(plain, password), timeout);
      case "mysql", "mariadb" -> new MySqlSource(ServerAddress.parse(plain, password), timeout);
      case "sqlite" -> new SqliteSource("jdbc:" + plain);
      case "h2" -> new H2Source("jdbc:" + plain, password);
      default ->
          throw new MigrationException(
              "the source's URL must start with postgresql://, mysql://, jdbc:postgresql:, jdbc:mysql:, jdbc:mariadb:, jdbc:sqlite: or jdbc:h2:");
    };
  }
}
