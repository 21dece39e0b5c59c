package io.raftwood.raft.jraft.patch;

import java.lang.reflect.Field;

/** Reflective access to a private field of a library. */
final class PrivateField<T> {
  private final Field field;

  /**
   * The field {@code name} of {@code owner}.
   *
   * @throws IllegalStateException when this version of the library has none
   */
  PrivateField(Class<?> owner, String name) {
    try {
      field = owner.getDeclaredField(name);
      field.setAccessible(true);
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(owner.getSimpleName() + " has no field " + name, e);
    }
  }

  @SuppressWarnings("unchecked") // whoever names the field knows its type
  T of(Object object) {
    try {
      return (T) field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  void set(Object object, T value) {
    try {
      field.set(object, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
