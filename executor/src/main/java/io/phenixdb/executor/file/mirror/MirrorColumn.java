package io.phenixdb.executor.file.mirror;

import io.phenixdb.executor.file.iceberg.IcebergField;
import io.phenixdb.executor.value.codec.StandardTypes;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A column as a mirror has it. Types that other systems lack are cast to VARCHAR: intervals,
 * enumerations and nested arrays. So are UUID and TIME, because Spark cannot read them.
 *
 * @param ordinal in the table
 * @param type in the table
 */
record MirrorColumn(int ordinal, DataType type, IcebergField field) {
  /** Each column has two ids: one of its own, one for the elements of a list. */
  private static final int IDS = 2;

  /** The columns that users see, in order. */
  static List<MirrorColumn> of(TableDefinition table) {
    List<MirrorColumn> columns = new ArrayList<>();
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDefinition column = table.columns().get(i);
      if (!column.isHidden()) {
        int id = column.id() * IDS + 1;
        IcebergField field = new IcebergField(id, column.name(), written(column.type()));
        columns.add(new MirrorColumn(i, column.type(), field));
      }
    }
    return columns;
  }

  /** The labels of all enumerations, by field and code: renaming one changes no row. */
  static Map<String, String> labels(List<MirrorColumn> columns) {
    Map<String, String> labels = new HashMap<>();
    for (MirrorColumn column : columns) {
      EnumType enumeration = column.type().anyEnumeration();
      if (enumeration != null) {
        for (EnumType.Label label : enumeration.labels()) {
          labels.put(column.field().id() + ":" + label.code(), label.text());
        }
      }
    }
    return labels;
  }

  /** The type without what makes no difference in a file. */
  private static DataType written(DataType type) {
    if (isText(type)) {
      return DataType.VARCHAR;
    }
    return switch (type.kind()) {
      case CHAR, VARCHAR, JSON -> DataType.VARCHAR;
      case VARBINARY -> DataType.VARBINARY;
      case TIMESTAMP -> DataType.TIMESTAMP;
      case ARRAY -> DataType.array(written(Objects.requireNonNull(type.component())));
      case EXTENDED -> StandardTypes.of(type);
      default -> type;
    };
  }

  /** Whether values become text. */
  private static boolean isText(DataType type) {
    DataType component = type.component();
    return switch (type.kind()) {
      case NULL, INTERVAL_MONTH, INTERVAL_MICROS, ENUM, TIME, UUID -> true;
      case EXTENDED -> !type.equals(DataType.NUMERIC);
      case ARRAY ->
          component == null
              || component.kind() == TypeKind.ARRAY
              || component.kind() == TypeKind.VECTOR
              || isText(component);
      default -> false;
    };
  }

  /** The values of the table's column as the mirror has them. */
  ColumnVector shown(ColumnVector values) {
    if (!isText(type)) {
      return StandardTypes.exactly(values, ZoneOffset.UTC);
    }
    ColumnBuilder texts = new ColumnBuilder(field.type(), values.size());
    for (int row = 0; row < values.size(); row++) {
      texts.appendStringOrNull(ValueText.standard(values, row, ZoneOffset.UTC));
    }
    return texts.build();
  }
}
