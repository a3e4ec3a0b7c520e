package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.text.FieldValues;
import io.phenixdb.executor.file.text.OnError;
import io.phenixdb.executor.file.text.RecordReader;
import io.phenixdb.executor.file.text.TextColumn;
import io.phenixdb.executor.file.text.TextColumn.Nulls;
import io.phenixdb.executor.file.text.TextRecord;
import io.phenixdb.executor.file.text.ValueStyle;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;

/**
 * Which column of a table each field of a text goes to: by their order, or by a header that names
 * columns of the table.
 *
 * @param columns ordinals of the columns, in the order of the fields
 */
record FieldPlaces(Command.CopyFrom copy, List<Integer> columns) {

  /**
   * Looks at the header, if there is one, and passes it. Without the option HEADER the first record
   * is a row, unless it has exactly the names of the columns and could not be one.
   */
  static FieldPlaces of(RecordReader records, Command.CopyFrom copy, boolean tabbed, String name) {
    FileOptions options = copy.options();
    boolean matches = "match".equalsIgnoreCase(options.text(FileOption.HEADER));
    boolean header = options.wantsHeader();
    FieldPlaces usual = new FieldPlaces(copy, usualColumns(records, copy, header));
    boolean none = !header && (tabbed || options.has(FileOption.HEADER));
    if (none || !records.next()) {
      return usual;
    }
    List<String> names = texts(records.record());
    List<String> expected = usual.names();
    boolean same = equal(names, expected);
    if (!header) {
      if (!same || usual.holdsTextsAlone()) {
        records.again();
      }
      return usual;
    }
    if (matches && !same) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "the header of "
              + name
              + " names "
              + names
              + " where the columns are "
              + expected
              + "; name them in the file's order, as in COPY t (a, b) FROM ...");
    }
    return same || copy.listed() ? usual : byName(names, copy, usual, name);
  }

  /** The first record tells whether the text leaves out the GENERATED ALWAYS identities. */
  private static List<Integer> usualColumns(
      RecordReader records, Command.CopyFrom copy, boolean header) {
    List<Integer> fewer = withoutIdentities(copy);
    if (fewer.size() == copy.columns().size() || !records.next()) {
      return copy.columns();
    }
    int fields = records.record().size();
    records.again();
    FileOptions options = copy.options();
    boolean irregular =
        options.flag(FileOption.NULL_PADDING, false)
            || OnError.skips(options.text(FileOption.ON_ERROR));
    if (irregular && !header && fields < copy.columns().size()) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "the first record has fewer fields than the table has columns, so it may or may not hold the identity; list the columns, as in COPY t (a, b) FROM ...");
    }
    return fields == fewer.size() ? fewer : copy.columns();
  }

  /** The columns of a statement without the GENERATED ALWAYS identities that it does not list. */
  static List<Integer> withoutIdentities(Command.CopyFrom copy) {
    return copy.columns().stream()
        .filter(
            i -> copy.listed() || copy.table().columns().get(i).identity() != IdentityKind.ALWAYS)
        .toList();
  }

  /** A header that names columns of the table alone tells where the fields go. */
  private static FieldPlaces byName(
      List<String> names, Command.CopyFrom copy, FieldPlaces usual, String file) {
    List<Integer> found = new ArrayList<>();
    int misplaced = 0;
    for (int i = 0; i < names.size(); i++) {
      int ordinal = ordinal(names.get(i), copy.table().columns());
      if (ordinal >= 0 && !found.contains(ordinal)) {
        found.add(ordinal);
        boolean place = i < copy.columns().size() && copy.columns().get(i) == ordinal;
        misplaced += place ? 0 : 1;
      }
    }
    if (found.size() == names.size()) {
      return new FieldPlaces(copy, found);
    }
    if (misplaced > 0) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "the header of "
              + file
              + " names "
              + names
              + " where the table has "
              + usual.names()
              + ": name the columns in the file's order, as in COPY t (a, b) FROM ..., or choose"
              + " them, as in INSERT INTO t SELECT a, b FROM '"
              + file
              + "'");
    }
    return usual;
  }

  private static int ordinal(String name, List<ColumnDefinition> columns) {
    for (int i = 0; i < columns.size(); i++) {
      ColumnDefinition column = columns.get(i);
      if (!column.isHidden() && !column.isGenerated() && column.name().equalsIgnoreCase(name)) {
        return i;
      }
    }
    return -1;
  }

  private static List<String> texts(TextRecord record) {
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < record.size(); i++) {
      texts.add(record.text(i).strip());
    }
    return texts;
  }

  private static boolean equal(List<String> names, List<String> columns) {
    boolean equal = names.size() == columns.size();
    for (int i = 0; equal && i < names.size(); i++) {
      equal = names.get(i).equalsIgnoreCase(columns.get(i));
    }
    return equal;
  }

  private boolean holdsTextsAlone() {
    return columns.stream()
        .map(i -> copy.table().columns().get(i).type().kind())
        .allMatch(kind ->
            kind == TypeKind.CHAR || kind == TypeKind.VARCHAR || kind == TypeKind.VARBINARY);
  }

  private List<String> names() {
    return columns.stream().map(i -> copy.table().columns().get(i).name()).toList();
  }

  /** How many fields a record has. */
  int width() {
    return columns.size();
  }

  /** What turns the fields into values. */
  List<FieldValues> values(List<DataType> types, DatetimeInput datetimes) {
    ValueStyle style = ValueStyle.of(copy.options());
    List<String> names = names();
    Nulls.requireKnown(copy.options(), names);
    List<FieldValues> values = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      values.add(
          new FieldValues(
              new TextColumn(
                  names.get(i),
                  i,
                  types.get(i),
                  style,
                  Nulls.of(copy.options(), names.get(i)),
                  false,
                  null),
              datetimes,
              copy.options()));
    }
    return values;
  }
}
