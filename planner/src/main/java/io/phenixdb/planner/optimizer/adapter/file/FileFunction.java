package io.phenixdb.planner.optimizer.adapter.file;

import io.phenixdb.planner.catalog.file.FileTable;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.rewrite.graph.TableOperator;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;

/** The rows of a file as a table function without arguments. Immutable. */
public final class FileFunction extends TableOperator {
  private final FileTable file;

  FileFunction(FileTable file) {
    super("FILE(" + file.description() + ")");
    this.file = file;
  }

  FileTable file() {
    return file;
  }

  @Override
  public RelDataType rowType(PhenixTypeFactory types) {
    RelDataTypeFactory.Builder builder = types.builder();
    file.columns().forEach(column -> builder.add(column.name(), types.of(column.type(), true)));
    return builder.build();
  }
}
