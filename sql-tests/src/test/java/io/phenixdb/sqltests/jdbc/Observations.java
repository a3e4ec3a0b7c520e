package io.phenixdb.sqltests.jdbc;

import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.postgresql.util.PGobject;

/** What the calls on one connection have returned, as text, by their descriptions. */
final class Observations {
  static final String REFUSED = "refused ";
  final Map<String, String> outcomes = new LinkedHashMap<>();

  interface Call {
    Object run() throws Exception;
  }

  void note(String what, Call call) {
    try {
      outcomes.put(what, text(call.run()));
    } catch (Exception e) {
      Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
      outcomes.put(
          what, REFUSED + (cause instanceof SQLException known ? known.getSQLState() : cause));
    }
  }

  private static String text(Object value) throws Exception {
    return switch (value) {
      case null -> "null";
      case String text -> text;
      case byte[] bytes -> HexFormat.of().formatHex(bytes);
      case InputStream stream -> text(stream.readAllBytes());
      case java.io.Reader reader -> reader.readAllAsString();
      case Calendar calendar -> "Calendar " + calendar.getTimeInMillis();
      case Timestamp moment -> "Timestamp " + moment.getTime() + " " + moment.getNanos();
      case java.util.Date moment -> moment.getClass().getSimpleName() + " " + moment.getTime();
      case PGobject object ->
          object.getClass().getSimpleName() + " " + object.getType() + " " + object.getValue();
      case java.sql.Array array ->
          array.getBaseTypeName() + " " + array.getBaseType() + " " + text(array.getArray());
      case Object[] elements -> {
        List<String> texts = new ArrayList<>();
        for (Object element : elements) {
          texts.add(text(element));
        }
        yield elements.getClass().getSimpleName() + texts;
      }
      case ResultSet rows -> {
        List<String> texts = new ArrayList<>();
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            texts.add(text(rows.getObject(i)));
          }
        }
        yield texts.toString();
      }
      default -> value.getClass().getSimpleName() + " " + value;
    };
  }
}
