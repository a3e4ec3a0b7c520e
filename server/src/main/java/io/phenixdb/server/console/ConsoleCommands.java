package io.phenixdb.server.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The commands of the console. They begin with {@code !}, a backslash or a dot, and have the names
 * that psql, sqlite3 and DuckDB give them too. Confined to the console's thread.
 */
final class ConsoleCommands {
  /** What psql knows and dumps have, and what needs nothing done here. */
  private static final List<String> WITHOUT_EFFECT =
      List.of("restrict", "unrestrict", "connect", "c", "encoding", "set", "pset", "headers");

  private final Console console;
  private final TableDescription tables;

  /**
   * A command.
   *
   * @param names all that it goes by; the first one is shown
   * @param argument what stands behind the name in the help
   */
  private record Command(List<String> names, String argument, String help, Action action) {}

  /** What a command does with the text behind its name. */
  @FunctionalInterface
  private interface Action {
    void run(String argument) throws SQLException;
  }

  private final List<Command> commands;

  ConsoleCommands(Console console) {
    this.console = console;
    this.tables = new TableDescription(console);
    this.commands = commands();
  }

  private List<Command> commands() {
    return List.of(
        command("tables dt", "[PATTERN]", "tables and views; % stands for any text", this::tables),
        command("describe d desc columns", "TABLE", "columns, keys and indexes", this::describe),
        command("schema", "[TABLE]", "the statements that make the tables", this::schema),
        command("indexes indices di", "TABLE", "indexes of a table", this::indexes),
        command("schemas dn", "", "schemas", argument -> schemas()),
        command("dump", "[> FILE]", "the whole database as SQL", console::dump),
        command("read i ir", "FILE", "run a script", this::read),
        command(
            "copy",
            "TABLE FROM 'FILE'",
            "load a file of this machine, or write one with TO; options of COPY",
            this::copy),
        command(
            "outputformat format mode",
            "[FORMAT]",
            "how rows are shown: " + OutputFormat.names(),
            this::outputFormat),
        command("x", "", "each column on a line of its own, or in tables again", this::expanded),
        command("limit maxrows", "[ROWS]", "rows shown of a result; 0 for all", this::limit),
        command("timing timer", "[on|off]", "how long statements take", this::timing),
        command("echo print", "TEXT", "print a text", argument -> console.out().println(argument)),
        command(
            "autocommit",
            "[on|off]",
            "whether each statement is a transaction of its own",
            this::autoCommit),
        command("commit", "", "end the transaction", argument -> console.connection().commit()),
        command("rollback", "", "undo it", argument -> console.connection().rollback()),
        command(
            "connection conninfo databases l",
            "",
            "what this console is connected to",
            argument -> connection()),
        command("help h ?", "", "this text", argument -> help()),
        command("quit exit q", "", "leave (so does Ctrl-D)", argument -> console.quit()));
  }

  private static Command command(String names, String argument, String help, Action action) {
    return new Command(List.of(names.split(" ")), argument, help, action);
  }

  /** What completion offers. */
  Stream<String> names() {
    return commands.stream().map(command -> command.names().getFirst());
  }

  /** Runs a command; an unknown one is 42601. */
  void run(String line) throws SQLException {
    String text = line.replaceFirst("^[!\\\\.]", "").strip();
    String[] words = text.replaceFirst(";$", "").split("\\s+", 2);
    String name = words[0].toLowerCase(Locale.ROOT);
    String argument = words.length > 1 ? words[1].strip() : "";
    if (WITHOUT_EFFECT.contains(name)) {
      return;
    }
    for (Command command : commands) {
      if (command.names().contains(name) || command.names().contains(name.replace("+", ""))) {
        command.action().run(argument);
        console.out().flush();
        return;
      }
    }
    throw new SQLException(
        "there is no command " + line.charAt(0) + words[0] + "; see help", "42601");
  }

  private void help() {
    PrintWriter out = console.out();
    for (Command command : commands) {
      String usage = "!" + command.names().getFirst() + " " + command.argument();
      out.printf(Locale.ROOT, "%-25s %s%n", usage, command.help());
    }
    out.println(
        "Names of psql, sqlite3 and DuckDB work too, such as \\d, \\dt, \\x, .tables, .mode.");
    out.println("Statements end with a semicolon. Ctrl-C cancels a running statement.");
  }

  private static boolean flag(String argument, boolean current) throws SQLException {
    return switch (argument.toLowerCase(Locale.ROOT)) {
      case "" -> !current;
      case "on", "true" -> true;
      case "off", "false" -> false;
      default -> throw new SQLException("'" + argument + "' is neither on nor off", "42601");
    };
  }

  private static String required(String argument, String what) throws SQLException {
    if (argument.isEmpty()) {
      throw new SQLException("the name of a " + what + " is missing", "42601");
    }
    return argument;
  }

  private void tables(String pattern) throws SQLException {
    tables.list(pattern);
  }

  private void describe(String argument) throws SQLException {
    if (argument.isEmpty()) {
      tables.list("");
    } else {
      tables.describe(argument);
    }
  }

  private void schema(String argument) throws SQLException {
    tables.definitions(argument);
  }

  private void indexes(String argument) throws SQLException {
    tables.indexes(required(argument, "table"));
  }

  private void schemas() throws SQLException {
    try (ResultSet schemas = console.connection().getMetaData().getSchemas()) {
      var unused = console.print(schemas);
    }
  }

  private void read(String argument) throws SQLException {
    String file = required(argument, "file").replaceFirst("^'(.*)'$", "$1");
    try {
      if (!console.runFile(file)) {
        throw new SQLException("the script ended there", "42601");
      }
    } catch (IOException e) {
      throw new SQLException("cannot read " + file + ": " + e.getMessage(), "58030", e);
    }
  }

  private void copy(String argument) throws SQLException {
    console.copied(new FileCopy(console).run(argument));
  }

  private void outputFormat(String argument) throws SQLException {
    if (!argument.isEmpty()) {
      console.setFormat(
          OutputFormat.named(argument)
              .orElseThrow(() ->
                  new SQLException(
                      "'" + argument + "' is no output format; there are " + OutputFormat.names(),
                      "42601")));
    }
    if (!console.format().isData()) {
      console
          .out()
          .println("rows are shown as " + console.format().name().toLowerCase(Locale.ROOT));
    }
  }

  private void expanded(String argument) throws SQLException {
    boolean vertical = flag(argument, console.format() == OutputFormat.VERTICAL);
    outputFormat(vertical ? "vertical" : "table");
  }

  private void limit(String argument) throws SQLException {
    if (!argument.isEmpty()) {
      if (!argument.matches("\\d{1,9}")) {
        throw new SQLException("'" + argument + "' is no number of rows", "42601");
      }
      console.setRowLimit(Integer.parseInt(argument));
    }
    int limit = console.rowLimit();
    console.out().println(limit == 0 ? "all rows are shown" : limit + " rows are shown at most");
  }

  private void timing(String argument) throws SQLException {
    console.setTiming(flag(argument, console.timing()));
    console.out().println("timing is " + (console.timing() ? "on" : "off"));
  }

  private void autoCommit(String argument) throws SQLException {
    boolean wanted = flag(argument, console.connection().getAutoCommit());
    console.connection().setAutoCommit(wanted);
    console.out().println("auto-commit is " + (wanted ? "on" : "off"));
  }

  private void connection() throws SQLException {
    DatabaseMetaData metadata = console.connection().getMetaData();
    PrintWriter out = console.out();
    out.println("url:      " + metadata.getURL());
    out.println("database: " + console.connection().getCatalog());
    out.println("schema:   " + console.connection().getSchema());
    out.println("driver:   " + metadata.getDriverName() + " " + metadata.getDriverVersion());
  }
}
