package io.phenixdb.executor.function.contrib;

import io.phenixdb.executor.function.registered.Bundle;
import io.phenixdb.executor.function.registered.BundledFunction;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.udf.SqlType;
import io.phenixdb.jdbc.encryption.PaillierCiphertext;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Arithmetic on the ciphertexts of additive columns. The driver writes the calls. */
public enum PaillierFunction implements BundledFunction {
  PAILLIER_ADD(
      of(
          "paillier_add",
          SqlType.VARBINARY,
          (first, other) -> first.plus(PaillierCiphertext.decode(other)))),
  /** Arguments: a ciphertext, a plain number as text. */
  PAILLIER_SCALE(
      of(
          "paillier_scale",
          SqlType.VARCHAR,
          (first, text) -> first.times(PaillierCiphertext.number(text)))),
  /** Arguments: the ciphertext of a vector, a plain vector as text. */
  PAILLIER_DOT(
      of(
          "paillier_dot",
          SqlType.VARCHAR,
          (first, text) -> first.dot(PaillierCiphertext.vector(text))));

  private final Bundle bundle;

  PaillierFunction(Bundle bundle) {
    this.bundle = bundle;
  }

  @Override
  public Bundle bundle() {
    return bundle;
  }

  private static <B> Bundle of(
      String name,
      SqlType<B> second,
      BiFunction<PaillierCiphertext, B, PaillierCiphertext> operation) {
    return Bundle.of(
        JavaFunction.scalar(
                name,
                SqlType.VARBINARY,
                second,
                SqlType.VARBINARY,
                (first, other) ->
                    checked(() -> operation.apply(PaillierCiphertext.decode(first), other))
                        .encode())
            .immutable());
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
