package io.phenixdb.server.postgres.type;

import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads pgvector's {@code sparsevec}, which names the components that are not 0, into all
 * components. Stateless.
 */
final class SparseVector {
  private static final Pattern TEXT = Pattern.compile("\\{([^}]*)}\\s*/\\s*(\\d{1,9})\\s*");
  private static final Pattern ENTRY = Pattern.compile("\\s*(\\d{1,9})\\s*:\\s*([^,\\s]+)\\s*");

  private SparseVector() {}

  /** The vector of {@code {1:0.5,3:2}/5}, whose indices begin at 1; 22P02 for any other text. */
  static float[] ofText(String text) {
    Matcher whole = TEXT.matcher(text);
    if (!whole.matches()) {
      throw noVector(text);
    }
    float[] components = components(Integer.parseInt(whole.group(2)));
    if (whole.group(1).isBlank()) {
      return components;
    }
    for (String entry : whole.group(1).split(",", -1)) {
      Matcher parts = ENTRY.matcher(entry);
      if (!parts.matches()) {
        throw noVector(text);
      }
      try {
        set(components, Integer.parseInt(parts.group(1)) - 1, Float.parseFloat(parts.group(2)));
      } catch (NumberFormatException e) {
        throw noVector(text);
      }
    }
    return components;
  }

  static float[] ofBinary(ClientMessage value) {
    float[] components = components(value.int32());
    int count = ParameterValue.boundedCount(value.int32(), value, 2 * Integer.BYTES);
    value.int32();
    int[] indices = new int[count];
    for (int i = 0; i < count; i++) {
      indices[i] = value.int32();
    }
    for (int index : indices) {
      set(components, index, value.float32());
    }
    return components;
  }

  private static float[] components(int dimension) {
    if (dimension < 1 || dimension > DataType.MAX_VECTOR_DIMENSION) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "a sparse vector of "
              + dimension
              + " dimensions cannot be stored; there may be 1 to "
              + DataType.MAX_VECTOR_DIMENSION);
    }
    return new float[dimension];
  }

  private static void set(float[] components, int index, float value) {
    if (index < 0 || index >= components.length) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "a sparse vector of " + components.length + " dimensions has no index " + (index + 1));
    }
    components[index] = value;
  }

  private static DatabaseException noVector(String text) {
    return new DatabaseException(
        SqlState.INVALID_TEXT_REPRESENTATION,
        "'" + text + "' is no sparse vector; write {1:0.5,3:2}/5, indices from 1");
  }
}
