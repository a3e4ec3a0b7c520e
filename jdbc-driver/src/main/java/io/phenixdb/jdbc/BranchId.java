package io.phenixdb.jdbc;

import java.util.Base64;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * The id of an XA transaction branch, as the identifier of a prepared transaction: the format id,
 * the global id and the qualifier, the last two in Base64, joined by underscores. pgjdbc writes the
 * same, so each driver recovers the branches of the other.
 */
record BranchId(String gid) implements Xid {
  /** The id for a transaction manager's; XAER_INVAL for one that is null or too long. */
  static BranchId of(@Nullable Xid xid) throws XAException {
    byte[] global = xid == null ? null : xid.getGlobalTransactionId();
    byte[] qualifier = xid == null ? null : xid.getBranchQualifier();
    if (xid == null
        || global == null
        || qualifier == null
        || global.length > MAXGTRIDSIZE
        || qualifier.length > MAXBQUALSIZE) {
      throw XaErrors.of(XAException.XAER_INVAL, "the Xid is null, or has a part above 64 bytes");
    }
    Base64.Encoder base64 = Base64.getEncoder();
    return new BranchId(
        xid.getFormatId()
            + "_"
            + base64.encodeToString(global)
            + "_"
            + base64.encodeToString(qualifier));
  }

  /** The branch of an identifier, or null if no transaction manager has given it. */
  static @Nullable BranchId parse(String gid) {
    try {
      BranchId id = new BranchId(gid);
      return gid.split("_", -1).length == 3 && of(id).equals(id) ? id : null;
    } catch (IllegalArgumentException | XAException other) {
      return null;
    }
  }

  /** The identifier as a literal. It holds no character that needs an escape. */
  String literal() {
    return "'" + gid + "'";
  }

  private String part(int number) {
    return gid.split("_", -1)[number];
  }

  @Override
  public int getFormatId() {
    return Integer.parseInt(part(0));
  }

  @Override
  public byte[] getGlobalTransactionId() {
    return Base64.getDecoder().decode(part(1));
  }

  @Override
  public byte[] getBranchQualifier() {
    return Base64.getDecoder().decode(part(2));
  }

  /** Some transaction managers look for their own objects among the recovered ones. */
  @Override
  public boolean equals(@Nullable Object other) {
    if (other instanceof BranchId id) {
      return gid.equals(id.gid);
    }
    try {
      return other instanceof Xid xid && gid.equals(of(xid).gid);
    } catch (XAException invalid) {
      return false;
    }
  }

  @Override
  public int hashCode() {
    return gid.hashCode();
  }
}
