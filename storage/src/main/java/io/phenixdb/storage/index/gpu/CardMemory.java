package io.phenixdb.storage.index.gpu;

import java.util.ArrayDeque;
import java.util.Deque;

/** Allocations on a card that are freed together. One thread at a time. */
final class CardMemory implements AutoCloseable {
  private final Card card;
  private final Deque<Long> addresses = new ArrayDeque<>();

  CardMemory(Card card) {
    this.card = card;
  }

  Card card() {
    return card;
  }

  /** The address of this many floats or ints. */
  long words(long count) {
    long address = card.allocate(count * Integer.BYTES);
    addresses.push(address);
    return address;
  }

  /** Frees them; the object can be used again. */
  @Override
  public void close() {
    while (!addresses.isEmpty()) {
      card.free(addresses.pop());
    }
  }
}
