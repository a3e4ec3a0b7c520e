package io.phenixdb.executor.file.parquet;

import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.ColumnNames;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.RowWriter;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Apache Parquet, whose files contain their schema. */
public final class ParquetFormat implements FileFormat {

  @Override
  public String name() {
    return "parquet";
  }

  @Override
  public Set<String> endings() {
    return Set.of("parquet", "parq", "pq");
  }

  @Override
  public Set<FileOption> options() {
    return Set.of(FileOption.UNION_BY_NAME, FileOption.TYPES);
  }

  @Override
  public ReadableFile open(List<SourceFile> files, FileRequest request) {
    Map<String, FileColumn> columns = new LinkedHashMap<>();
    List<List<String>> names = new ArrayList<>();
    double rows = 0;
    for (SourceFile file : files) {
      try (ParquetFile opened = ParquetFile.open(file)) {
        List<SchemaNode> fields = opened.fields();
        List<String> found = ColumnNames.of(fields.stream().map(SchemaNode::name).toList());
        for (int i = 0; i < fields.size(); i++) {
          String name = found.get(i);
          columns.merge(
              name,
              column(name, fields.get(i), request),
              (known, next) -> widened(known, next, file));
        }
        names.add(found);
        rows += opened.rows();
      } catch (IOException | RuntimeException e) {
        throw damaged(file, e);
      }
    }
    requireAll(files, names, columns, request);
    return new ParquetTable(files, names, List.copyOf(columns.values()), rows);
  }

  /** A column that holds the values of the files so far and those of one more. */
  private static FileColumn widened(FileColumn known, FileColumn next, SourceFile file) {
    DataType type = WiderTypes.of(known.type(), next.type());
    boolean text = known.type().equals(DataType.VARCHAR) || next.type().equals(DataType.VARCHAR);
    if (type == null && !text) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "column %s is %s in %s and %s in the files before it; set types {'%s': 'VARCHAR'}"
              .formatted(known.name(), next.type(), file.name(), known.type(), known.name()));
    }
    return new FileColumn(known.name(), type == null ? DataType.VARCHAR : type);
  }

  private static FileColumn column(String name, SchemaNode field, FileRequest request) {
    return request.types().stream()
        .filter(column -> column.name().equalsIgnoreCase(name))
        .findFirst()
        .map(column -> new FileColumn(name, column.type()))
        .orElseGet(() -> new FileColumn(name, FieldShape.of(field).type()));
  }

  @Override
  public RowWriter writer(
      OutputStream out, List<FileColumn> columns, FileOptions options, ZoneId zone)
      throws IOException {
    options.requireOnly(Set.of(), "a Parquet file, which describes itself,");
    return new StandardRowWriter(out, columns, zone);
  }

  private static void requireAll(
      List<SourceFile> files,
      List<List<String>> names,
      Map<String, FileColumn> columns,
      FileRequest request) {
    for (int i = 0; i < files.size(); i++) {
      if (names.get(i).size() < columns.size()
          && !request.options().flag(FileOption.UNION_BY_NAME, false)) {
        List<String> missing = new ArrayList<>(columns.keySet());
        missing.removeAll(names.get(i));
        throw new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT,
            files.get(i).name()
                + " has no column "
                + String.join(", ", missing)
                + ", which other files have; set union_by_name true to read NULL for it");
      }
    }
  }

  /** The error of a file that the library cannot read; it tells of damage by many exceptions. */
  static DatabaseException damaged(SourceFile file, Exception e) {
    if (e instanceof DatabaseException known) {
      return known;
    }
    if (Thread.currentThread().isInterrupted()) {
      return SourceFile.interrupted();
    }
    String reason = String.valueOf(e.getMessage());
    // Damage can name an unknown codec, encoding or encryption too, so those count as damage.
    if (e instanceof UnsupportedOperationException && reason.contains("Variant")) {
      return new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "'" + file.path() + "' uses a feature of Parquet that is not read: " + reason,
          e);
    }
    return new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        "'" + file.path() + "' cannot be read as a Parquet file: " + reason,
        e);
  }
}
