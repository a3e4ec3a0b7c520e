package io.phenixdb.server.mcp;

import io.modelcontextprotocol.server.McpServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.JsonSchema;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import io.modelcontextprotocol.spec.McpSchema.ToolAnnotations;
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

  /** Does what a call asks. */
  @FunctionalInterface
  private interface Action {
    String run(Arguments arguments) throws SQLException;
  }

  /** An argument; all are needed but those whose description begins so. */
  private record Parameter(String name, String type, String description) {
    private static final String OPTIONAL = "Optional: ";

    boolean isNeeded() {
      return !description.startsWith(OPTIONAL);
    }
  }

  List<SyncToolSpecification> all() {
    List<SyncToolSpecification> all = new ArrayList<>();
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

  private static List<SyncToolSpecification> ofNotes(Notes notes) {
    Parameter id = new Parameter("id", "integer", "its number, as recall tells");
    Parameter text = new Parameter("text", "string", "one fact, that can be understood alone");
    ToolAnnotations adds = new ToolAnnotations(null, false, false, false, false, null);
    ToolAnnotations deletes = new ToolAnnotations(null, false, true, true, false, null);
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

  private static SyncToolSpecification reader(
      String name, String description, List<Parameter> parameters, Action action) {
    return tool(
        name,
        description,
        parameters,
        new ToolAnnotations(null, true, false, true, false, null),
        action);
  }

  private static SyncToolSpecification tool(
      String name,
      String description,
      List<Parameter> parameters,
      ToolAnnotations annotations,
      Action action) {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (Parameter parameter : parameters) {
      properties.put(
          parameter.name(),
          Map.of("type", parameter.type(), "description", parameter.description()));
    }
    List<String> needed =
        parameters.stream().filter(Parameter::isNeeded).map(Parameter::name).toList();
    Tool tool =
        Tool.builder()
            .name(name)
            .description(description)
            .inputSchema(new JsonSchema("object", properties, needed, false, null, null))
            .annotations(annotations)
            .build();
    return SyncToolSpecification.builder()
        .tool(tool)
        .callHandler((exchange, call) -> run(action, new Arguments(call.arguments())))
        .build();
  }

  private static CallToolResult run(Action action, Arguments arguments) {
    try {
      return CallToolResult.builder().addTextContent(action.run(arguments)).isError(false).build();
    } catch (SQLException e) {
      String text = e.getSQLState() + ": " + e.getMessage();
      return CallToolResult.builder().addTextContent(text).isError(true).build();
    }
  }
}
