package io.phenixdb.planner.catalog.system;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A type of PostgreSQL that only the signatures of functions name. No value has it. */
public enum PseudoType {
  CSTRING(2275, -2),
  INTERNAL(2281, 8),
  ANY(2276, 4),
  ANYELEMENT(2283, 4),
  ANYARRAY(2277, -1),
  ANYNONARRAY(2776, 4),
  ANYENUM(3500, 4),
  ANYRANGE(3831, -1),
  ANYMULTIRANGE(4537, -1),
  ANYCOMPATIBLE(5077, 4),
  ANYCOMPATIBLEARRAY(5078, -1),
  ANYCOMPATIBLENONARRAY(5079, 4),
  ANYCOMPATIBLERANGE(5080, -1),
  ANYCOMPATIBLEMULTIRANGE(4538, -1);

  private final int oid;
  private final int lengthBytes;

  PseudoType(int oid, int lengthBytes) {
    this.oid = oid;
    this.lengthBytes = lengthBytes;
  }

  /** The type of an OID, or null. */
  public static @Nullable PseudoType of(long oid) {
    return Arrays.stream(values()).filter(type -> type.oid == oid).findAny().orElse(null);
  }

  /** The type of a name in any case, or null. */
  public static @Nullable PseudoType named(String name) {
    return Arrays.stream(values())
        .filter(type -> type.name().equalsIgnoreCase(name))
        .findAny()
        .orElse(null);
  }

  public long oid() {
    return oid;
  }

  /** Its length in pg_type. */
  public int lengthBytes() {
    return lengthBytes;
  }

  /** Its name in pg_type. */
  public String typeName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Its name in SQL. */
  public String sqlName() {
    return this == ANY ? "\"any\"" : typeName();
  }

  /** Whether the arguments of a call decide which type it stands for. */
  public boolean isPolymorphic() {
    return this != CSTRING && this != INTERNAL && this != ANY;
  }
}
