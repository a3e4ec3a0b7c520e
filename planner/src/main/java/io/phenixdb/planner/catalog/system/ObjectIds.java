package io.phenixdb.planner.catalog.system;

import java.util.Objects;
import java.util.stream.LongStream;

/**
 * The OIDs of a database's objects for PostgreSQL clients. They have 31 bits and are stable across
 * restarts.
 *
 * <p>An object with a catalog id has that id above {@link #FIRST_OWN}. Derived objects use other
 * ranges. The OID of an object without an id, such as a schema or a constraint, is computed from
 * its name.
 */
public final class ObjectIds {
  /** Objects below are PostgreSQL's own or part of every database. */
  public static final long FIRST_OWN = 16_384;

  /**
   * The ranges of built-in objects that have no OID of PostgreSQL's. Tools take an object with a
   * higher OID for a user's.
   */
  public enum BuiltIn {
    FUNCTIONS(6_300, 3_700),
    OPERATORS(10_200, 800),
    OPERATOR_CLASSES(11_000, 500),
    COLLATIONS(11_500, 500),
    TYPE_FUNCTIONS(14_000, 1_000);

    private final int first;
    private final int size;

    BuiltIn(int first, int size) {
      this.first = first;
      this.size = size;
    }

    /** The OID of an object by its name; see {@link ObjectIds#named}. */
    public long named(String name, int attempt) {
      if (attempt >= size) {
        throw new IllegalStateException("no OID is left among the " + this + " for " + name);
      }
      return first + (ObjectIds.named(0, name, 0) + attempt) % size;
    }

    /** The OID of an object by its position in a fixed list. */
    public long at(int position) {
      return first + Objects.checkIndex(position, size);
    }
  }

  private static final int RANGE_BITS = 29;
  private static final long RANGE = 1L << RANGE_BITS;
  private static final int SLOT_BITS = 10;

  private ObjectIds() {}

  /** The OID of an object by its id in the catalog. */
  public static long of(long objectId) {
    return FIRST_OWN + objectId;
  }

  /** The type of arrays of a type that users have defined. */
  public static long arrayOf(long typeOid) {
    return RANGE + typeOid;
  }

  /** The type of the elements of {@link #arrayOf} a type; 0 for an OID of anything else. */
  public static long elementOf(long oid) {
    return oid >= RANGE + FIRST_OWN && oid < 2 * RANGE ? oid - RANGE : 0;
  }

  /**
   * An OID for an index, a constraint or a trigger that a partition inherits.
   *
   * @param attempt 0, or how often the result was taken already
   */
  public static long inherited(long partitionId, String name, int attempt) {
    if (attempt >= 1 << SLOT_BITS) {
      return named(partitionId, name, attempt); // All slots are taken.
    }
    long slot = Math.floorMod(named(0, name, 0) + attempt, 1 << SLOT_BITS);
    return 2 * RANGE + ((partitionId << SLOT_BITS) & (RANGE - 1)) + slot;
  }

  /** The ids that the partition may have if an OID is {@link #inherited}; else none. */
  public static LongStream heirsOf(long oid) {
    return oid / RANGE != 2
        ? LongStream.empty()
        : LongStream.iterate(
            (oid % RANGE) >> SLOT_BITS, id -> id < RANGE / 2, id -> id + (RANGE >> SLOT_BITS));
  }

  /** The rule that makes a view what it is. */
  public static long ruleOf(long viewOid) {
    return RANGE / 2 + viewOid;
  }

  /** The view that {@link #ruleOf} was made of. */
  public static long viewOf(long ruleOid) {
    return ruleOid - RANGE / 2;
  }

  /**
   * An OID for what has no id.
   *
   * @param ownerId id of the object that it belongs to, or 0
   * @param name unique among its kind and owner
   * @param attempt 0, or how often the result was taken already
   */
  public static long named(long ownerId, String name, int attempt) {
    long hash = 0xcbf29ce484222325L + ownerId * 0x9e3779b97f4a7c15L + attempt;
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
    }
    hash ^= hash >>> 32;
    return 3 * RANGE + (hash & RANGE - 1);
  }
}
