package io.phenixdb.server.mcp;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;

/**
 * Rows as an assistant reads them: {@code {"columns": [...], "rows": [[...], ...]}}, with {@code
 * "more"} when some were left out. Long texts and vectors are cut short, as they would fill its
 * context.
 */
final class AnswerText {
  private static final int MAX_VALUE_CHARACTERS = 4_000;
  private static final int MAX_CHARACTERS = 100_000;

  /** Room for the note that something is left out. */
  private static final int NOTE_CHARACTERS = 100;

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final int maxRows;

  AnswerText(int maxRows) {
    this.maxRows = maxRows;
  }

  String of(ResultSet rows) throws SQLException {
    ObjectNode answer = MAPPER.createObjectNode();
    ResultSetMetaData metadata = rows.getMetaData();
    ArrayNode columns = answer.putArray("columns");
    for (int column = 1; column <= metadata.getColumnCount(); column++) {
      columns.add(metadata.getColumnLabel(column));
    }
    ArrayNode values = answer.putArray("rows");
    long room = MAX_CHARACTERS - NOTE_CHARACTERS - answer.toString().length();
    if (room < 0) {
      throw new SQLException("the result has too many columns to show; select fewer", "54011");
    }
    while (rows.next()) {
      ArrayNode row = MAPPER.createArrayNode();
      for (int column = 1; column <= metadata.getColumnCount(); column++) {
        add(rows.getObject(column), rows, column, row);
      }
      room -= row.toString().length() + 1;
      if (values.size() == maxRows || room < 0) {
        answer.put(
            "more",
            values.isEmpty()
                ? "the first row is too long to show; ask for fewer columns"
                : "these are the first "
                    + values.size()
                    + " rows; ask for fewer, or for an aggregate");
        break;
      }
      values.add(row);
    }
    return answer.toString();
  }

  /** Cuts a text that is too long for an answer. */
  static String bounded(String text) {
    return text.length() <= MAX_CHARACTERS ? text : cut(text, MAX_CHARACTERS - NOTE_CHARACTERS);
  }

  private static String cut(String text, int length) {
    int end = Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length;
    return text.substring(0, end) + "... (" + text.length() + " characters)";
  }

  private static void add(Object value, ResultSet rows, int column, ArrayNode row)
      throws SQLException {
    switch (value) {
      case null -> row.addNull();
      case Boolean bool -> row.add(bool);
      case Integer number -> row.add(number);
      case Long number -> row.add(number);
      case Short number -> row.add(number.intValue());
      case BigDecimal number -> row.add(number);
      case Double number when Double.isFinite(number) -> row.add(number);
      case Float number when Float.isFinite(number) -> row.add(number);
      default -> {
        String text = rows.getString(column);
        row.add(text.length() <= MAX_VALUE_CHARACTERS ? text : cut(text, MAX_VALUE_CHARACTERS));
      }
    }
  }
}
