package io.phenixdb.executor.monitor.cost;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.Crc32c;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The content of {@code usage.bin}: docs/formats/usage.md. Stateless. */
final class UsageFormat {
  private static final Logger LOGGER = LoggerFactory.getLogger(UsageFormat.class);
  private static final String SOURCE = "usage.bin";
  private static final int MAGIC = 0x53555850;
  private static final int FORMAT_VERSION = 1;

  private UsageFormat() {}

  static byte[] write(List<UsageSample> samples) {
    ByteWriter out = new ByteWriter(1 << 12);
    out.putInt(MAGIC);
    out.putInt(FORMAT_VERSION);
    out.putVarLong(samples.size());
    for (UsageSample sample : samples) {
      out.putLong(sample.atMillis());
      out.putLong(sample.freeBytes());
      out.putVarLong(sample.accounts().size());
      sample
          .accounts()
          .forEach((account, usage) -> {
            out.putString(account.schema());
            out.putString(account.role());
            out.putVarLong(usage.memoryBytes());
            out.putVarLong(usage.diskBytes());
            out.putVarLong(usage.objectBytes());
            out.putDoubles(new double[] {usage.requestsPerHour(), usage.cores()}, 0, 2);
          });
    }
    out.putInt(Crc32c.of(out.array(), out.size()));
    return out.toByteArray();
  }

  /** The samples; none if the content is empty, corrupt or of another version. */
  static List<UsageSample> read(byte[] content) {
    List<UsageSample> samples = new ArrayList<>();
    ByteReader in = new ByteReader(content, SOURCE);
    try {
      if (content.length == 0 || in.getInt() != MAGIC || in.getInt() != FORMAT_VERSION) {
        return List.of();
      }
      for (int left = in.getCount(1); left > 0; left--) {
        samples.add(new UsageSample(in.getLong(), in.getLong(), accounts(in)));
      }
      if (Crc32c.of(content, in.position()) != in.getInt()) {
        throw in.corrupt("another checksum");
      }
      return samples;
    } catch (DatabaseException e) {
      LOGGER.info("{} is damaged, so forecasts start again", SOURCE);
      return List.of();
    }
  }

  private static Map<Account, Usage> accounts(ByteReader in) {
    Map<Account, Usage> accounts = new LinkedHashMap<>();
    for (int left = in.getCount(1); left > 0; left--) {
      accounts.put(
          new Account(in.getString(), in.getString()),
          new Usage(
              in.getVarLong(),
              in.getVarLong(),
              in.getVarLong(),
              Double.longBitsToDouble(in.getLong()),
              Double.longBitsToDouble(in.getLong())));
    }
    return accounts;
  }
}
