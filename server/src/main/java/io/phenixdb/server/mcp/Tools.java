package io.phenixdb.server.mcp;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The MCP tools that an assistant can call. An error of the database is an answer, from which it
 * can learn.
 */
final class Tools {
  private static final String NO_NOTE = "no such note";

  private final Reading reading;
  private final Tables tables;
  private final @Nullable Notes notes;

  /**
   * Tools for a database.
   *
   * @param notes null when the assistant may keep none
   */
  Tools(Reading reading, @Nullable Notes notes) {
    this.reading = reading;
    this.tables = new Tables(reading);
    this.notes = notes;
  }

  /** A tool, with the definition that {@code tools/list} shows. */
  record Tool(String name, Map<String, Object> definition, Action action) {}

  /** Does what a call asks. */
  @FunctionalInterface
  interface Action {
    String run(Arguments arguments) throws SQLException;
  }

  /** An argument; all are needed but those whose description begins so. */
  private record Parameter(String name, String type, String description) {
    private static final String OPTIONAL = "Optional: ";

    boolean isNeeded() {
      return !description.startsWith(OPTIONAL);
    }
  }

  List<Tool> all() {
    List<Tool> all = new ArrayList<>();
    all.add(
        reader(
            "list_tables",
            "Lists the tables and views, with about how many rows they have.",
            List.of(),
            arguments -> tables.list()));
    all.add(
        reader(
            "describe_table",
            "Shows how a table or view is made: columns, types, keys, indexes.",
            List.of(new Parameter("table", "string", "its name, perhaps as schema.table")),
            arguments -> tables.describe(arguments.text("table"))));
    all.add(
        reader(
            "query",
            "Runs one SQL query and gives its rows, at most " + reading.maxRows() + ".",
            List.of(new Parameter("sql", "string", "a SELECT, WITH, VALUES, SHOW or EXPLAIN")),
            withPrivateNotes(arguments -> reading.answer(arguments.text("sql"), List.of()))));
    all.add(
        reader(
            "search",
            "Finds the rows whose texts fit some words best, in a table with a full-text index.",
            List.of(
                new Parameter("table", "string", "its name, perhaps as schema.table"),
                new Parameter("words", "string", "words or a question; any of them may match"),
                new Parameter("limit", "integer", "Optional: how many rows, 10 unless given")),
            withPrivateNotes(arguments ->
                tables.search(
                    arguments.text("table"),
                    arguments.text("words"),
                    arguments.number("limit", 10)))));
    if (notes != null) {
      all.addAll(ofNotes(notes));
    }
    return all;
  }

  private Action withPrivateNotes(Action action) {
    return arguments -> {
      Notes.requirePrivate(reading);
      return action.run(arguments);
    };
  }

  private static List<Tool> ofNotes(Notes notes) {
    Parameter id = new Parameter("id", "integer", "its number, as recall tells");
    Parameter text = new Parameter("text", "string", "one fact, that can be understood alone");
    Map<String, Boolean> adds = hints(false, false, false);
    Map<String, Boolean> deletes = hints(false, true, true);
    return List.of(
        tool(
            "remember",
            "Keeps a note for later conversations.",
            List.of(
                text,
                new Parameter(
                    "subject", "string", "Optional: the name of whom or what it is about")),
            adds,
            arguments ->
                "note " + notes.remember(arguments.text("text"), arguments.textOrEmpty("subject"))),
        reader(
            "recall",
            "Finds the notes that fit some words or a question best.",
            List.of(new Parameter("words", "string", "Optional: the latest notes without it")),
            arguments -> notes.recall(arguments.textOrEmpty("words"))),
        tool(
            "forget",
            "Deletes a note that is wrong.",
            List.of(id),
            deletes,
            arguments -> notes.forget(arguments.number("id", -1)) ? "forgotten" : NO_NOTE),
        tool(
            "give_feedback",
            "Says whether a recalled note was useful, so that recall gets better.",
            List.of(
                id,
                new Parameter("useful", "boolean", "false if it did not help"),
                new Parameter("question", "string", "Optional: the words it was recalled for")),
            adds,
            arguments ->
                notes.reinforce(
                        arguments.number("id", -1),
                        arguments.truth("useful"),
                        arguments.textOrEmpty("question"))
                    ? "noted"
                    : NO_NOTE),
        tool(
            "supersede",
            "Replaces a note that is out of date. The old one is kept, but no longer recalled.",
            List.of(id, text),
            adds,
            arguments ->
                notes.supersede(arguments.number("id", -1), arguments.text("text"))
                        instanceof String next
                    ? "note " + next
                    : NO_NOTE),
        tool(
            "forget_everything",
            "Deletes all notes of this user for good. Use it only when the user asks for that.",
            List.of(),
            deletes,
            arguments -> notes.forgetAll()));
  }

  private static Tool reader(
      String name, String description, List<Parameter> parameters, Action action) {
    return tool(name, description, parameters, hints(true, false, true), action);
  }

  private static Tool tool(
      String name,
      String description,
      List<Parameter> parameters,
      Map<String, Boolean> annotations,
      Action action) {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (Parameter parameter : parameters) {
      properties.put(
          parameter.name(),
          Map.of("type", parameter.type(), "description", parameter.description()));
    }
    List<String> needed =
        parameters.stream().filter(Parameter::isNeeded).map(Parameter::name).toList();
    Map<String, Object> schema =
        Map.of(
            "type",
            "object",
            "properties",
            properties,
            "required",
            needed,
            "additionalProperties",
            false);
    return new Tool(
        name,
        Map.of(
            "name",
            name,
            "description",
            description,
            "inputSchema",
            schema,
            "annotations",
            annotations),
        action);
  }

  private static Map<String, Boolean> hints(
      boolean readOnly, boolean destructive, boolean idempotent) {
    return Map.of(
        "readOnlyHint",
        readOnly,
        "destructiveHint",
        destructive,
        "idempotentHint",
        idempotent,
        "openWorldHint",
        false);
  }
}
