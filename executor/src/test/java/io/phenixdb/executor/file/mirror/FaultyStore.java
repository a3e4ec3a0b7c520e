package io.phenixdb.executor.file.mirror;

import io.phenixdb.storage.tier.MemoryObjectStore;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.StoredImage;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** An object store in memory whose requests are steps that can fail. */
final class FaultyStore implements RemoteStore {
  private final MemoryObjectStore objects = new MemoryObjectStore();
  private final Faults faults;

  FaultyStore(Faults faults) {
    this.faults = faults;
  }

  /** An object, whatever fails. */
  byte[] read(String name) {
    byte[] bytes = new byte[(int) objects.sizeBytes(name)];
    objects.getRange(name, 0, bytes.length).get(bytes);
    return bytes;
  }

  @Override
  public void put(String name, StoredImage image) {
    faults.run(() -> objects.put(name, image));
  }

  @Override
  public boolean putNew(String name, byte[] content) {
    return faults.step(() -> {
      boolean isNew = !objects.list().contains(name);
      if (isNew) {
        objects.put(name, new StoredImage.InMemory(content));
      }
      return isNew;
    });
  }

  @Override
  public boolean exists(String name) {
    return faults.step(() -> objects.list().contains(name));
  }

  @Override
  public ByteBuffer getRange(String name, long offsetBytes, int lengthBytes) {
    return faults.step(() -> objects.getRange(name, offsetBytes, lengthBytes));
  }

  @Override
  public long sizeBytes(String name) {
    return faults.step(() -> objects.sizeBytes(name));
  }

  @Override
  public void delete(String name) {
    faults.run(() -> objects.delete(name));
  }

  @Override
  public Map<String, Long> sizes() {
    Map<String, Long> sizes = new TreeMap<>();
    objects.list().forEach(name -> sizes.put(name, objects.sizeBytes(name)));
    return sizes;
  }

  @Override
  public String location(String name) {
    return "test:" + name;
  }

  @Override
  public void close() {}
}
