package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** The locks of a prepared transaction in its {@link PreparedPieces}. Confined to one thread. */
final class PreparedLocks {
  private static final int LOCKS_PER_PIECE = 1 << 16;

  // Where a lock is kept.
  private static final int HELD = 1;
  private static final int UNWRITTEN = 2;
  private static final int EXPLICIT = 3;

  private final EngineTransaction transaction;
  private final Map<Group, Roaring64Bitmap> groups = new LinkedHashMap<>();

  private record Group(long tableId, int place, LockMode mode) {}

  PreparedLocks(EngineTransaction transaction) {
    this.transaction = transaction;
  }

  /** Gathers the transaction's locks. Markers are left out: their numbers end with the process. */
  void collect() {
    transaction
        .locks()
        .forEachHeld((claim, mode) -> {
          if (!transaction.system().openKeys(claim.tableId()).isMarker(claim)) {
            add(claim, HELD, mode);
          }
        });
    for (LockStrength strength : LockStrength.values()) {
      LockMode mode = strength.mode();
      transaction.locks().unwritten().of(strength).forEach(claim -> add(claim, UNWRITTEN, mode));
      transaction.rowLocks().explicit().of(strength).forEach(claim -> add(claim, EXPLICIT, mode));
    }
  }

  private void add(Claim claim, int place, LockMode mode) {
    groups
        .computeIfAbsent(new Group(claim.tableId(), place, mode), _ -> new Roaring64Bitmap())
        .addLong(claim.rowId());
  }

  /** The tables that get pieces. Those of the catalog and of advisory locks are not positive. */
  Stream<Long> tableIds() {
    return Stream.concat(
        groups.keySet().stream().map(Group::tableId),
        transaction.keyShares().published().map(shares -> shares.marker.tableId()));
  }

  /** Passes on the content of each piece, with the id of its table. */
  void write(BiConsumer<Long, Consumer<ByteWriter>> pieces) {
    groups.forEach((group, ids) -> {
      for (LongIterator rest = ids.getLongIterator(); rest.hasNext(); ) {
        pieces.accept(group.tableId(), out -> write(group, rest, out));
      }
    });
  }

  private static void write(Group group, LongIterator ids, ByteWriter out) {
    out.putByte(group.place());
    out.putByte(group.mode().ordinal());
    long previous = 0;
    for (int i = 0; i < LOCKS_PER_PIECE && ids.hasNext(); i++) {
      long id = ids.next();
      out.putVarLong(id - previous);
      previous = id;
    }
  }

  /** Gives the transaction the locks of a piece, whoever else has them. */
  void read(long tableId, ByteReader in) {
    int place = in.getByte();
    int number = in.getByte();
    if (place < HELD || place > EXPLICIT || number < 0 || number >= LockMode.values().length) {
      throw in.corrupt("a lock of unknown kind");
    }
    LockMode mode = LockMode.values()[number];
    LockStrength strength = mode == LockMode.SHARE ? LockStrength.SHARED : LockStrength.EXCLUSIVE;
    for (long id = 0; in.remaining() > 0; ) {
      id += in.getVarLong();
      Claim claim = new Claim(tableId, id);
      switch (place) {
        case HELD -> grant(claim, mode);
        case UNWRITTEN -> transaction.locks().unwritten().add(claim, strength);
        default -> transaction.rowLocks().explicit().add(claim, strength);
      }
    }
  }

  private void grant(Claim claim, LockMode mode) {
    if (claim.isKey() && mode == LockMode.SHARE) {
      transaction.system().openKeys(claim.tableId()).noteSharer();
    }
    transaction.locks().grant(claim, mode);
  }

  /** As {@link #write}, for the parent keys that it shares in bulk. */
  void writeKeyShares(BiConsumer<Long, Consumer<ByteWriter>> pieces) {
    transaction
        .keyShares()
        .published()
        .forEach(shares ->
            pieces.accept(
                shares.marker.tableId(),
                out -> {
                  out.putVarLong(shares.columnIds().length);
                  Arrays.stream(shares.columnIds()).forEach(out::putVarLong);
                  long previous = 0;
                  for (int fingerprint : shares.fingerprints()) {
                    out.putVarLong(fingerprint - previous);
                    previous = fingerprint;
                  }
                }));
  }

  void readKeyShares(TableDefinition table, ByteReader in) {
    List<Integer> ordinals = new ArrayList<>();
    for (int left = in.getCount(1); left > 0; left--) {
      ordinals.add(table.ordinalOf((int) in.getVarLong()));
    }
    LongStream.Builder fingerprints = LongStream.builder();
    for (long fingerprint = 0; in.remaining() > 0; ) {
      fingerprint += in.getVarLong();
      fingerprints.add(fingerprint);
    }
    if (!ordinals.contains(-1)) {
      transaction.keyShares().restore(table, ordinals, fingerprints.build());
    }
  }
}
