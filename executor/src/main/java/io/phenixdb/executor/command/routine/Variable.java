package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.ExpandedArray;
import io.phenixdb.executor.value.ExpandedText;
import io.phenixdb.executor.value.ExpandedValue;
import io.phenixdb.parser.routine.Block;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A variable of a routine. Confined to one call. */
abstract sealed class Variable {
  /** The constraints of a type that is no domain. */
  static final Consumer<Value> UNCONSTRAINED = _ -> {};

  final String name;
  Consumer<Value> constraints = UNCONSTRAINED;
  private boolean constant;
  private boolean notNull;

  private Variable(String name) {
    this.name = name;
  }

  /** A variable of a type, which is NULL. */
  static Variable of(String name, DeclaredType type) {
    return switch (type) {
      case DeclaredType.Scalar scalar -> new Scalar(name, scalar, null);
      case DeclaredType.Row row -> new Fields(name, row);
    };
  }

  /** All that it holds, as one value. */
  abstract Value whole();

  /** Takes a value of any type, as an assignment converts it. */
  abstract void assign(Value other, ExecutionContext context);

  /** Checks its value, and restricts the assignments that follow. */
  final void restrict(boolean isConstant, boolean isNotNull) {
    notNull = isNotNull;
    if (isRestricted()) {
      check(whole());
    }
    constant = isConstant;
  }

  final boolean isRestricted() {
    return constant || notNull || !constraints.equals(UNCONSTRAINED);
  }

  /** Refuses a value that it may not take. */
  final void check(Value other) {
    if (constant) {
      throw new DatabaseException(
              SqlState.DATA_EXCEPTION, "variable \"" + name + "\" is declared CONSTANT")
          .raised("22005", null);
    }
    if (other.boxed() == null && notNull) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "variable \"" + name + "\" is declared NOT NULL");
    }
    constraints.accept(other);
  }

  /** One value. */
  static final class Scalar extends Variable {
    private final DeclaredType.Scalar type;
    private @Nullable Object value;

    /** The row that it is a field of, or null. */
    private @Nullable Fields row;

    /** Whether it is a field whose assignment of NULL has turned a NULL row into a row of NULLs. */
    private boolean assignedNull;

    private Block.@Nullable Cursor query;

    Scalar(String name, DataType type, @Nullable Object value) {
      this(name, new DeclaredType.Scalar(type), value);
    }

    Scalar(String name, DeclaredType.Scalar type, @Nullable Object value) {
      super(name);
      this.type = type;
      this.value = value;
    }

    /** The variable of a bound cursor. */
    Scalar(Block.Cursor cursor) {
      this(cursor.name(), DataType.REFCURSOR, null);
      this.query = cursor;
    }

    /** The parameters and the query of a bound cursor; 42601 for any other variable. */
    Block.Cursor query() {
      if (query == null) {
        throw new DatabaseException(
            SqlState.SYNTAX_ERROR,
            "cursor \"" + name + "\" has no query; write OPEN " + name + " FOR ...");
      }
      return query;
    }

    DeclaredType.Scalar type() {
      return type;
    }

    @Override
    Value whole() {
      return new Value(type.type(), ExpandedValue.flatten(value));
    }

    /** Its value for a parameter of an expression: an array or a text may be expanded. */
    @Nullable Object asParameter() {
      return value;
    }

    @Override
    void assign(Value other, ExecutionContext context) {
      set(other.as(type.type(), context));
      assignedNull |= value == null;
    }

    /** Whether it holds a text or an array that {@link #append} can extend without a check. */
    boolean canGrow() {
      return value != null
          && !(value instanceof Long)
          && type.reference() == null
          && !isRestricted()
          && (row == null || !row.isRestricted());
    }

    /** Appends an element to its array, or a text to its text, in amortized constant time. */
    void append(@Nullable Object suffix) {
      if (type.type().component() != null) {
        ExpandedArray array = expandedArray();
        array.add(suffix);
        value = array;
      } else if (suffix == null) {
        value = null;
        assignedNull = true;
      } else {
        ExpandedText text =
            value instanceof ExpandedText own
                ? own
                : new ExpandedText((byte[]) Objects.requireNonNull(value));
        text.append((byte[]) suffix);
        value = text;
      }
    }

    private ExpandedArray expandedArray() {
      return value instanceof ExpandedArray own
          ? own
          : new ExpandedArray(value instanceof Object[] old ? old : new Object[0]);
    }

    /** Assigns an element of an array, at an index from 0. */
    void setElement(int index, @Nullable Object element) {

      ExpandedArray array = expandedArray();
      array.set(index, element);
      // A domain may refuse the array, and then the old one stays.
      set(
          isRestricted() || (row != null && row.isRestricted())
              ? ExpandedValue.flatten(array)
              : array);
    }

    /** Takes a value in the layout of its type. */
    void set(@Nullable Object other) {
      if (isRestricted()) {
        check(new Value(type.type(), other));
      }
      if (row != null && row.isRestricted()) {
        row.checkWith(this, other);
      }
      value = other;
    }
  }

  /** A row: of a fixed type, or a record that takes the type of what is assigned. */
  static final class Fields extends Variable {
    private static final Set<String> SYSTEM_COLUMNS =
        Set.of("tableoid", "ctid", "xmin", "xmax", "cmin", "cmax");

    /** The text of the type in its declaration, or null. */
    @Nullable String typeText;

    private DeclaredType.Row declared;
    private DeclaredType.Row type;

    /** The type of the row that a record has taken its own from. */
    private DeclaredType.Row assigned = DeclaredType.Row.RECORD;

    private List<Scalar> fields = List.of();
    private boolean absent = true;

    Fields(String name, DeclaredType.Row type) {
      super(name);
      this.type = type;
      this.declared = type;
      shape(type);
    }

    /** The type that it was declared with. */
    DeclaredType.Row declared() {
      return declared;
    }

    /**
     * Takes the new definition of its declared type. A field keeps its value under its name, or
     * under its position if it was renamed. A value is not converted, so it keeps its old type
     * until a whole row is assigned.
     */
    void redeclare(DeclaredType.Row current) {
      List<String> names = fields.stream().map(field -> field.name).toList();
      Row old = get();
      List<DeclaredType.Field> kept = new ArrayList<>();
      List<@Nullable Object> values = new ArrayList<>();
      for (DeclaredType.Field field : current.fields()) {
        int position = names.indexOf(field.name());
        boolean sameWidth = names.size() == current.fields().size();
        Value value = old.get(position >= 0 ? position : sameWidth ? kept.size() : names.size());
        kept.add(
            value.boxed() == null ? field : new DeclaredType.Field(field.name(), value.type()));
        values.add(value.boxed());
      }
      declared = current;
      shape(kept.equals(current.fields()) ? current : new DeclaredType.Row(kept));
      absent = old.values() == null;
      for (int i = 0; i < values.size(); i++) {
        fields.get(i).value = values.get(i);
      }
    }

    @Override
    void assign(Value other, ExecutionContext context) {
      assign(Row.of(other, declared(), context), context);
    }

    private void shape(DeclaredType.Row other) {
      type = other;
      fields = new ArrayList<>(other.fields().size());
      for (DeclaredType.Field declaration : other.fields()) {
        Scalar field = new Scalar(declaration.name(), declaration.type(), null);
        field.row = this;
        fields.add(field);
      }
    }

    DeclaredType.Row type() {
      return type;
    }

    /** The field of a name; 42703 when there is none, 55000 for a record without a type. */
    Scalar field(String wanted) {
      for (Scalar field : fields) {
        if (field.name.equals(wanted)) {
          return field;
        }
      }
      if (!fields.isEmpty() && SYSTEM_COLUMNS.contains(wanted)) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "record \"" + name + "\" has no system columns such as " + wanted);
      }
      throw fields.isEmpty()
          ? new DatabaseException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "record \"" + name + "\" is not assigned yet")
          : new DatabaseException(
              SqlState.UNDEFINED_COLUMN, "record \"" + name + "\" has no field \"" + wanted + "\"");
    }

    Scalar field(int position) {
      return fields.get(position);
    }

    Row get() {
      return new Row(type, isNull() ? null : values());
    }

    private @Nullable Object[] values() {
      @Nullable Object[] values = new @Nullable Object[fields.size()];
      Arrays.setAll(values, i -> ExpandedValue.flatten(fields.get(i).value));
      return values;
    }

    @Override
    Value whole() {
      return get().packed();
    }

    /** Refuses the row that the assignment of a field would make. */
    private void checkWith(Scalar field, @Nullable Object value) {
      @Nullable Object[] values = values();
      values[fields.indexOf(field)] = ExpandedValue.flatten(value);
      check(new Row(type, values).packed());
    }

    private boolean isNull() {
      return absent
          && fields.stream().allMatch(field -> field.value == null && !field.assignedNull);
    }

    void assign(Row given, ExecutionContext context) {
      boolean fixed = !declared.fields().isEmpty();
      Row row = fixed ? given.unpacked(declared) : given;
      if (fixed && !type.equals(declared)) {
        shape(declared);
      } else if (!fixed && !row.type().equals(assigned)) {
        assigned = row.type();
        shape(assigned.unconstrained());
      }
      @Nullable Object[] values = row.valuesAs(type, context);
      if (isRestricted()) {
        check(new Row(type, row.values() == null ? null : values).packed());
      }
      for (int i = 0; row.values() != null && i < values.length; i++) {
        if (fields.get(i).isRestricted()) {
          fields.get(i).check(new Value(type.fields().get(i).type(), values[i]));
        }
      }
      absent = row.values() == null;
      for (int i = 0; i < values.length; i++) {
        fields.get(i).value = values[i];
        fields.get(i).assignedNull = false;
      }
    }
  }
}
