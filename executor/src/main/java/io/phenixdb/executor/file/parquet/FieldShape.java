package io.phenixdb.executor.file.parquet;

import dev.hardwood.metadata.RepetitionType;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nesting of a field of a Parquet file, whichever of the format's encodings of it is used. */
sealed interface FieldShape {
  /** A leaf, with its SQL type and its conversion. */
  record Scalar(DataType type, ParquetScalars.Decoder decoder) implements FieldShape {}

  /** A list, or the keys of a map that has no values. */
  record ListOf(FieldShape element) implements FieldShape {}

  record MapOf(FieldShape key, FieldShape value) implements FieldShape {}

  record Struct(List<String> names, List<FieldShape> fields) implements FieldShape {}

  record Variant() implements FieldShape {}

  /**
   * The shape of a field.
   *
   * @throws IllegalArgumentException for a list or a map that lacks its parts
   */
  static FieldShape of(SchemaNode field) {
    // A repeated field outside a list or a map is the oldest encoding of a list.
    return field.repetitionType() == RepetitionType.REPEATED
        ? new ListOf(single(field))
        : single(field);
  }

  private static FieldShape single(@Nullable SchemaNode node) {
    return switch (node) {
      case null -> throw new IllegalArgumentException("a list or a map has no elements' type");
      case SchemaNode.PrimitiveNode leaf -> ParquetScalars.of(leaf);
      case SchemaNode.GroupNode group when group.isVariant() -> new Variant();
      case SchemaNode.GroupNode group when group.isList() ->
          new ListOf(single(group.getListElement()));
      case SchemaNode.GroupNode group when group.isMap() ->
          group.getMapValue() == null
              ? new ListOf(single(group.getMapKey()))
              : new MapOf(single(group.getMapKey()), of(group.getMapValue()));
      case SchemaNode.GroupNode group ->
          new Struct(
              group.children().stream().map(SchemaNode::name).toList(),
              group.children().stream().map(FieldShape::of).toList());
    };
  }

  /** Lists of scalars or of such lists are arrays. Anything else that is nested is JSON. */
  default DataType type() {
    return this instanceof ListOf list && !list.element().type().equals(DataType.JSON)
        ? DataType.array(list.element().type())
        : DataType.JSON;
  }
}
