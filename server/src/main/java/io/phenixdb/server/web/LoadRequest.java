package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.JsonNode;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * How the user wants a file read, and where its columns go.
 *
 * @param table its name as SQL text
 * @param create whether the table is made for the file
 * @param columns those that are loaded; none asks for the file's own
 */
record LoadRequest(
    String format, FileOptions options, String table, boolean create, List<Column> columns) {
  /** No option that leaves rows out without a word is among these. */
  private static final Set<FileOption> OPTIONS =
      EnumSet.of(
          FileOption.HEADER,
          FileOption.DELIMITER,
          FileOption.ENCODING,
          FileOption.NULL,
          FileOption.SKIP,
          FileOption.DATE_FORMAT,
          FileOption.DECIMAL_SEPARATOR,
          FileOption.SKIP_EMPTY_ROWS,
          FileOption.NULL_PADDING,
          FileOption.SAMPLE_SIZE,
          FileOption.ESCAPE_FORMULAS);

  /**
   * A column of the file and its column in the table.
   *
   * @param field its position in the file
   * @param type as SQL text, if the table is new
   */
  record Column(int field, String name, String type) {}

  /** Reads a message of the page; 22023 for an unknown option, 42601 for a malformed type. */
  static LoadRequest of(JsonNode message) {
    Map<FileOption, List<String>> options = new EnumMap<>(FileOption.class);
    for (Map.Entry<String, JsonNode> given : message.path("options").properties()) {
      FileOption option = FileOption.named(given.getKey());
      if (option == null || !OPTIONS.contains(option)) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT, "a file is not loaded with the option " + given.getKey());
      }
      options.put(option, List.of(given.getValue().asText()));
    }
    boolean create = message.path("create").asBoolean();
    List<Column> columns = new ArrayList<>();
    for (JsonNode column : message.path("columns")) {
      String name = column.path("name").asText();
      String type = create ? checkedType(column.path("type").asText(), name) : "";
      columns.add(new Column(column.path("field").asInt(), name, type));
    }
    String schema = message.path("schema").asText();
    return new LoadRequest(
        message.path("format").asText(),
        new FileOptions(options),
        (schema.isEmpty() ? "" : quoted(schema) + ".") + quoted(message.path("table").asText()),
        create,
        columns);
  }

  /** Admits words, numbers, dots and closed brackets, so that the text ends where the type does. */
  private static String checkedType(String type, String column) {
    SqlTokens token = new SqlTokens(type);
    int depth = 0;
    boolean plain = !type.isBlank();
    while (plain && token.next()) {
      depth += token.is('(') || token.is('[') ? 1 : token.is(')') || token.is(']') ? -1 : 0;
      plain =
          depth >= 0
              && token.unclosed().isEmpty()
              && switch (token.kind()) {
                case SPACE, WORD, NAME, NUMBER -> true;
                case SIGN -> "()[].".contains(token.text()) || (token.is(',') && depth > 0);
                case COMMENT, STRING, PARAMETER -> false;
              };
    }
    if (!plain || depth != 0) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "\"" + type + "\" is no type for the column " + column);
    }
    return type;
  }

  private static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  private String list(Function<Column, String> item) {
    return columns.stream().map(item).collect(Collectors.joining(", ", "(", ")"));
  }

  String createStatement() {
    return "CREATE TABLE " + table + list(column -> quoted(column.name) + " " + column.type);
  }

  String copyStatement() {
    return "COPY " + table + list(column -> quoted(column.name)) + " FROM STDIN (FORMAT binary)";
  }

  /** A statement whose parameters have the types of the columns. It needs no right to read. */
  String typedStatement() {
    return create
        ? "VALUES " + list(column -> "CAST(? AS " + column.type + ")")
        : "INSERT INTO %s %s OVERRIDING SYSTEM VALUE VALUES %s"
            .formatted(table, list(column -> quoted(column.name)), list(_ -> "?"));
  }
}
