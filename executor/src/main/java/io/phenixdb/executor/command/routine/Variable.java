package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.ExpandedArray;
import io.phenixdb.parser.routine.Block;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A variable of a routine. Confined to one call. */
sealed interface Variable {
  /** The constraints of a type that is no domain. */
  Consumer<Value> UNCONSTRAINED = _ -> {};

  /** Has the values that are assigned from now on checked by the constraints of a domain. */
  default void constrain(Consumer<Value> domain) {}

  /** One value. */
  final class Scalar implements Variable {
    private final String name;
    private final DeclaredType.Scalar type;
    private @Nullable Object value;
    private boolean constant;
    private boolean notNull;

    /** Whether it is a field whose assignment of NULL has turned a NULL row into a row of NULLs. */
    private boolean assignedNull;

    private Block.@Nullable Cursor query;
    private Consumer<Value> constraints = UNCONSTRAINED;

    Scalar(String name, DataType type, @Nullable Object value) {
      this(name, new DeclaredType.Scalar(type), value);
    }

    Scalar(String name, DeclaredType.Scalar type, @Nullable Object value) {
      this.name = name;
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

    Value get() {
      return new Value(type.type(), ExpandedArray.flatten(value));
    }

    /** Its value for a parameter of an expression: an array may be expanded. */
    @Nullable Object asParameter() {
      return value;
    }

    @Override
    public void constrain(Consumer<Value> domain) {
      constraints = domain;
    }

    /** Restricts the assignments that follow. */
    void restrict(boolean isConstant, boolean isNotNull) {
      notNull = isNotNull;
      set(value);
      constant = isConstant;
    }

    void assign(Value other, ExecutionContext context) {
      set(other.as(type.type(), context));
      assignedNull |= value == null;
    }

    /** Assigns an element of an array, at an index from 0. */
    void setElement(int index, @Nullable Object element) {
      ExpandedArray array =
          value instanceof ExpandedArray own
              ? own
              : new ExpandedArray(value instanceof Object[] old ? old : new Object[0]);
      array.set(index, element);
      // A domain may refuse the array, and then the old one stays.
      set(constraints == UNCONSTRAINED ? array : ExpandedArray.flatten(array));
    }

    /** Takes a value in the layout of its type. */
    void set(@Nullable Object other) {
      if (constant) {
        throw new DatabaseException(
                SqlState.DATA_EXCEPTION, "variable \"" + name + "\" is declared CONSTANT")
            .raised("22005", null);
      }
      if (other == null && notNull) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "variable \"" + name + "\" is declared NOT NULL");
      }
      if (constraints != UNCONSTRAINED) {
        constraints.accept(new Value(type.type(), other));
      }
      value = other;
    }
  }

  /** A row: of a fixed type, or a record that takes the type of what is assigned. */
  final class Fields implements Variable {
    private final String name;
    private final boolean fixed;
    private DeclaredType.Row type;

    /** The type of the row that a record has taken its own from. */
    private DeclaredType.Row assigned = DeclaredType.Row.RECORD;

    private List<Scalar> fields = List.of();
    private boolean absent = true;
    private @Nullable Consumer<Value> constraints;

    Fields(String name, DeclaredType.Row type) {
      this.name = name;
      this.type = type;
      this.fixed = !type.fields().isEmpty();
      shape(type);
    }

    @Override
    public void constrain(Consumer<Value> domain) {
      if (!domain.equals(UNCONSTRAINED)) {
        constraints = domain;
      }
    }

    private void shape(DeclaredType.Row other) {
      type = other;
      fields =
          other.fields().stream()
              .map(field -> new Scalar(field.name(), field.type(), null))
              .toList();
    }

    /** Its type; 55000 for a record that has none yet. */
    DeclaredType.Row type() {
      if (fields.isEmpty()) {
        throw new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "record \"" + name + "\" is not assigned yet");
      }
      return type;
    }

    /** The field of a name; 42703 when there is none. */
    Scalar field(String wanted) {
      int count = type().fields().size();
      for (int i = 0; i < count; i++) {
        if (fields.get(i).name.equals(wanted)) {
          return fields.get(i);
        }
      }
      throw new DatabaseException(
          SqlState.UNDEFINED_COLUMN, "record \"" + name + "\" has no field \"" + wanted + "\"");
    }

    Scalar field(int position) {
      return fields.get(position);
    }

    Row get() {
      @Nullable Object[] values = fields.stream().map(field -> field.get().boxed()).toArray();
      return new Row(type, isNull() ? null : values);
    }

    private boolean isNull() {
      return absent
          && fields.stream().allMatch(field -> field.value == null && !field.assignedNull);
    }

    void assign(Row given, ExecutionContext context) {
      Row row = fixed ? given.unpacked(type) : given;
      if (!fixed && !row.type().equals(assigned)) {
        assigned = row.type();
        shape(assigned.unconstrained());
      }
      absent = row.values() == null;
      for (int i = 0; i < fields.size(); i++) {
        Scalar field = fields.get(i);
        field.set(row.get(i).as(field.type.type(), context));
        field.assignedNull = false;
      }
      if (constraints != null) {
        constraints.accept(get().packed());
      }
    }
  }
}
