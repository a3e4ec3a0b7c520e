package io.phenixdb.storage.index.gpu;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.Accelerators;
import java.lang.foreign.SymbolLookup;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The card that the vector indexes of a database share, if there is one. Thread-safe.
 *
 * <p>Nothing is looked for until an index has work that is large enough; then the card is opened
 * and has to pass a {@link CardTrial}. It is closed with the last index that has used it. Any
 * failure other than a lack of memory closes it permanently, and all work falls back to the CPU.
 * {@link Accelerator#status} gives the reason. Wrong results are logged as a warning, other
 * failures at the debug level.
 */
public final class Gpu {
  private static final Logger LOGGER = LoggerFactory.getLogger(Gpu.class);

  /** How long work waits for the card before the processor does it. */
  private static final long PATIENCE_MILLIS = 1000;

  /** Work on the card; null declines. */
  interface Work<T> {
    @Nullable T on(Card card);
  }

  private final Supplier<SymbolLookup> library;
  private final GpuLimits limits;
  private final LongSupplier nanos;

  /** Guards the card and all that is on it. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Set<StoreAccelerator> users = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Card card;
  private volatile @Nullable String failure;

  /**
   * A card behind a library.
   *
   * @param library loads the CUDA driver API, or throws
   * @param nanos the clock by which card and processor are compared
   */
  Gpu(Supplier<SymbolLookup> library, GpuLimits limits, LongSupplier nanos) {
    this.library = library;
    this.limits = limits;
    this.nanos = nanos;
  }

  /** The first card of this machine's NVIDIA driver. Loads nothing. */
  public static Gpu ofThisMachine(GpuLimits limits) {
    return new Gpu(CudaDriver::systemLibrary, limits, System::nanoTime);
  }

  /** For indexes whose large work goes to this card. */
  public Accelerators accelerators() {
    return store -> new StoreAccelerator(this, limits, nanos, store);
  }

  /** Why no card is used; null while none was needed or it is sound. */
  public @Nullable String failure() {
    return failure;
  }

  /** The name of the card while it is open. */
  public @Nullable String cardName() {
    Card open = card;
    return open == null ? null : open.name();
  }

  boolean serves(StoreAccelerator user) {
    return users.contains(user);
  }

  /**
   * The result of some work; null when the processor has to do it.
   *
   * @throws DatabaseException of the work: it was cancelled, or vectors could not be read
   */
  <T> @Nullable T run(StoreAccelerator user, Work<T> work) {
    if (failure != null || !acquire()) {
      return null;
    }
    try {
      if (failure != null || user.isClosed()) {
        return null;
      }
      users.add(user);
      return work.on(opened());
    } catch (DatabaseException e) {
      giveUpAtSuppressed(e);
      throw e;
    } catch (RuntimeException | LinkageError e) {
      if (e instanceof GpuException refusal && refusal.isOutOfMemory()) {
        giveUpAtSuppressed(e);
      } else {
        giveUp(e);
      }
      return null;
    } catch (OutOfMemoryError e) {
      return null; // The processor's way needs no buffers.
    } finally {
      lock.unlock();
    }
  }

  private boolean acquire() {
    try {
      return lock.tryLock(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The processor's way answers it.
      return false;
    }
  }

  private Card opened() {
    Card open = card;
    if (open == null) {
      open = Card.open(new CudaDriver(library.get()));
      try {
        CardTrial.run(open, limits.trialTiles(), nanos);
      } catch (RuntimeException | Error e) {
        open.close();
        throw new GpuException(reason(e), e);
      }
      card = open;
      LOGGER.debug("Large work on vectors goes to {}", open.name());
    }
    return open;
  }

  /** Frees what a user holds, and the card with the last of them. */
  void leave(StoreAccelerator user, Runnable release) {
    lock.lock();
    try {
      if (users.remove(user) && card != null) {
        release.run();
        if (users.isEmpty()) {
          closeCard();
        }
      }
    } catch (GpuException e) {
      giveUp(e);
    } finally {
      lock.unlock();
    }
  }

  /** What was suppressed is a failure to free memory. */
  private void giveUpAtSuppressed(Throwable passing) {
    for (Throwable suppressed : passing.getSuppressed()) {
      if (suppressed instanceof GpuException) {
        giveUp(suppressed);
      }
    }
  }

  private void giveUp(Throwable cause) {
    failure = reason(cause);
    if (cause instanceof GpuException.Mismatch
        || cause.getCause() instanceof GpuException.Mismatch) {
      LOGGER.warn("The GPU is not used, the processor does its work: {}", failure);
    } else {
      LOGGER.debug("No GPU is used: {}", failure);
    }
    try {
      closeCard();
    } catch (GpuException e) {
      LOGGER.debug("The GPU cannot be closed: {}", e.getMessage());
    }
  }

  private static String reason(Throwable cause) {
    return cause instanceof GpuException ? String.valueOf(cause.getMessage()) : cause.toString();
  }

  private void closeCard() {
    Card open = card;
    card = null;
    if (open != null) {
      open.close();
    }
  }
}
