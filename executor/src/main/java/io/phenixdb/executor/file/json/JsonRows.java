package io.phenixdb.executor.file.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.phenixdb.executor.file.FileRows;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.file.text.FoundTypes;
import io.phenixdb.executor.file.text.TimestampStyle;
import io.phenixdb.executor.file.text.TypeGuess;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of a JSON file as rows: the members of objects, or the values themselves. */
final class JsonRows implements FileRows {
  private final SourceFile file;
  private final JsonRecords records;
  private final List<Member> members;
  private final JavaValues values;

  /** The members that have a column; null if the option COLUMNS has chosen some. */
  private final @Nullable Set<String> known;

  private @Nullable JsonNode record;

  /**
   * A column as the file has it.
   *
   * @param found whether its type was found from the first rows
   * @param order of day and month in its dates, or null for those of ISO 8601
   */
  record Member(String name, boolean found, @Nullable TimestampStyle order) {}

  /** Opens a file. */
  JsonRows(SourceFile file, FileOptions options, List<Member> members, ZoneId zone) {
    this.file = file;
    this.records = new JsonRecords(file, options);
    this.members = members;
    this.known =
        options.has(FileOption.COLUMNS)
            ? null
            : members.stream().map(Member::name).collect(Collectors.toSet());
    this.values = new JavaValues(zone);
  }

  @Override
  public boolean next() {
    record = records.next();
    if (record != null && known != null) {
      Iterator<String> names =
          record.isObject() ? record.fieldNames() : List.of(JsonFormat.VALUE).iterator();
      while (names.hasNext()) {
        requireKnown(names.next(), known);
      }
    }
    return record != null;
  }

  @Override
  public long line() {
    return records.line();
  }

  private void requireKnown(String member, Set<String> columns) {
    if (!columns.contains(member)) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "line %s of %s has a member \"%s\" that the first rows lack; set sample_size -1 to find the columns from all rows"
              .formatted(records.line(), file.name(), member));
    }
  }

  @Override
  public void append(int field, ColumnBuilder column) {
    String member = members.get(field).name();
    JsonNode row = Objects.requireNonNull(record);
    JsonNode node = row.isObject() ? row.get(member) : member.equals(JsonFormat.VALUE) ? row : null;
    try {
      BoxedValues.append(
          column, values.toLayout(value(node, column.type(), members.get(field)), column.type()));
    } catch (DatabaseException e) {
      throw new DatabaseException(
          e.state(),
          "line "
              + records.line()
              + " of "
              + file.name()
              + ", column "
              + member
              + ": "
              + e.getMessage()
              + (members.get(field).found()
                  ? "; set types {'"
                      + member
                      + "': 'VARCHAR'}, or sample_size -1 to find the type from all rows"
                  : ""),
          e);
    }
  }

  /** A value as a Java object that fits a type, or null. */
  private static @Nullable Object value(@Nullable JsonNode node, DataType type, Member member) {
    if (node == null || node.isNull()) {
      return null;
    }
    if (type.kind() == TypeKind.JSON) {
      return node.toString();
    }
    if (node.isArray() && type.component() != null) {
      Object[] elements = new Object[node.size()];
      for (int i = 0; i < elements.length; i++) {
        elements[i] = value(node.get(i), Objects.requireNonNull(type.component()), member);
      }
      return elements;
    }
    String text = node.isValueNode() ? node.asText() : node.toString();
    if (!member.found() || type.isCharacter()) {
      return text;
    }
    if (node.isTextual() && TypeGuess.isMissing(text)) {
      return null;
    }
    if ((node.isBigDecimal() || ExactJson.isNegativeZero(node))
        && type.kind() == TypeKind.DECIMAL) {
      text = node.decimalValue().stripTrailingZeros().toString(); // In JSON, 1.50 is 1.5.
    }
    String plain = member.order() == null ? text : member.order().iso(text);
    FoundTypes.requireUnchanged(plain, type);
    return plain;
  }

  @Override
  public void close() {
    records.close();
  }
}
