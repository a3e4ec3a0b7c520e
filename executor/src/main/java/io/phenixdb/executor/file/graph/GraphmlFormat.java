package io.phenixdb.executor.file.graph;

import io.phenixdb.executor.file.ColumnNames;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.RowTable;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * GraphML: the nodes of a file as one table, its edges as another. Columns are the ids and what the
 * file's keys declare. Source: the GraphML primer and schema, 1.0.
 */
public final class GraphmlFormat implements FileFormat {
  private final String element;
  private final List<String> ids;

  private GraphmlFormat(String element, List<String> ids) {
    this.element = element;
    this.ids = ids;
  }

  /** The format of the nodes and that of the edges. */
  public static List<FileFormat> all() {
    return List.of(
        new GraphmlFormat("node", List.of("id")),
        new GraphmlFormat("edge", List.of("source", "target")));
  }

  @Override
  public String name() {
    return "graphml_" + element + "s";
  }

  /** None: a file's name does not tell which of the two tables is meant. */
  @Override
  public Set<String> endings() {
    return Set.of();
  }

  @Override
  public Set<FileOption> options() {
    return Set.of(FileOption.COMPRESSION);
  }

  @Override
  public ReadableFile open(List<SourceFile> files, FileRequest request) {
    Map<String, DataType> keys = new LinkedHashMap<>();
    for (SourceFile file : files) {
      try (GraphmlRows rows = new GraphmlRows(file, request.options(), element, List.of())) {
        rows.next();
        rows.keys().forEach(keys::putIfAbsent);
      }
    }
    List<String> written = new ArrayList<>(ids);
    written.addAll(keys.keySet());
    List<String> names = ColumnNames.of(written);
    List<FileColumn> columns = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      DataType type = keys.getOrDefault(written.get(i), DataType.VARCHAR);
      columns.add(new FileColumn(names.get(i), i < ids.size() ? DataType.VARCHAR : type));
    }
    long bytes = files.stream().mapToLong(SourceFile::contentBytes).sum();
    return new RowTable(
        name(),
        files,
        columns,
        bytes / 100.0, // an element with an attribute or two
        (file, fields, zone) ->
            new GraphmlRows(files.get(file), request.options(), element, written));
  }
}
