package io.phenixdb.benchmarks.ycsb;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/**
 * The expected contents of the table, and the distributions of requests. Records are numbered in
 * insertion order, and a key is a hash of that number. A field has 100 characters: 16 digits for
 * its record and version, and random letters derived from them. Thread-safe.
 */
final class Records {
  static final int FIELDS = 10;

  private static final int FIELD_CHARACTERS = 100;
  private static final int NUMBER_DIGITS = 8;
  private static final int HEAD = 2 * NUMBER_DIGITS;
  private static final int LETTER_COUNT = 1 << 24;
  private static final HexFormat HEX = HexFormat.of();

  /** Far more ranks than records, so that hashing them leaves no record out. */
  private static final Zipfian POPULARITY = new Zipfian(10_000_000_000L);

  private final int loaded;
  private final String letters;
  private final String[] loadedKeys;
  private final AtomicInteger versions = new AtomicInteger();

  /** For each loaded record a bit for each field of which an update has been acknowledged. */
  private final AtomicIntegerArray updated;

  private final AtomicInteger begun;
  private final BitSet inserted = new BitSet();

  /** All records before this one have been acknowledged. */
  private volatile int complete;

  /**
   * @param loaded how many records there are before the first request
   */
  Records(int loaded) {
    this.loaded = loaded;
    SplittableRandom random = new SplittableRandom(42);
    byte[] text = new byte[LETTER_COUNT + FIELD_CHARACTERS];
    for (int i = 0; i < text.length; i++) {
      text[i] = (byte) ((random.nextBoolean() ? 'a' : 'A') + random.nextInt(26));
    }
    letters = new String(text, StandardCharsets.US_ASCII);
    loadedKeys = IntStream.range(0, loaded).mapToObj(Records::key).sorted().toArray(String[]::new);
    updated = new AtomicIntegerArray(loaded);
    begun = new AtomicInteger(loaded);
    complete = loaded;
  }

  int loaded() {
    return loaded;
  }

  /** How many there are once no insert is under way. */
  int count() {
    return complete;
  }

  /** Of one length and ending in digits, so that all collations put keys in the same order. */
  static String key(int record) {
    String digits = Long.toString(hash(record));
    return "user" + "0".repeat(19 - digits.length()) + digits;
  }

  /** A loaded record by the scrambled zipfian distribution. */
  int popular(SplittableRandom random) {
    return (int) (hash(POPULARITY.next(random)) % loaded);
  }

  /** A record by the zipfian distribution over the age of records. */
  int recent(SplittableRandom random) {
    int count = complete;
    return count - 1 - (int) new Zipfian(count).next(random);
  }

  int beginInsert() {
    return begun.getAndIncrement();
  }

  synchronized void acknowledgeInsert(int record) {
    inserted.set(record);
    complete = inserted.nextClearBit(complete);
  }

  String firstValue(int record, int field) {
    return value(record, field, 0);
  }

  String newValue(int record, int field) {
    return value(record, field, versions.incrementAndGet());
  }

  void acknowledgeUpdate(int record, int field) {
    updated.accumulateAndGet(record, 1 << field, (bits, bit) -> bits | bit);
  }

  /** The fields, as bits, that a read which begins now must not find in their first version. */
  int updatedFields(int record) {
    return record < loaded ? updated.get(record) : 0;
  }

  /**
   * Checks a row of key and fields.
   *
   * @param updatedFields bits of the fields that must not have their first version
   * @throws IllegalStateException when a field is not one that was written for this key
   */
  void check(String key, String[] fields, int updatedFields) {
    int record = HexFormat.fromHexDigits(fields[0], 0, NUMBER_DIGITS);
    if (!key.equals(key(record))) {
      throw new IllegalStateException(key + " has the fields of " + key(record));
    }
    for (int field = 0; field < FIELDS; field++) {
      String value = fields[field];
      int version = HexFormat.fromHexDigits(value, NUMBER_DIGITS, HEAD);
      int tail = FIELD_CHARACTERS - HEAD;
      if (value.length() != FIELD_CHARACTERS
          || !value.regionMatches(HEAD, letters, offset(record, field, version), tail)) {
        throw new IllegalStateException("field " + field + " of " + key + " is " + value);
      }
      if (version == 0 && (updatedFields >> field & 1) != 0) {
        throw new IllegalStateException("an update of field " + field + " of " + key + " is lost");
      }
    }
  }

  /**
   * Checks the keys of a range: they ascend, and no loaded one is left out.
   *
   * @param first the key of a loaded record
   * @param limit how many were asked for
   */
  void checkRange(String first, int limit, List<String> keys) {
    int next = Arrays.binarySearch(loadedKeys, first);
    String previous = null;
    for (String key : keys) {
      int order = next < loaded ? key.compareTo(loadedKeys[next]) : -1;
      if (order > 0 || (previous == null ? order < 0 : key.compareTo(previous) <= 0)) {
        throw new IllegalStateException("the range from " + first + " is wrong at " + key);
      }
      next += order == 0 ? 1 : 0;
      previous = key;
    }
    if (keys.size() > limit || (keys.size() < limit && next < loaded)) {
      throw new IllegalStateException(keys.size() + " rows from " + first + ", not " + limit);
    }
  }

  private String value(int record, int field, int version) {
    int offset = offset(record, field, version);
    return HEX.toHexDigits(record)
        + HEX.toHexDigits(version)
        + letters.substring(offset, offset + FIELD_CHARACTERS - HEAD);
  }

  private static int offset(int record, int field, int version) {
    return (int) (hash(((long) version << 32) + (long) record * FIELDS + field) % LETTER_COUNT);
  }

  /** FNV-1a of the eight bytes, without its sign. */
  private static long hash(long number) {
    long hash = 0xCBF29CE484222325L;
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      hash = (hash ^ (number >>> shift & 0xFF)) * 0x100000001B3L;
    }
    return hash & Long.MAX_VALUE;
  }
}
