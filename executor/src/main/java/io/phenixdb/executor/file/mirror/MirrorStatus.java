package io.phenixdb.executor.file.mirror;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a table's mirror.
 *
 * @param address where others read it
 * @param files that hold its rows
 * @param asOfMillis the newest moment whose rows it is known to show, in milliseconds since 1970; 0
 *     when it shows none yet
 * @param problem why it lags behind, or null
 */
public record MirrorStatus(
    TierDefinition tier,
    long tableId,
    String address,
    long rows,
    long bytes,
    int files,
    long asOfMillis,
    @Nullable String problem) {

  /** The status of a mirror as its state has it. */
  static MirrorStatus of(TierDefinition tier, MirrorState state) {
    List<MirrorFile> files = state.current().files();
    return new MirrorStatus(
        tier,
        state.place().tableId(),
        state.place().address(),
        files.stream().mapToLong(MirrorFile::rows).sum(),
        files.stream().mapToLong(MirrorFile::sizeBytes).sum(),
        files.size(),
        state.current().snapshotId() == 0 ? 0 : state.current().atMillis(),
        null);
  }

  /** The status of a mirror that could not begin. */
  static MirrorStatus none(TierDefinition tier, TableDefinition table) {
    MirrorPlace place =
        new MirrorPlace(table.id(), tier.location(), MirrorPlace.folderOf(table), "");
    return new MirrorStatus(tier, table.id(), place.address(), 0, 0, 0, 0, null);
  }

  /** The same, known to show a later moment too. */
  MirrorStatus asOf(long millis) {
    return new MirrorStatus(tier, tableId, address, rows, bytes, files, millis, null);
  }

  MirrorStatus withProblem(String reason) {
    return new MirrorStatus(tier, tableId, address, rows, bytes, files, asOfMillis, reason);
  }
}
