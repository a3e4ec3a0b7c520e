package host;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Joiner;
import com.google.protobuf.ByteString;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.List;
import org.apache.calcite.config.CalciteSystemProperty;
import org.apache.calcite.sql.parser.SqlParser;
import org.slf4j.LoggerFactory;

/** Runs the console, and then uses its own libraries and prints the jars that they come from. */
public class OwnLibraries {
  public static void main(String[] arguments) throws Exception {
    Console.main(arguments);
    print(LoggerFactory.class, LoggerFactory.getLogger("host").getClass().getSimpleName());
    print(ObjectMapper.class, new ObjectMapper().writeValueAsString(List.of(1, 2)));
    print(Joiner.class, Joiner.on('+').join(1, 2));
    print(Unpooled.class, Unpooled.copyInt(7).readInt());
    print(ByteString.class, ByteString.copyFromUtf8("abc").size());
    print(SqlParser.class, SqlParser.create("values 1").parseQuery().getKind());
    print(CalciteSystemProperty.class, CalciteSystemProperty.DEFAULT_CHARSET.value());
  }

  private static void print(Class<?> type, Object result) throws Exception {
    Path jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    System.out.println(jar.getFileName() + " " + result);
  }
}
