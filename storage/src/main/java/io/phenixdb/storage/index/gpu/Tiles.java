package io.phenixdb.storage.index.gpu;

import java.lang.foreign.MemorySegment;

/**
 * Vectors on a card in the layout of {@code kernels.ptx}, 64 to a tile, and what it takes to
 * measure them against a query. Lives as long as its {@link CardMemory}; one thread at a time.
 */
final class Tiles {
  /** Vectors of a tile. */
  static final int WIDTH = 64;

  /** Floats that go to the card at a time, at most. */
  private static final int PIECE_FLOATS = 1 << 20;

  /** Gives the vector for a position. */
  interface Source {
    void read(int position, float[] out, int offset);
  }

  private final Card card;
  private final int dimension;
  private final int count;
  private final int pieceRows;
  private final long tiles;
  private final long pieceAddress;
  private final long positionsAddress;
  private final long keys;
  private final long least;

  /** Room for {@code count} tiles, at least one. */
  Tiles(CardMemory memory, int dimension, int count) {
    this.card = memory.card();
    this.dimension = dimension;
    this.count = count;
    this.pieceRows = Math.clamp(PIECE_FLOATS / dimension, 1, count * WIDTH);
    this.tiles = memory.words((long) count * WIDTH * dimension);
    this.pieceAddress = memory.words((long) pieceRows * dimension);
    this.positionsAddress = memory.words(pieceRows);
    this.keys = memory.words((long) count * WIDTH);
    this.least = memory.words(count);
  }

  /** Bytes on the card for each tile; at most 8 MiB come on top of all. */
  static long bytesOfOne(int dimension) {
    return (WIDTH * (dimension + 1L) + 1) * Float.BYTES;
  }

  /** The capacity in tiles. */
  int count() {
    return count;
  }

  /** Where the first tile is. */
  long address() {
    return tiles;
  }

  /** Copies the vectors of some positions to the card. */
  void put(int[] positions, Source source) {
    float[] rows = new float[Math.min(pieceRows, positions.length) * dimension];
    for (int from = 0; from < positions.length; from += pieceRows) {
      int length = Math.min(pieceRows, positions.length - from);
      for (int i = 0; i < length; i++) {
        source.read(positions[from + i], rows, i * dimension);
      }
      MemorySegment some = MemorySegment.ofArray(positions).asSlice((long) from * Integer.BYTES);
      card.upload(positionsAddress, some, length);
      card.upload(pieceAddress, MemorySegment.ofArray(rows), (long) length * dimension);
      card.launch(
          Card.Kernel.PLACE,
          length * dimension,
          length,
          dimension,
          pieceAddress,
          positionsAddress,
          tiles);
    }
  }

  /** The least key in each of the first tiles, at least one, which must be full. */
  float[] leastKeys(KeyBounds bounds, int measured) {
    card.upload(pieceAddress, MemorySegment.ofArray(bounds.query()), dimension);
    int margin = Float.floatToRawIntBits(KeyBounds.margin(dimension));
    card.launch(
        Card.Kernel.MEASURE,
        measured * WIDTH,
        dimension,
        bounds.kind(),
        margin,
        tiles,
        pieceAddress,
        keys);
    card.launch(Card.Kernel.LEAST, measured, keys, least);
    return fetch(least, measured);
  }

  /** The keys of the first vectors, as {@link #leastKeys} has left them. */
  float[] keys(int vectors) {
    return fetch(keys, vectors);
  }

  private float[] fetch(long address, int floats) {
    float[] values = new float[floats];
    card.download(address, MemorySegment.ofArray(values), floats);
    return values;
  }
}
