package io.phenixdb.sqltests.language;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.phenixdb.executor.session.transaction.CursorCommand;
import io.phenixdb.parser.routine.Block;
import io.phenixdb.parser.routine.RoutineStatement;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlTypeNameSpec;

/**
 * The parts of the language.
 *
 * <ul>
 *   <li>The classes of sql-parser that are nodes, operators or names of types, the statements of
 *       PL/pgSQL and of cursors, and each constant of the enums in their fields.
 *   <li>The classes and operators of Calcite that the generated parser names, in the productions
 *       that a statement can lead to.
 *   <li>The built-in functions.
 * </ul>
 */
public final class Universe {
  static final String PARSER = "io.phenixdb.parser";

  /** The kinds of parts. */
  public enum Group {
    STATEMENT,
    NODE,
    FUNCTION
  }

  private final Map<String, Group> items = new TreeMap<>();
  private final Map<String, List<MethodModel>> methods = new HashMap<>();
  private final Set<String> followed = new HashSet<>();

  private Universe() {}

  /** All parts by their {@link Item} names. */
  public static Map<String, Group> items() throws IOException, ReflectiveOperationException {
    Universe universe = new Universe();
    BuiltInNames.callable()
        .forEach(name -> universe.items.put(Item.ofFunction(name), Group.FUNCTION));
    for (JavaClass type :
        new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("GeneratedParser"))
            .importPackages(PARSER)) {
      universe.addOwn(type.reflect());
    }
    List.of(CursorCommand.class.getPermittedSubclasses()).forEach(universe::addOwn);
    universe.follow(PARSER.replace('.', '/') + "/grammar/GeneratedParser", "SqlStmtEof");
    return universe.items;
  }

  private void addOwn(Class<?> type) {
    boolean statement =
        isAny(type, Statement.class, Step.class, RoutineStatement.Action.class, CursorCommand.class)
            || (isAny(type, SqlNode.class) && type.getSimpleName().endsWith("Statement"));
    if (!Modifier.isAbstract(type.getModifiers())
        && !type.isAnonymousClass()
        && (statement
            || isAny(
                type,
                SqlNode.class,
                SqlOperator.class,
                SqlTypeNameSpec.class,
                Block.Declaration.class))) {
      Group group = statement ? Group.STATEMENT : Group.NODE;
      items.put(Item.of(type), group);
      addConstants(type, group, new HashSet<>());
    }
  }

  private static boolean isAny(Class<?> type, Class<?>... families) {
    return List.of(families).stream().anyMatch(family -> family.isAssignableFrom(type));
  }

  /** An enum that statements and other nodes share belongs to the nodes. */
  private void addConstants(Type holder, Group group, Set<Type> seen) {
    if (holder instanceof ParameterizedType generic) {
      List.of(generic.getActualTypeArguments()).forEach(each -> addConstants(each, group, seen));
    } else if (holder instanceof Class<?> type
        && Occurrences.isSyntax(type)
        && (seen.isEmpty() || !isAny(type, SqlNode.class))
        && seen.add(type)) {
      if (type.isEnum()) {
        for (Object constant : type.getEnumConstants()) {
          items.merge(
              Item.of((Enum<?>) constant), group, (one, other) -> one == other ? one : Group.NODE);
        }
      } else {
        Occurrences.fields(type)
            .forEach(field -> addConstants(field.getGenericType(), group, seen));
      }
    }
  }

  /** Adds what the methods of a name use, and follows their calls within the grammar. */
  private void follow(String owner, String name) throws IOException, ReflectiveOperationException {
    if (!owner.endsWith("/GeneratedParser") || !followed.add(owner + name)) {
      return;
    }
    if (!methods.containsKey(owner)) {
      try (InputStream in = Universe.class.getResourceAsStream("/" + owner + ".class")) {
        methods.put(
            owner, ClassFile.of().parse(Objects.requireNonNull(in).readAllBytes()).methods());
      }
    }
    for (MethodModel method : methods.get(owner)) {
      if (method.methodName().equalsString(name)) {
        for (CodeElement element : method.code().orElseThrow()) {
          add(element);
        }
      }
    }
  }

  private void add(CodeElement element) throws IOException, ReflectiveOperationException {
    if (element instanceof InvokeInstruction call) {
      follow(call.owner().asInternalName(), call.name().stringValue());
    } else if (element instanceof NewObjectInstruction created
        && isAny(load(created.className()), SqlNode.class, SqlTypeNameSpec.class)) {
      items.putIfAbsent(Item.of(load(created.className())), Group.NODE);
    } else if (element instanceof FieldInstruction read
        && read.opcode() == Opcode.GETSTATIC
        && !read.owner().asInternalName().endsWith("/GeneratedParser")
        && read.type().stringValue().contains("/calcite/sql/")) {
      Field field = load(read.owner()).getField(read.name().stringValue());
      if (field.get(null) instanceof SqlOperator operator) {
        items.putIfAbsent(Item.of(operator), Group.NODE);
      }
    }
  }

  private static Class<?> load(ClassEntry entry) throws ClassNotFoundException {
    return Class.forName(entry.asInternalName().replace('/', '.'));
  }
}
