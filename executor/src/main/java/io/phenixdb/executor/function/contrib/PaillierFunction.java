package io.phenixdb.executor.function.contrib;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.jdbc.encryption.PaillierCiphertext;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.Supplier;

/** Arithmetic on the ciphertexts of additive columns. The driver writes the calls. */
public enum PaillierFunction implements ComputedFunction {
  PAILLIER_ADD(takes(VARBINARY, VARBINARY).gives(VARBINARY)),
  /** Arguments: a ciphertext, a plain number as text. */
  PAILLIER_SCALE(takes(VARBINARY, VARCHAR).gives(VARBINARY)),
  /** Arguments: the ciphertext of a vector, a plain vector as text. */
  PAILLIER_DOT(takes(VARBINARY, VARCHAR).gives(VARBINARY));

  private final Declaration declaration;

  PaillierFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function = (args, row) -> checked(() -> compute(args, row)).encode();
    return function.appending();
  }

  private PaillierCiphertext compute(Arguments args, int row) {
    PaillierCiphertext first = PaillierCiphertext.decode(args.value(0, row));
    return switch (this) {
      case PAILLIER_ADD -> first.plus(PaillierCiphertext.decode(args.value(1, row)));
      case PAILLIER_SCALE -> first.times(PaillierCiphertext.number(args.string(1, row)));
      case PAILLIER_DOT -> first.dot(PaillierCiphertext.vector(args.string(1, row)));
    };
  }

  /** The result of a computation; 22023 if its operands do not fit. */
  public static PaillierCiphertext checked(Supplier<PaillierCiphertext> computation) {
    try {
      return computation.get();
    } catch (IllegalArgumentException e) {
      throw new DatabaseException(SqlState.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
    }
  }
}
