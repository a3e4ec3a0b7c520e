package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.EventJournal.AuditEvent;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.Sha256;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The audit trail: who did what and when, each entry with the SHA-256 of the one before, so that
 * one that is changed or taken out in the middle is noticed. Thread-safe.
 *
 * <p>An entry: 32 bytes hash of the entry before (zeros for the first), u64 number, u64
 * milliseconds since 1970, u64 log index or 0, three strings: kind, actor, detail.
 */
public final class AuditTrail extends Journal {
  private static final int HASH_BYTES = 32;

  /** The maximum bytes of a detail. A longer one is truncated and marked. */
  private static final int MAX_DETAIL_BYTES = 64 << 10;

  private byte[] lastHash;
  private long lastNumber;
  private long lastLogIndex;
  private int eventsOfLastIndex;

  private record Entry(byte[] before, byte[] hash, long logIndex, AuditEvent event) {}

  private AuditTrail(JournalQueue queue, Ends ends) {
    super(queue);
    this.lastHash = ends.hash;
    this.lastNumber = ends.number;
    this.lastLogIndex = ends.logIndex;
    this.eventsOfLastIndex = ends.eventsOfIndex;
  }

  /** What is learned while everything is read at opening. */
  private static final class Ends {
    byte[] hash = new byte[HASH_BYTES];
    long number;
    long logIndex;
    int eventsOfIndex;
    boolean unordered;

    boolean see(Entry entry) {
      unordered |= entry.event().number() <= number;
      // The longest chain goes on: a clock that was wrong has once made it branch.
      if (entry.event().number() > number) {
        hash = entry.hash();
        number = entry.event().number();
      }
      if (entry.logIndex() > logIndex) {
        logIndex = entry.logIndex();
        eventsOfIndex = 0;
      }
      eventsOfIndex += entry.logIndex() == logIndex && logIndex > 0 ? 1 : 0;
      return true;
    }
  }

  /** Opens or creates the trail of a folder. */
  public static AuditTrail open(Encryption files, Path folder, Clock clock) throws IOException {
    Ends ends = new Ends();
    JournalQueue queue =
        JournalQueue.open(files, folder, clock, (number, in) -> ends.see(read(in)), last -> last);
    if (ends.unordered) {
      queue.sealAgain();
    }
    return new AuditTrail(queue, ends);
  }

  /** How many events of a commit are in the trail: all, but for the last one that it tells of. */
  public synchronized int eventsOf(long logIndex) {
    return logIndex < lastLogIndex
        ? Integer.MAX_VALUE
        : logIndex == lastLogIndex ? eventsOfLastIndex : 0;
  }

  /**
   * Appends an entry.
   *
   * @param logIndex of the commit that it tells of, or 0
   */
  public synchronized void append(
      long atMillis, long logIndex, String kind, String actor, String detail) {
    ByteWriter out = new ByteWriter(256);
    out.putBytes(lastHash, 0, HASH_BYTES);
    out.putLong(lastNumber + 1);
    out.putLong(atMillis);
    out.putLong(logIndex);
    out.putString(kind);
    out.putString(actor);
    out.putString(bounded(detail));
    byte[] content = out.toByteArray();
    queue.append(content);
    lastHash = hash(content);
    lastNumber++;
    if (logIndex > lastLogIndex) {
      lastLogIndex = logIndex;
      eventsOfLastIndex = 0;
    }
    eventsOfLastIndex += logIndex > 0 ? 1 : 0;
  }

  private static String bounded(String detail) {
    byte[] bytes = detail.getBytes(StandardCharsets.UTF_8);
    return bytes.length <= MAX_DETAIL_BYTES
        ? detail
        : new String(bytes, 0, MAX_DETAIL_BYTES, StandardCharsets.UTF_8)
            + "... ("
            + bytes.length
            + " bytes)";
  }

  private static byte[] hash(byte[] content) {
    return Sha256.digest().digest(content);
  }

  private static Entry read(ByteReader in) {
    byte[] content = in.getBytes(in.remaining());
    ByteReader fields = new ByteReader(content, "an entry of the audit trail");
    byte[] before = fields.getBytes(HASH_BYTES);
    long number = fields.getLong();
    long atMillis = fields.getLong();
    long logIndex = fields.getLong();
    byte[] hash = hash(content);
    return new Entry(
        before,
        hash,
        logIndex,
        new AuditEvent(
            number,
            atMillis,
            fields.getString(),
            fields.getString(),
            fields.getString(),
            HexFormat.of().formatHex(hash)));
  }

  /** All entries that are kept, oldest first. */
  public List<AuditEvent> events() {
    return entries().stream().map(Entry::event).toList();
  }

  private List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    queue.read((number, in) -> entries.add(read(in)));
    // Releases that began a file by the calendar mixed them up when the clock had been wrong.
    entries.sort(Comparator.comparingLong(entry -> entry.event().number()));
    return entries;
  }

  /**
   * Verifies the chain: each entry but the oldest continues one that is there. A sentence for what
   * is wrong with it, or none.
   */
  public List<String> verify() {
    List<String> problems = new ArrayList<>(queue.verifySealed());
    List<Entry> entries = new ArrayList<>();
    try {
      entries.addAll(entries());
    } catch (DatabaseException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
    Map<ByteBuffer, Long> numbers = new HashMap<>();
    for (Entry entry : entries) {
      long number = entry.event().number();
      Long before = numbers.get(ByteBuffer.wrap(entry.before()));
      if (!numbers.isEmpty() && (before == null || before != number - 1)) {
        problems.add(
            "the audit trail is broken: entry " + number + " does not continue one before it");
      }
      numbers.put(ByteBuffer.wrap(entry.hash()), number);
    }
    return problems;
  }
}
