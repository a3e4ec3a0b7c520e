package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.Texts;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * The options of a sequence or an identity column.
 *
 * @param values those that the text gives; null for one that it takes back, as in NO MAXVALUE
 * @param type SMALLINT, INTEGER or BIGINT, or null where the text names none
 * @param owner the parts of the name of the column that the sequence goes with, none for OWNED BY
 *     NONE, or null where the text does not say
 * @param name the parts of the name that an identity column's sequence gets, or null for the usual
 */
public record SequenceOptions(
    Map<Option, @Nullable Long> values,
    @Nullable String type,
    @Nullable List<String> owner,
    @Nullable List<String> name) {

  /** What a number belongs to. */
  public enum Option {
    START("START WITH"),
    INCREMENT("INCREMENT BY"),
    MINIMUM("MINVALUE"),
    MAXIMUM("MAXVALUE"),
    CACHE("CACHE"),
    /** 1 to restart at the end, or null. */
    CYCLE("CYCLE"),
    /** The next value; null for that of START. */
    RESTART("RESTART");

    private final String words;

    Option(String words) {
      this.words = words;
    }
  }

  /** All options left open. */
  public static final SequenceOptions DEFAULT = new SequenceOptions(Map.of(), null, null, null);

  /** Returns whether the text gave no option. */
  public boolean isDefault() {
    return equals(DEFAULT);
  }

  /** Returns whether the text gives an option or takes it back. */
  public boolean has(Option option) {
    return values.containsKey(option);
  }

  /** Returns the number of an option, or null. */
  public @Nullable Long get(Option option) {
    return values.get(option);
  }

  /** Returns these options with another one. */
  public SequenceOptions with(Option option, @Nullable Long value) {
    Map<Option, @Nullable Long> changed = new EnumMap<>(Option.class);
    changed.putAll(values);
    changed.put(option, value);
    return new SequenceOptions(Collections.unmodifiableMap(changed), type, owner, name);
  }

  /** Returns these options with a type. */
  public SequenceOptions withType(String typeName) {
    return new SequenceOptions(values, typeName, owner, name);
  }

  /** Returns these options with an owner. */
  public SequenceOptions withOwner(List<String> column) {
    return new SequenceOptions(values, type, List.copyOf(column), name);
  }

  /** Returns these options with a name for the sequence of an identity column. */
  public SequenceOptions withName(List<String> sequence) {
    return new SequenceOptions(values, type, owner, List.copyOf(sequence));
  }

  /** Writes each option as an action of ALTER COLUMN. */
  public void writeChanges(SqlWriter writer) {
    values.forEach((option, value) -> {
      if (option != Option.RESTART) {
        writer.keyword("SET");
      }
      write(writer, option, value);
    });
  }

  /** Writes the options behind each other. */
  public void write(SqlWriter writer) {
    if (name != null) {
      writer.keyword("SEQUENCE NAME");
      Texts.write(writer, new SqlIdentifier(name, SqlParserPos.ZERO));
    }
    if (type != null) {
      writer.keyword("AS " + type);
    }
    values.forEach((option, value) -> write(writer, option, value));
    if (owner != null) {
      writer.keyword("OWNED BY");
      if (owner.isEmpty()) {
        writer.keyword("NONE");
      } else {
        Texts.write(writer, new SqlIdentifier(owner, SqlParserPos.ZERO));
      }
    }
  }

  private static void write(SqlWriter writer, Option option, @Nullable Long value) {
    switch (option) {
      case CYCLE -> writer.keyword(value == null ? "NO CYCLE" : "CYCLE");
      case RESTART -> writer.keyword(value == null ? "RESTART" : "RESTART WITH " + value);
      default -> {
        writer.keyword(value == null ? "NO " + option.words : option.words);
        if (value != null) {
          writer.literal(value.toString());
        }
      }
    }
  }
}
