package io.phenixdb.storage.index.gpu;

/**
 * From where work is large enough for a card. Sizes of stores count components: vectors times
 * dimension.
 *
 * @param searchedFloats the least store whose exact searches go to the card
 * @param scannedFloats what the processor has to scan of a store before it is copied: about as long
 *     as opening the card takes
 * @param copyFloats the most that one search copies to the card
 * @param builtFloats the least store whose vectors are routed by the card
 * @param routedVectors the fewest that are routed at a time, at least 1
 * @param trialTiles tiles of 64 vectors with which a card is timed, at least 1
 */
public record GpuLimits(
    long searchedFloats,
    long scannedFloats,
    int copyFloats,
    long builtFloats,
    int routedVectors,
    int trialTiles) {
  /** Searches from 64 MiB after 8 GiB were scanned, copying 256 MiB; builds from 256 MiB. */
  public static GpuLimits defaults() {
    return new GpuLimits(1L << 24, 1L << 31, 1 << 26, 1L << 26, 1 << 14, 512);
  }
}
