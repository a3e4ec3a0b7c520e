package io.phenixdb.storage.engine;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;

/**
 * The options for accessing object stores. Credentials are not included; they come from the
 * environment.
 *
 * @param endpoint address of a service that speaks S3's protocol, or empty for what the environment
 *     says, else AWS
 * @param region of the bucket, or empty for what the environment says
 * @param pathStyle whether the bucket is named in the path of an address instead of its host; by
 *     default where there is an endpoint
 * @param timeoutSeconds how long one request may take, 1 to 3600
 * @param cacheBytes the most that the local cache takes of the disk; 0 means no cache
 * @param pricePerGib what a GiB costs a month, in any currency; 0 when it is not known
 */
public record RemoteOptions(
    String endpoint,
    String region,
    PathStyle pathStyle,
    int timeoutSeconds,
    long cacheBytes,
    BigDecimal pricePerGib) {

  /** Whether the bucket is named in the path. */
  public enum PathStyle {
    AUTO,
    ON,
    OFF
  }

  public RemoteOptions {
    if (timeoutSeconds < 1 || timeoutSeconds > 3600) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "s3_timeout_seconds is " + timeoutSeconds + "; it must be between 1 and 3600");
    }
    if (cacheBytes < 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "remote_cache_bytes is " + cacheBytes + "; it must be 0 or more");
    }
    if (pricePerGib.signum() < 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "remote_price_per_gib is " + pricePerGib + "; it must be 0 or more");
    }
  }

  /** What the environment says, requests of up to 20 seconds, a cache of 1 GiB, no price. */
  public static RemoteOptions defaults() {
    return new RemoteOptions("", "", PathStyle.AUTO, 20, 1L << 30, BigDecimal.ZERO);
  }

  /** Whether a client that was made for other options will do. */
  public boolean sameConnection(RemoteOptions other) {
    return endpoint.equals(other.endpoint)
        && region.equals(other.region)
        && pathStyle == other.pathStyle
        && timeoutSeconds == other.timeoutSeconds;
  }

  /** The same with another endpoint. */
  public RemoteOptions withEndpoint(String address) {
    return new RemoteOptions(address, region, pathStyle, timeoutSeconds, cacheBytes, pricePerGib);
  }

  /** The same with another region. */
  public RemoteOptions withRegion(String name) {
    return new RemoteOptions(endpoint, name, pathStyle, timeoutSeconds, cacheBytes, pricePerGib);
  }

  /** The same with another way to name the bucket. */
  public RemoteOptions withPathStyle(PathStyle style) {
    return new RemoteOptions(endpoint, region, style, timeoutSeconds, cacheBytes, pricePerGib);
  }

  /** The same with another time limit of a request. */
  public RemoteOptions withTimeoutSeconds(int seconds) {
    return new RemoteOptions(endpoint, region, pathStyle, seconds, cacheBytes, pricePerGib);
  }

  /** The same with another size of the cache. */
  public RemoteOptions withCacheBytes(long bytes) {
    return new RemoteOptions(endpoint, region, pathStyle, timeoutSeconds, bytes, pricePerGib);
  }

  /** The same with another price. */
  public RemoteOptions withPricePerGib(BigDecimal price) {
    return new RemoteOptions(endpoint, region, pathStyle, timeoutSeconds, cacheBytes, price);
  }
}
