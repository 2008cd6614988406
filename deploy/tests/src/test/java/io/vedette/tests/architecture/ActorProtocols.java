package io.vedette.tests.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the message types of all actors, and the closures that these messages can carry. */
final class ActorProtocols {
  private ActorProtocols() {}

  /** Returns every type {@code M} for which some method returns a {@code Behavior<M>}. */
  static Set<Class<?>> protocols(JavaClasses classes) {
    Set<Class<?>> protocols = new HashSet<>();
    for (JavaClass type : classes) {
      for (JavaMethod method : type.getMethods()) {
        if (method.getRawReturnType().getName().equals("akka.actor.typed.Behavior")
            && method.reflect().getGenericReturnType() instanceof ParameterizedType behavior
            && behavior.getActualTypeArguments()[0] instanceof Class<?> protocol) {
          protocols.add(protocol);
        }
      }
    }
    return protocols;
  }

  /** Returns the components of message records that are, or contain, a functional interface. */
  static List<String> closures(JavaClasses classes) {
    Set<Class<?>> protocols = protocols(classes);
    return classes.stream()
        .filter(type -> type.isRecord() && protocols.stream().anyMatch(type::isAssignableTo))
        .flatMap(type -> Stream.of(type.reflect().getRecordComponents()))
        .filter(component -> containsClosure(component.getGenericType(), new HashSet<>()))
        .map(component -> component.getDeclaringRecord().getName() + "." + component.getName())
        .sorted()
        .toList();
  }

  private static boolean containsClosure(Type type, Set<Type> seen) {
    return seen.add(type)
        && (type instanceof Class<?> raw && isFunctional(raw)
            || contents(type).anyMatch(part -> containsClosure(part, seen)));
  }

  private static Stream<Type> contents(Type type) {
    return switch (type) {
      case ParameterizedType generic ->
          Stream.concat(
              Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()));
      case Class<?> raw when raw.isRecord() ->
          Stream.of(raw.getRecordComponents()).map(RecordComponent::getGenericType);
      case Class<?> raw when raw.isSealed() -> Stream.of(raw.getPermittedSubclasses());
      default -> Stream.empty();
    };
  }

  private static boolean isFunctional(Class<?> type) {
    long abstractMethods =
        Stream.of(type.getMethods()).filter(m -> Modifier.isAbstract(m.getModifiers())).count();
    return type.isAnnotationPresent(FunctionalInterface.class)
        || type.isInterface() && !type.isSealed() && abstractMethods == 1;
  }
}
