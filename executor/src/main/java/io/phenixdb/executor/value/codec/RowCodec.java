package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Row values. The key has the {@link OrderKeys} of the fields, so rows are ordered field by field
 * and NULL fields are equal. The tail has the fields themselves.
 */
public final class RowCodec implements TypeCodec {
  /** The value of a row whose fields are in the layouts of their types. */
  public static byte[] box(@Nullable Object[] fields, DataType type) {
    List<RowType.Field> declared = Objects.requireNonNull(type.row()).fields();
    assert fields.length == declared.size() : fields.length + " fields for " + declared;
    ByteWriter key = new ByteWriter(32 * fields.length);
    for (int i = 0; i < fields.length; i++) {
      OrderKeys.append(key, declared.get(i).type(), fields[i]);
    }
    return PackedValues.asTail(key, fields);
  }

  /** The fields of a row in the layouts of their types. */
  public static @Nullable Object[] fields(byte[] value) {
    return PackedReader.ofTail(value, value.length).all();
  }

  /** One field of a value in a column. The other fields are not copied. */
  public static @Nullable Object field(BytesColumn column, int row, int field) {
    PackedReader in = PackedReader.ofTail(column.bytes(), column.offsets()[row + 1]);
    Objects.checkIndex(field, in.count());
    for (int i = 0; i < field; i++) {
      in.skipNext();
    }
    return in.next();
  }

  private static List<DataType> types(DataType type) {
    return Objects.requireNonNull(type.row()).types();
  }

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    String trimmed = text.strip();
    List<DataType> types = types(type);
    if (!trimmed.startsWith("(")) {
      throw Errors.badText(text, type);
    }
    List<@Nullable String> texts = new FieldText(trimmed, type).fields(")");
    if (texts.size() != types.size() && !(types.isEmpty() && trimmed.equals("()"))) {
      throw Errors.badText(text, type);
    }
    @Nullable Object[] fields = new Object[types.size()];
    for (int i = 0; i < fields.length; i++) {
      String field = texts.get(i);
      fields[i] = field == null ? null : CastText.parse(field, types.get(i), datetimes);
    }
    return box(fields, type);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    List<DataType> types = types(type);
    @Nullable Object[] fields = fields(value);
    StringJoiner text = new StringJoiner(",", "(", ")");
    for (int i = 0; i < fields.length; i++) {
      Object field = fields[i];
      text.add(
          field == null
              ? ""
              : FieldText.quoted(ValueText.of(types.get(i), field, output.forFields()), "(),"));
    }
    return text.toString();
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    List<DataType> types = types(type);
    @Nullable Object[] fields = fields(value);
    out.integer(fields.length, 4);
    for (int i = 0; i < fields.length; i++) {
      long domainId = Objects.requireNonNull(type.row()).fields().get(i).domainId();
      boolean domain = domainId != 0 && types.get(i).component() == null;
      (domain ? out.integer(ObjectIds.of(domainId), 4) : out.oid(types.get(i)))
          .value(types.get(i), fields[i]);
    }
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    StringJoiner text = new StringJoiner(",", "(", ")");
    List<DataType> types = type.row() == null ? List.of() : types(type);
    long count = in.integer(4);
    for (int i = 0; i < count; i++) {
      long oid = in.integer(4);
      String field = i < types.size() ? in.fieldText(oid, types.get(i)) : in.valueText(oid);
      text.add(field == null ? "" : FieldText.quoted(field, "(),"));
    }
    return text.toString();
  }
}
